import { RpcError } from '@kontiki/daemon/grpc';
import { JsonTranscoder } from '@kontiki/proto/json';
import { type Clock, copy, EMPTY, pause, Semaphore } from '@kontiki/std';
import { type LargeResponse, MAX_MEASURED_BYTES } from '../reads/large-response.js';

/** Its conversion blocks the event loop for about a millisecond, and its JSON is a young object for V8. */
const CHUNK_BYTES = 64 * 1024;
/** So many responses are read at a time. The others hold no buffer. */
const MAX_READS = 8;
/** The conversion may make garbage of the free memory in this time. Several collections fit into it. */
const FILL_MS = 1000;
const MAX_PAUSE_MS = 30;
/** Unlike `Buffer.from`, it uses no shared slab, which a chunk that waits for its client would keep in memory. */
const UTF8 = new TextEncoder();

export interface JsonConverterOptions {
  readonly maxChunkBytes?: number;
  /** What is left of the budget. Absent: there is none. */
  freeBytes?(): number;
  /** Calls back in the next event-loop iteration. Default: a timer, which takes a millisecond. */
  readonly nextIteration?: ((callback: () => void) => void) | undefined;
}

/**
 * Converts large responses to JSON, and paces the conversion of streams. All of them together get `CHUNK_BYTES` in each
 * event-loop iteration, and less while memory is short.
 */
export class JsonConverter {
  readonly #turns = new Semaphore(1);
  readonly #reads = new Semaphore(MAX_READS);
  readonly #freeBuffers: Uint8Array[] = [];
  readonly #clock: Clock;
  readonly #chunkBytes: number;
  readonly #freeBytes: () => number;
  readonly #nextIteration: (callback: () => void) => void;
  /** Pauses for memory add up until they are as long as the shortest timer. */
  #owedMs = 0;
  /** Converted since the last pause. */
  #turnBytes: number = CHUNK_BYTES;

  constructor(
    clock: Clock,
    { maxChunkBytes = CHUNK_BYTES, freeBytes = () => Infinity, nextIteration }: JsonConverterOptions = {},
  ) {
    this.#freeBytes = freeBytes;
    this.#nextIteration = nextIteration ?? ((callback) => void clock.after(0, callback));
    this.#clock = clock;
    this.#chunkBytes = Math.min(Math.ceil(maxChunkBytes), CHUNK_BYTES);
  }

  /**
   * The JSON of a response, as the client reads it.
   * @param streamBytes  what a stream has got before; absent for a unary call
   * @throws RpcError if the call fails meanwhile: the body is incomplete
   */
  chunks(type: string, response: LargeResponse, streamBytes?: number): AsyncGenerator<Uint8Array> {
    return this.#convert(type, response, streamBytes, (text) => UTF8.encode(text));
  }

  /**
   * The length of all {@link chunks}, which an HTTP chunk and a WebSocket frame begin with. Unless the response knows it,
   * it is converted an extra time, so that its JSON is never in memory.
   * @returns `undefined` if the response is too long for that
   * @throws RpcError if the call fails meanwhile
   */
  async measure(type: string, response: LargeResponse, streamBytes?: number): Promise<number | undefined> {
    if (response.jsonBytes !== undefined || response.byteLength > MAX_MEASURED_BYTES) return response.jsonBytes;
    const preview = response.preview();
    if (preview === undefined) return undefined;
    let bytes = 0;
    for await (const length of this.#convert(type, preview, streamBytes, Buffer.byteLength)) bytes += length;
    return bytes;
  }

  /** Yields `map` of each part of the JSON that is not empty. */
  async *#convert<Part>(
    type: string,
    response: LargeResponse,
    streamBytes: number | undefined,
    map: (text: string) => Part,
  ): AsyncGenerator<Part> {
    let sentBytes = streamBytes ?? 0;
    const transcoder = new JsonTranscoder(type, response.byteLength);
    /** What was read, and could not be converted yet. */
    let rest: Uint8Array = EMPTY;
    const convertNext = async (): Promise<Part[] | undefined> => {
      let buffer = this.#freeBuffers.pop() ?? new Uint8Array(this.#chunkBytes);
      // A string is converted whole.
      if (rest.length >= this.#chunkBytes) buffer = new Uint8Array(2 * rest.length);
      buffer.set(rest);
      const length = rest.length + (await read(response, buffer.subarray(rest.length)));
      if (length === rest.length) return undefined;
      // The scheduler of the reads does not count the conversion.
      await this.turnFor(length);
      sentBytes += length;
      const { text, usedBytes } = transcoder.convert(buffer.subarray(0, length));
      rest = copy(buffer.subarray(usedBytes, length));
      if (buffer.length === this.#chunkBytes) this.#freeBuffers.push(buffer);
      return text === '' ? [] : [map(text)];
    };
    // Calls of a kind that have got about as much share a turn, so that a new one does not wait behind many long ones.
    const kind = streamBytes === undefined ? 'unary' : 'stream';
    const next = (): Promise<Part[] | undefined> =>
      this.#reads.run(convertNext, { owner: `${kind} ${Math.floor(Math.log2(1 + sentBytes / CHUNK_BYTES))}` });
    for (let parts = await next(); parts !== undefined; parts = await next()) {
      // A response that waits for its turn must not keep the part.
      if (parts.length > 0) yield parts.pop()!;
    }
  }

  /** Resolves when so many bytes may be converted. Messages of about the same length share a turn. */
  turnFor(bytes: number): Promise<void> {
    return this.#turns.run(() => this.#takeTurn(bytes), { owner: Math.clz32(bytes) });
  }

  async #takeTurn(bytes: number): Promise<void> {
    if (this.#turnBytes + bytes > CHUNK_BYTES) {
      this.#owedMs += Math.min(MAX_PAUSE_MS, (FILL_MS * CHUNK_BYTES) / Math.max(1, this.#freeBytes()));
      const pauseMs = Math.floor(this.#owedMs);
      this.#owedMs -= pauseMs;
      await (pauseMs > 0 ? pause(this.#clock, pauseMs) : new Promise<void>(this.#nextIteration));
      this.#turnBytes = 0;
    }
    this.#turnBytes += bytes;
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
