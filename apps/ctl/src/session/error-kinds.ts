import type { errors } from '@kontiki/proto';
import { CallError } from './call-error.js';

interface Definition {
  readonly names?: readonly errors.ErrorName[];
  readonly statuses?: readonly errors.GrpcCodeName[];
  /** For Kontiki's own errors, which have no name in etcd's table. */
  readonly unnamed?: (error: CallError) => boolean;
}

/** Groups of errors that commands handle alike. An error can be in several. */
const KINDS = {
  /** Logging in again with the same password may help. */
  'stale-token': { names: ['InvalidAuthToken', 'AuthOldRevision', 'UserEmpty'] },
  /** The password or token is not accepted. */
  'wrong-credentials': { names: ['AuthFailed', 'NoPasswordUser', 'InvalidAuthToken'] },
  /** The call needs a login, or one of another user. A certificate can name a user that does not exist. */
  'needs-login': {
    names: ['UserEmpty', 'PermissionDenied', 'UserNotFound'],
    // etcd does not translate this error for some maintenance calls, such as HashKV.
    unnamed: ({ message }) => message.endsWith('auth: user name is empty'),
  },
  /** A refusal that ends by itself, soon after the members have started. */
  'not-ready': {
    names: ['Unhealthy', 'NoLeader', 'LeaderChanged', 'NotSupportedForLearner', 'MemberNotEnoughStarted'],
  },
  'timed-out': {
    names: ['Timeout', 'TimeoutDueToLeaderFail', 'TimeoutDueToConnectionLost', 'TimeoutWaitAppliedIndex'],
    statuses: ['DeadlineExceeded'],
  },
  /** What a cluster responds while too few members run or reach each other. */
  'no-majority': {
    names: [
      'NoLeader',
      'Unhealthy',
      'MemberNotEnoughStarted',
      'Timeout',
      'TimeoutDueToLeaderFail',
      'TimeoutWaitAppliedIndex',
      'LeaderTransferTimeout',
    ],
  },
  /** The write would exceed the quota of a prefix. */
  'prefix-full': { unnamed: ({ description }) => description.startsWith('prefix quota exceeded:') },
  /** The server does not have the method. */
  unimplemented: { statuses: ['Unimplemented'] },
  /** The rebuild has not begun, and another attempt would fail too. */
  'rebuild-refused': { unnamed: ({ status }) => status === 'FailedPrecondition' },
  /** The rebuild has not begun, because other members are not connected. A broken connection has the same status. */
  'rebuild-unhealthy': { unnamed: ({ description }) => description.startsWith('unhealthy cluster') },
} as const satisfies Record<string, Definition>;

/** A group of errors, or the name of one in etcd's table. */
export type ErrorKind = keyof typeof KINDS | errors.ErrorName;

/** Whether the error, or the failed call that caused it, is of one of the kinds. Commands never match messages. */
export function failedWith(error: unknown, ...kinds: readonly ErrorKind[]): boolean {
  if (!(error instanceof CallError)) return error instanceof Error && failedWith(error.cause, ...kinds);
  const { errorName, status } = error;
  return kinds.some((kind) => {
    if (!(kind in KINDS)) return kind === errorName;
    const { names = [], statuses = [], unnamed }: Definition = KINDS[kind as keyof typeof KINDS];
    if (errorName === undefined && unnamed?.(error)) return true;
    return names.some((each) => each === errorName) || statuses.some((each) => each === status);
  });
}

/** Whether a server has responded with an error of etcd's table, so that the connection itself works. */
export function isServerError(error: unknown): boolean {
  if (!(error instanceof CallError)) return error instanceof Error && isServerError(error.cause);
  return error.errorName !== undefined && error.obstacle === undefined;
}
