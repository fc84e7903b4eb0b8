import { AT_MEMORY_BUDGET, RpcError } from '@kontiki/daemon/grpc';
import { errors } from '@kontiki/proto';
import { fromLatin1 } from '@kontiki/std';

/** Records that a request is refused, and returns its error. The request has changed nothing. */
export function lackOfMemory(memory: { recordRefusal(): string }): RpcError {
  return new RpcError(
    errors.GrpcCode.ResourceExhausted,
    `${AT_MEMORY_BUDGET}: ${memory.recordRefusal()}, or give it more memory`,
  );
}

export function tooManyDeletes(keys: number, maxKeys: number): RpcError {
  return new RpcError(
    errors.GrpcCode.ResourceExhausted,
    `${AT_MEMORY_BUDGET}, and has no room to delete ${keys} keys at once: ` +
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

/** Clients recognize the beginning of the text. It omits the usage, which the caller may have no permission to read. */
export function overQuota(prefix: string, limit: number, unit: 'keys' | 'bytes'): RpcError {
  return new RpcError(
    errors.GrpcCode.FailedPrecondition,
    `prefix quota exceeded: ${quotePrefix(prefix)} is limited to ${limit} ${unit}: ` +
      `delete keys under this prefix, or have root raise --max-${unit} with "kontikictl quota set"`,
  );
}

export function quotePrefix(prefix: string): string {
  return JSON.stringify(new TextDecoder().decode(fromLatin1(prefix)));
}
