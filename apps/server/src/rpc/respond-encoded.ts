import type { rpc } from '@kontiki/proto';
import type { UnaryCall } from './service.js';

/** @param summary  the short fields, for logs */
export function respondEncoded(
  call: UnaryCall,
  bytes: Uint8Array,
  summary: { readonly header: rpc.ResponseHeader },
): undefined {
  const writeTo = (into: Uint8Array, at: number): void => into.set(bytes, at);
  call.respond({ byteLength: bytes.length, parts: [bytes], writeTo, summary }, summary.header.revision);
}
