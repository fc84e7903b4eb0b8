import { decode } from '@kontiki/daemon/grpc';
import type { AnyMethodDefinition } from '@kontiki/proto';

/** @throws RpcError with the code and the text of a server, if the bytes are not a valid message */
export function decodeRequest<Request>(
  method: AnyMethodDefinition & { readonly requestType: { decode(bytes: Uint8Array): Request } },
  bytes: Uint8Array,
): Request {
  return decode(method, bytes) as Request;
}
