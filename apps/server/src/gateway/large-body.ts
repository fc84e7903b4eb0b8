import { RpcError } from '@kontiki/daemon/grpc';
import { JsonTranscoder } from '@kontiki/proto/json';
import { type Clock, pause, Semaphore } from '@kontiki/std';
import type { LargeResponse } from '../rpc/large-response.js';

/** Its conversion blocks the event loop for about a millisecond, and its JSON is a young object for V8. */
const CHUNK_BYTES = 64 * 1024;

/** Converts large responses to JSON. All of them together get one chunk in each event-loop iteration. */
export class JsonConverter {
  readonly #turns = new Semaphore(1);
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The JSON of a response, as the client reads it. @throws RpcError if the call fails meanwhile: the body is incomplete */
  async *chunks(type: string, response: LargeResponse): AsyncGenerator<Uint8Array> {
    const transcoder = new JsonTranscoder(type, response.byteLength);
    const buffer = new Uint8Array(CHUNK_BYTES);
    let length = 0;
    const convert = async (): Promise<Uint8Array> => {
      // The scheduler of the reads does not count the conversion.
      await pause(this.#clock, 0);
      const { text, usedBytes } = transcoder.convert(buffer.subarray(0, length));
      buffer.copyWithin(0, usedBytes, length);
      length -= usedBytes;
      return Buffer.from(text);
    };
    for (;;) {
      const bytes = await read(response, buffer.subarray(length));
      if (bytes === 0) return;
      length += bytes;
      const json = await this.#turns.run(convert);
      if (json.length > 0) yield json;
    }
  }
}

/** The encoded message, as the client reads it. */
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
