import type { errors } from '@kontiki/proto';

/** An error with its gRPC status. */
export class RpcError extends Error {
  override readonly name = 'RpcError';

  constructor(
    readonly code: number,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }

  static of(status: errors.RpcStatus, options?: ErrorOptions): RpcError {
    return new RpcError(status.code, status.message, options);
  }
}
