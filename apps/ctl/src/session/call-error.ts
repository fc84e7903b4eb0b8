import { type EtcdError, isEtcdError } from '@kontiki/client';
import { errors } from '@kontiki/proto';

/** What ends a call whose time is up. */
const TIMED_OUT = 'context deadline exceeded';

/** The form of {@link statusText}, in which servers also send the cancel reason of a watch. */
const STATUS_TEXT = /^rpc error: code = (\w+) desc = (.*)$/s;

/** A call that has failed. The message is etcd's where the server refused, else that of the connection. */
export class CallError extends Error {
  override readonly name = 'CallError';
  /** Why no answer came, and what may help; undefined when the server has answered. */
  readonly obstacle: string | undefined;
  /** The name in etcd's table of errors, if it has this one. */
  readonly errorName: errors.ErrorName | undefined;
  /** The name of the gRPC status. That of the table takes precedence, because etcd's proxy sends `Unknown`. */
  readonly status: string | undefined;
  /** The message without the status. */
  readonly description: string;

  constructor(message: string, obstacle?: string) {
    super(message);
    const [, status, description = message] = STATUS_TEXT.exec(message) ?? [];
    const known = errors.rpcErrorOf(description);
    this.obstacle = obstacle;
    this.errorName = known?.name;
    this.status = known === undefined ? status : errors.codeName(known.code);
    this.description = description;
  }

  static of(name: errors.ErrorName): CallError {
    return new CallError(errors.rpcError(name).message);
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
  return `rpc error: code = ${errors.codeName(grpcCode)} desc = ${message}`;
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
