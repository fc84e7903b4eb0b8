/*
 * What the error of a call says about the server that got it.
 */
import { AT_MEMORY_BUDGET, NOT_SERVING_YET } from '@kontiki/daemon/grpc';
import { GrpcCallError, StatusCode } from '@kontiki/grpc/client';
import { errors } from '@kontiki/proto';

const { InvalidAuthToken, NoLeader, NoSpace, NotSupportedForLearner, Stopped } = errors.etcdErrors;

/** An error of the proxy itself, after which clients connect again. @param unsent  see `GrpcCallError` */
export function unavailable(reason: string, unsent = false): GrpcCallError {
  return new GrpcCallError({ code: StatusCode.Unavailable, details: `kontikid grpc-proxy: ${reason}` }, unsent);
}

export function isConnectionLost({ grpcCode, message }: GrpcCallError): boolean {
  // Servers have the same code for requests that they cannot serve at the moment.
  return grpcCode === StatusCode.Unavailable && (message === Stopped.message || !message.startsWith('etcdserver: '));
}

/** The server has not processed the call, and will not process others. */
export function isFromLearner({ message }: GrpcCallError): boolean {
  return message === NotSupportedForLearner.message;
}

/** The server is still joining or catching up, and has not processed the call. */
export function isNotServingYet({ message }: GrpcCallError): boolean {
  return message.startsWith(`etcdserver: ${NOT_SERVING_YET}`);
}

/** The proxy has taken back a call that was waiting for a handshake. The handshake goes on. */
export class SlowHandshakeError extends GrpcCallError {
  constructor(address: string) {
    const details = `kontikid grpc-proxy: ${address} has not completed the handshake: it is starting or unreachable`;
    super({ code: StatusCode.Unavailable, details }, true);
  }
}

/** The token of a stream is no longer valid. Only the client can get a new one, so another server would not help. */
export function isRevocation({ message }: GrpcCallError): boolean {
  return message === InvalidAuthToken.message;
}

export function isWithoutLeader({ message }: GrpcCallError): boolean {
  return message === NoLeader.message;
}

/** The disk or the memory of this server is full, or the database of all. The write may have been applied. */
export function isWithoutSpace({ message }: GrpcCallError): boolean {
  return message === NoSpace.message || message.startsWith(AT_MEMORY_BUDGET);
}

/** Whether the cause may be the server instead of the request. Clients cancel calls that take too long. */
export function mayBeOfServer(error: GrpcCallError): boolean {
  const { grpcCode } = error;
  return (
    grpcCode === StatusCode.Unavailable ||
    grpcCode === StatusCode.DeadlineExceeded ||
    grpcCode === StatusCode.Cancelled ||
    isFromLearner(error)
  );
}
