import { ArgumentChecker } from '@kontiki/std';

export type GrpcErrorCode = 'GRPC_BAD_OPTION' | 'GRPC_MISUSED' | 'GRPC_NO_SERVER';

/**
 * Wrong use of this package. Protocol errors of a peer end its call or connection instead; `GRPC_NO_SERVER` is the
 * `cause` of calls that failed because the other end is not a gRPC server.
 */
export class GrpcError extends Error {
  override readonly name = 'GrpcError';

  constructor(
    readonly code: GrpcErrorCode,
    message: string,
  ) {
    super(message);
  }
}

/** Throws GrpcError GRPC_BAD_OPTION. */
export const checker: ArgumentChecker = new ArgumentChecker((message) => new GrpcError('GRPC_BAD_OPTION', message));
