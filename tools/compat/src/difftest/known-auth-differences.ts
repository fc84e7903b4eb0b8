/** The known differences for permissions; see `docs/decisions/README.md#access-control`. */
import { type Answer, isRecord } from './answer.js';
import type { KnownDifference } from './known-difference.js';
import type { Operation } from './operation.js';

const DENIED: Answer = { status: 7, details: 'etcdserver: permission denied' };
const ANONYMOUS: Answer = { status: 3, details: 'etcdserver: user name is empty' };
const VOID: Answer = { status: 16, details: 'etcdserver: invalid auth token' };
const refusals = [DENIED, ANONYMOUS, VOID];

/** Errors of etcd without a gRPC status of their own. */
const UNTRANSLATED: ReadonlyMap<string, Answer> = new Map([
  ['auth: permission denied', DENIED],
  ['auth: user name is empty', ANONYMOUS],
  ['auth: invalid auth token', VOID],
]);

export const authExceptions: readonly KnownDifference[] = [
  {
    name: 'refusals-translated',
    reason: 'HashKV and Defragment are refused with the usual status; etcd returns an unknown error',
    normalize: ({ operation, left, right }) => {
      const translated = UNTRANSLATED.get(left.details);
      const fits = ['hashKv', 'defragment'].includes(operation.kind) && left.status === 2 && translated !== undefined;
      return fits && is(right, translated) ? { left, right: left } : undefined;
    },
  },
  {
    name: 'refused-before-read',
    reason: 'callers without permission get that error before any other; etcd checks parts of the request first',
    normalize: ({ operation, left, right }) =>
      (operation.by !== 'root' || !is(right, DENIED)) && left.status !== 0 && !isRefusal(left) && isRefusal(right)
        ? { left, right: left }
        : undefined,
  },
  {
    name: 'watch-refused-before-read',
    reason: 'the same for watches, which are refused in a response message',
    normalize: ({ operation, left, right }) =>
      operation.kind === 'watch' && reasonOf(left) !== '' && /^rpc error: code = \w+ desc = /.test(reasonOf(right))
        ? { left, right: left }
        : undefined,
  },
  {
    name: 'status-for-users',
    reason: 'all authenticated users may call Status, as in 3.7, so that monitoring does not need root',
    normalize: ({ operation, left, right }) =>
      operation.kind === 'status' && is(left, DENIED) && right.status === 0 ? { left, right: left } : undefined,
  },
  {
    name: 'empty-txn-for-users',
    reason: 'an empty transaction returns a revision, so it requires authentication; in etcd it does not',
    normalize: ({ operation, left, right }) =>
      isTxn(operation) && left.status === 0 && (is(right, ANONYMOUS) || is(right, VOID))
        ? { left, right: left }
        : undefined,
  },
  {
    name: 'one-refusal-of-logins',
    reason: 'etcd returns different errors for unknown users and users without a password',
    normalize: ({ operation, left, right }) =>
      operation.kind === 'login' && left.status !== 0 && right.details.startsWith('etcdserver: authentication failed')
        ? { left, right: left }
        : undefined,
  },
  {
    name: 'guessing-slows-down',
    reason: 'repeated failed logins are delayed; etcd does not limit them',
    normalize: ({ operation, left, right }) =>
      operation.kind === 'login' && left.status !== 0 && right.details === 'etcdserver: too many requests'
        ? { left, right: left }
        : undefined,
  },
];

/**
 * etcd 3.5.30 sometimes rejects users with all permissions, root in particular, and accepts the repeated request,
 * mostly at once and at the latest after its next commit. So requests that only etcd rejects are repeated there.
 */
export const refusedOnce = {
  name: 'refused-once',
  /** Maximum number of attempts. */
  asks: 4,
  /** Longer than the commit interval of etcd. */
  pauseMs: 150,
  mayBe: (lefts: readonly Answer[], rights: readonly Answer[]): boolean =>
    lefts.length === 1 && is(lefts[0]!, DENIED) && !is(rights[0]!, DENIED),
} as const;

/** The reason why a watch was rejected; empty if it was not. */
function reasonOf({ message }: Answer): string {
  return isRecord(message) ? String(message['cancelReason'] ?? '') : '';
}

function is(answer: Answer, { status, details }: Answer): boolean {
  return answer.status === status && answer.details === details;
}

function isRefusal(answer: Answer): boolean {
  return refusals.some((each) => is(answer, each));
}

/** Also an encoded one: a message of unknown fields alone is an empty transaction. */
function isTxn(operation: Operation): boolean {
  return operation.kind === 'txn' || (operation.kind === 'raw' && operation.path === '/etcdserverpb.KV/Txn');
}
