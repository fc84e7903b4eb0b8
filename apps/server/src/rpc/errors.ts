import { RpcError } from '@kontiki/daemon/grpc';
import { errors } from '@kontiki/proto';
import { statusOf } from '@kontiki/rules';

/** Records that a request is refused, and returns its error. The request has changed nothing. */
export function lackOfMemory(memory: { recordRefusal(): string }): RpcError {
  return new RpcError(
    errors.GrpcCode.ResourceExhausted,
    `the member is at its memory budget: ${memory.recordRefusal()}, or give it more memory`,
  );
}

export function tooManyDeletes(keys: number, maxKeys: number): RpcError {
  return new RpcError(
    errors.GrpcCode.ResourceExhausted,
    `the member is at its memory budget, and has no room to delete ${keys} keys at once: ` +
      `delete at most ${maxKeys} at a time and compact in between, or give all members more memory`,
  );
}

export function tooManyCopies(maxBytes: number): RpcError {
  return new RpcError(
    errors.GrpcCode.ResourceExhausted,
    `the puts with ignore_value would copy more than the ${maxBytes} bytes that fit into the member's memory budget: ` +
      'split the transaction, or give all members more memory',
  );
}

/** Converts any error to the status that the client gets. */
export function toRpcError(error: unknown): RpcError {
  return error instanceof RpcError ? error : RpcError.of(statusOf(error), { cause: error });
}
