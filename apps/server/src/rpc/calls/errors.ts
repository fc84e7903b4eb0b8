import { RpcError } from '@kontiki/daemon/grpc';
import { statusOf } from '@kontiki/rules';

/** Converts any error to the status that the client gets. */
export function toRpcError(error: unknown): RpcError {
  return error instanceof RpcError ? error : RpcError.of(statusOf(error), { cause: error });
}
