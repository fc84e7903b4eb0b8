import type { Status } from '../status.js';

/** Error of a failed gRPC call. */
export class GrpcCallError extends Error {
  override readonly name = 'GrpcCallError';
  /** The gRPC status code, from the server or from this client. */
  readonly grpcCode: number;
  /** True if the server has certainly not processed the call: it was never sent, or the server reported that. */
  readonly unsent: boolean;
  /** The encoded `google.rpc.Status`, if the server has sent one with further details. */
  readonly statusDetails: Uint8Array | undefined;

  /** @param status  its `cause` is the error of the failed connection attempt, such as Node's with its `code` */
  constructor({ code, details, cause, trailers }: Status, unsent: boolean) {
    super(details, cause === undefined ? undefined : { cause });
    this.grpcCode = code;
    this.unsent = unsent;
    const encoded = trailers?.['grpc-status-details-bin'];
    this.statusDetails = encoded === undefined ? undefined : Buffer.from(encoded, 'base64');
  }
}
