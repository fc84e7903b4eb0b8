import { type EtcdError, isEtcdError } from '@kontiki/client';
import { errors } from '@kontiki/proto';

/** What ends a call whose time is up. */
const TIMED_OUT = 'context deadline exceeded';

const CODE_NAMES: Readonly<Record<number, string>> = {
  1: 'Canceled',
  2: 'Unknown',
  3: 'InvalidArgument',
  4: 'DeadlineExceeded',
  5: 'NotFound',
  6: 'AlreadyExists',
  7: 'PermissionDenied',
  8: 'ResourceExhausted',
  9: 'FailedPrecondition',
  10: 'Aborted',
  11: 'OutOfRange',
  12: 'Unimplemented',
  13: 'Internal',
  14: 'Unavailable',
  15: 'DataLoss',
  16: 'Unauthenticated',
};

/** A call that has failed. The message is etcd's where the server refused, else that of the connection. */
export class CallError extends Error {
  override readonly name = 'CallError';
  /** Why no answer came, and what may help; undefined when the server has answered. */
  readonly obstacle: string | undefined;

  constructor(message: string, obstacle?: string) {
    super(message);
    this.obstacle = obstacle;
  }
}

/** Whatever the client or a stream of it throws. */
export function toCallError(error: unknown): CallError {
  const { grpcCode, message } = rawFailure(error);
  // etcd's client knows these by their text, and prints all others with their code.
  if (message.startsWith('etcdserver: ') && errors.rpcErrorOf(message) !== undefined) return new CallError(message);
  if (isEtcdError(error, 'MISCONFIGURED')) return new CallError(TIMED_OUT, withFlags(error.message));
  const isUnsent = (causeOf(error) as { readonly unsent?: boolean }).unsent === true;
  if (isEtcdError(error, 'DEADLINE_EXCEEDED') || grpcCode === 4 || isUnsent)
    return new CallError(TIMED_OUT, remedied(error, message));
  return new CallError(statusText(grpcCode, message));
}

/** A failure as gRPC's clients print it. */
export function statusText(grpcCode: number, message: string): string {
  return `rpc error: code = ${CODE_NAMES[grpcCode] ?? `Code(${grpcCode})`} desc = ${message}`;
}

/** The client names its options in the remedy; here they are flags. */
function withFlags(message: string): string {
  return message
    .replaceAll('`tls: { ca }`', '--cacert')
    .replaceAll('leave out `tls`', 'leave out the certificates')
    .replace(/`tls\.(ca|cert|key)`/g, (_, option: string) => (option === 'ca' ? '--cacert' : `--${option}`));
}

function rawFailure(error: unknown): { readonly grpcCode: number; readonly message: string } {
  const { grpcCode, message } = causeOf(error) as { readonly grpcCode?: number; readonly message?: string };
  return { grpcCode: grpcCode ?? 2, message: message ?? String(error) };
}

/** The transport's error, whose text is the server's own. */
function causeOf(error: unknown): unknown {
  const cause = isEtcdError(error) ? (error as EtcdError).cause : undefined;
  return (cause as { readonly grpcCode?: number } | undefined)?.grpcCode === undefined ? error : cause;
}

function remedied(error: unknown, message: string): string {
  const reason = isEtcdError(error, 'DEADLINE_EXCEEDED') ? error.message : message;
  return /ECONNREFUSED/.test(reason) ? `${reason}: is the server started, and --endpoints right?` : reason;
}
