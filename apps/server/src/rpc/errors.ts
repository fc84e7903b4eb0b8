import { statusOf } from '@kontiki/rules';
import { RpcError } from '../../../../packages/daemon/src/grpc/rpc-error.js';

/** Converts any error to the status that the client gets. */
export function toRpcError(error: unknown): RpcError {
  return error instanceof RpcError ? error : RpcError.of(statusOf(error), { cause: error });
}
