import { RpcError } from '@kontiki/daemon/grpc';
import { JsonTranscoder } from '@kontiki/proto/json';
import { type Clock, pause } from '@kontiki/std';
import type { LargeResponse } from '../rpc/large-response.js';

/** Its conversion blocks the event loop for about a millisecond, and its JSON is a young object for V8. */
const CHUNK_BYTES = 64 * 1024;

/** The JSON of a response, as the client reads it. @throws RpcError if the call fails meanwhile: the body is incomplete */
export async function* jsonChunks(type: string, response: LargeResponse, clock: Clock): AsyncGenerator<Uint8Array> {
  const transcoder = new JsonTranscoder(type, response.byteLength);
  const buffer = new Uint8Array(CHUNK_BYTES);
  let length = 0;
  for (;;) {
    const bytes = await read(response, buffer.subarray(length));
    if (bytes === 0) return;
    length += bytes;
    const { text, usedBytes } = transcoder.convert(buffer.subarray(0, length));
    buffer.copyWithin(0, usedBytes, length);
    length -= usedBytes;
    if (text !== '') yield Buffer.from(text);
    // The scheduler of the reads does not count the conversion, and would allow many chunks in one event-loop iteration.
    await pause(clock, 0);
  }
}

/** The same for the encoded message. */
export async function* encodedChunks(response: LargeResponse): AsyncGenerator<Uint8Array> {
  for (;;) {
    const chunk = new Uint8Array(CHUNK_BYTES);
    const bytes = await read(response, chunk);
    if (bytes === 0) return;
    yield chunk.subarray(0, bytes);
  }
}

async function read(response: LargeResponse, into: Uint8Array): Promise<number> {
  const result = await response.read(into);
  if (typeof result !== 'number') throw new RpcError(result.code, result.details);
  return result;
}
