import { AT_MEMORY_BUDGET, RpcError } from '@kontiki/daemon/grpc';
import { errors } from '@kontiki/proto';
import { fromLatin1 } from '@kontiki/std';
import { PrefixQuotaError } from '../errors.js';
import type { Holding } from '../memory/holdings.js';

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
  return new PrefixQuotaError(
    errors.GrpcCode.FailedPrecondition,
    `prefix quota exceeded: ${quotePrefix(prefix)} is limited to ${limit} ${unit}: ` +
      `delete keys under this prefix, or have root raise --max-${unit} with "kontikictl quota set"`,
  );
}

export function copiesOverRate(prefix: string, maxBytes: number): RpcError {
  return new RpcError(
    errors.GrpcCode.FailedPrecondition,
    `the puts with ignore_value would store more than the ${maxBytes} bytes that the write rate of ${quotePrefix(prefix)} ` +
      'allows at once: split the transaction, or have root raise --max-write-bytes with "kontikictl quota set"',
  );
}

/** Clients recognize the beginning of the text. */
export function tooManyHoldings({ user, leases, watchers }: Holding, resource: 'memory' | 'database'): RpcError {
  const shortage =
    resource === 'memory'
      ? 'the member is short of memory: revoke unused leases and cancel unused watches, or give all members more memory'
      : 'the database is short of space: revoke unused leases, or raise --quota-backend-bytes on all members';
  return new RpcError(
    errors.GrpcCode.FailedPrecondition,
    `too many leases or watches: user ${JSON.stringify(user)} holds ${leases} leases and ${watchers} watches, and ${shortage}`,
  );
}

export function quotePrefix(prefix: string): string {
  return JSON.stringify(new TextDecoder().decode(fromLatin1(prefix)));
}
