import { type AnyMethodDefinition, errors } from '@kontiki/proto';
import { concat, messageOf } from '@kontiki/std';
import { RpcError } from './rpc-error.js';

const MAX_PARTS = 64;

/** @throws RpcError if the response cannot be encoded */
export function encode(method: AnyMethodDefinition, response: unknown): Uint8Array {
  try {
    return method.responseType.encode(response).finish();
  } catch (error) {
    throw new RpcError(errors.GrpcCode.Internal, `grpc: error while marshaling: ${messageOf(error)}`, { cause: error });
  }
}

/** @throws RpcError if the bytes are not a valid message */
export function decode(method: AnyMethodDefinition, bytes: Uint8Array): unknown {
  try {
    return method.requestType.decode(bytes);
  } catch (error) {
    const what = method.requestStream ? 'failed to unmarshal the received message' : 'error unmarshalling request';
    throw new RpcError(errors.GrpcCode.Internal, `grpc: ${what}: ${messageOf(error)}`);
  }
}

/** Joins the parts if there are too many to be passed as arguments. A delete can result in a million events. */
export function joinIfMany(parts: readonly Uint8Array[]): readonly Uint8Array[] {
  return parts.length <= MAX_PARTS ? parts : [concat(parts)];
}
