/* Transactions whose conditions never hold. A server checks their size and permissions like those of any other. */

import { nameOf } from '../entries.js';
import { TransferError } from '../messages.js';
import { exceededLimitOf, isServerError } from '../refusals.js';
import type { Store, Transaction } from '../store.js';
import { type ActionOptions, batchesOf, type Limits, leaseToPut, type Step, transactionOf } from './plan.js';
import { isPrefixFull } from './prefix-quotas.js';

/** No key has it as its modification revision. */
const NEVER = -1;

/** The transaction of these steps, so that it writes nothing. */
export function trialOf(
  steps: readonly Step[],
  { hasValues = false }: { readonly hasValues?: boolean } = {},
): Transaction {
  const { conditions, operations } = transactionOf(steps);
  return {
    conditions: conditions.map(({ key }) => ({ key, result: 'EQUAL', revision: NEVER })),
    operations: operations.map((each) => (hasValues || each.type !== 'put' ? each : { ...each, value: '' })),
  };
}

/** Whether the server accepts the size of a step. Only it knows its limit to the byte. */
export function fitsRequest(store: Store, step: Step): Promise<boolean> {
  return store.write(trialOf([step], { hasValues: true })).then(
    () => true,
    (error: unknown) => {
      if (exceededLimitOf(error) === undefined && !isPrefixFull(error)) throw error;
      return isPrefixFull(error);
    },
  );
}

/** Whether the server has refused a request for want of a permission. */
export function isDenial(error: unknown): boolean {
  return isServerError(error, 'PermissionDenied');
}

/**
 * Checks that the user may attach keys to their leases. That takes the permission to write all keys of the lease, and
 * the server's refusal names neither key nor lease.
 *
 * @throws TransferError, the errors of the store, or the reason of the signal
 */
export async function checkLeases(
  store: Store,
  steps: readonly Step[],
  limits: Limits,
  { signal }: ActionOptions,
): Promise<void> {
  if (!limits.isRestricted) return;
  const isDenied = async (tried: readonly Step[]): Promise<boolean> => {
    signal?.throwIfAborted();
    try {
      await store.write(trialOf(tried));
      return false;
    } catch (error) {
      if (isDenial(error)) return true;
      if (isPrefixFull(error)) return false;
      throw error;
    }
  };
  const byLease = new Map(steps.filter(leaseToPut).map((step) => [step.lease, step]));
  for (const batch of batchesOf([...byLease.values()], limits)) {
    if (!(await isDenied(batch))) continue;
    for (const step of batch) {
      if (!(await isDenied([step]))) continue;
      if (await isDenied([{ ...step, lease: '' }]))
        throw new TransferError('transfer.action.forbidden', { key: nameOf(step.key) });
      throw new TransferError('transfer.action.lease', {
        key: nameOf(step.source?.key ?? step.key),
        lease: step.lease!,
      });
    }
  }
}
