import { RpcError } from '@kontiki/daemon/grpc';
import { errors } from '@kontiki/proto';
import { type Reply, RequestError } from '@kontiki/rules';

export type { Condition } from '@kontiki/rules';

/** An etcd error that the server itself raises. */
export class ServerError extends RequestError {
  override readonly name = 'ServerError';
}

/** The client gets the error NoSpace, although its request was applied. */
export class AppliedOverQuotaError extends ServerError {
  constructor(readonly reply: Reply) {
    super('NoSpace');
  }
}

/** A write would exceed the quota of a prefix. */
export class PrefixQuotaError extends RpcError {}

/** With this code clients try another member. */
export function filesLostError(): RpcError {
  return new RpcError(
    errors.GrpcCode.Unavailable,
    'etcdserver: the files of this member were deleted or replaced; save a snapshot of it before it is restarted, as its log says',
  );
}
