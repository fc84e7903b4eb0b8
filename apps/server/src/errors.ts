import { RpcError } from '@kontiki/daemon/grpc';
import { errors } from '@kontiki/proto';
import { RequestError } from '@kontiki/rules';

export type { Condition } from '@kontiki/rules';

/** An etcd error that the server itself raises. */
export class ServerError extends RequestError {
  override readonly name = 'ServerError';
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
