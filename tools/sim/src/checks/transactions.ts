/*
 * Transactions on the reference model. A put, a delete and a range are transactions of one operation.
 */
import type { rpc } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import { type KeyModel, print, printRange, spanOf, type Version, versionOf } from './key-model.js';

export type Operation = NonNullable<rpc.RequestOp['request']>;

/** An operation with its conditions decided. They all see the state before the first change. */
type Step = Exclude<Operation, { $case: 'requestTxn' }> | { readonly succeeded: boolean; readonly steps: Step[] };

/** @param revision  for a transaction that only reads. Default: the present one */
export function decide(keys: KeyModel, operation: Operation, revision?: number): Step {
  if (operation.$case !== 'requestTxn') return operation;
  const { compare, success, failure } = operation.value;
  const succeeded = compare.every((each) => keys.holds(each, revision));
  return { succeeded, steps: (succeeded ? success : failure).map(({ request }) => decide(keys, request!, revision)) };
}

/** @returns the codes of the errors for which the whole transaction must be rejected */
export function errorsOf(keys: KeyModel, step: Step, hasLease: (id: bigint) => boolean): readonly string[] {
  if ('steps' in step) return step.steps.flatMap((each) => errorsOf(keys, each, hasLease));
  if (step.$case === 'requestRange') {
    const { revision } = step.value;
    if (revision > keys.revision) return ['FUTURE_REVISION'];
    return revision > 0 && revision < keys.compactedRevision ? ['COMPACTED'] : [];
  }
  if (step.$case === 'requestDeleteRange') return [];
  const { lease, ignoreLease, ignoreValue } = step.value;
  const lacksKey = (ignoreLease || ignoreValue) && keys.read(spanOf(step.value)).length === 0;
  return [...(lacksKey ? ['KEY_NOT_FOUND'] : []), ...(lease === 0n || hasLease(lease) ? [] : ['LEASE_NOT_FOUND'])];
}

/**
 * @param revision  that of its changes; if it only reads, the one at which it does
 * @returns the response as {@link printResponse} has it
 */
export function execute(keys: KeyModel, step: Step, revision: number): string {
  if ('steps' in step)
    return printTxn(
      step.succeeded,
      step.steps.map((each) => execute(keys, each, revision)),
    );
  if (step.$case === 'requestRange') return keys.range(step.value, revision);
  const present = keys.read(spanOf(step.value));
  if (step.$case === 'requestDeleteRange') {
    keys.delete(revision, present);
    return printWrite(`deleted ${present.length}`, step.value.prevKv ? present : []);
  }
  const { key, value, lease, ignoreValue, ignoreLease, prevKv } = step.value;
  const [before] = present;
  keys.put(revision, toLatin1(key), ignoreValue ? before!.value : toLatin1(value), ignoreLease ? before!.lease : lease);
  return printWrite('put', prevKv ? present : []);
}

export function printResponse(operation: Operation, { $case, value }: NonNullable<rpc.ResponseOp['response']>): string {
  if ($case === 'responseRange') return printRange(value, operation.value as rpc.RangeRequest);
  if ($case === 'responsePut') return printWrite('put', value.prevKv === undefined ? [] : [versionOf(value.prevKv)]);
  if ($case === 'responseDeleteRange') return printWrite(`deleted ${value.deleted}`, value.prevKvs.map(versionOf));
  const { success, failure } = operation.value as rpc.TxnRequest;
  const requests = value.succeeded ? success : failure;
  const parts = value.responses.map(({ response }, i) => printResponse(requests[i]!.request!, response!));
  return printTxn(value.succeeded, parts);
}

/** The operations of all branches that are not transactions, and the conditions as ranges. */
export function leavesOf(operation: Operation): readonly Operation[] {
  if (operation.$case !== 'requestTxn') return [operation];
  const { compare, success, failure } = operation.value;
  return [
    ...compare.map((value) => ({ $case: 'requestRange', value }) as unknown as Operation),
    ...[...success, ...failure].flatMap(({ request }) => leavesOf(request!)),
  ];
}

function printWrite(what: string, before: readonly Version[]): string {
  return [what, ...before.map(print)].join(' after ');
}

function printTxn(succeeded: boolean, parts: readonly string[]): string {
  return `${succeeded ? 'then' : 'else'} {${parts.join('; ')}}`;
}
