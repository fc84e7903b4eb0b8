import { RpcError } from '@kontiki/daemon/grpc';
import { JsonLength, JsonTranscoder } from '@kontiki/proto/json';
import { type Clock, copy, EMPTY, pause, Semaphore } from '@kontiki/std';
import type { LargeResponse } from '../reads/large-response.js';

/** Its conversion blocks the event loop for about a millisecond, and its JSON is a young object for V8. */
const CHUNK_BYTES = 64 * 1024;
/** Computing the length of the JSON takes at most this part of the time of the conversion, and makes no garbage. */
const MEASURING_COST = 1 / 16;
/** So many responses are read at a time. The others hold no buffer. */
const MAX_READS = 8;
/** The conversion may make garbage of the free memory in this time. Several collections fit into it. */
const FILL_MS = 1000;
const MAX_PAUSE_MS = 30;
/** Unlike `Buffer.from`, it uses no shared slab, which a chunk that waits for its client would keep in memory. */
const UTF8 = new TextEncoder();

/** One reading of a response. */
interface Pass {
  /** The part of a turn that a byte takes. */
  readonly cost: number;
  /** The bytes that it does not use are passed again, with more. */
  take(bytes: Uint8Array): { readonly text: string; readonly usedBytes: number };
}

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
    const transcoder = new JsonTranscoder(type, response.byteLength);
    return this.#run({ cost: 1, take: (bytes) => transcoder.convert(bytes) }, response, streamBytes);
  }

  /**
   * The length of all {@link chunks}, which an HTTP chunk and a WebSocket frame begin with. Unless the response knows it,
   * it is read an extra time, so that its JSON is never in memory.
   * @returns `undefined` if the response can be read only once
   * @throws RpcError if the call fails meanwhile
   */
  async measure(type: string, response: LargeResponse, streamBytes?: number): Promise<number | undefined> {
    if (response.jsonBytes !== undefined) return response.jsonBytes;
    const preview = response.preview();
    if (preview === undefined) return undefined;
    const length = new JsonLength(type, response.byteLength);
    const pass: Pass = { cost: MEASURING_COST, take: (bytes) => ({ text: '', usedBytes: length.add(bytes) }) };
    // It yields nothing, so this reads to the end.
    await this.#run(pass, preview, streamBytes).next();
    return length.jsonBytes;
  }

  async *#run(pass: Pass, response: LargeResponse, streamBytes: number | undefined): AsyncGenerator<Uint8Array> {
    let sentBytes = streamBytes ?? 0;
    /** What was read, and could not be converted yet. */
    let rest: Uint8Array = EMPTY;
    const convertNext = async (): Promise<Uint8Array | undefined> => {
      let buffer = this.#freeBuffers.pop() ?? new Uint8Array(this.#chunkBytes);
      // A string is converted whole.
      if (rest.length >= this.#chunkBytes) buffer = new Uint8Array(2 * rest.length);
      buffer.set(rest);
      const length = rest.length + (await read(response, buffer.subarray(rest.length)));
      if (length === rest.length) return undefined;
      // The scheduler of the reads does not count the conversion.
      await this.turnFor(length * pass.cost);
      sentBytes += length * pass.cost;
      const { text, usedBytes } = pass.take(buffer.subarray(0, length));
      rest = copy(buffer.subarray(usedBytes, length));
      if (buffer.length === this.#chunkBytes) this.#freeBuffers.push(buffer);
      return UTF8.encode(text);
    };
    // Calls of a kind that have got about as much share a turn, so that a new one does not wait behind many long ones.
    const kind = streamBytes === undefined ? 'unary' : 'stream';
    const next = (): Promise<Uint8Array | undefined> =>
      this.#reads.run(convertNext, { owner: `${kind} ${Math.floor(Math.log2(1 + sentBytes / CHUNK_BYTES))}` });
    for (let json = await next(); json !== undefined; json = await next()) {
      if (json.length > 0) yield json;
      // A response that waits for its turn must not keep the chunk.
      json = undefined;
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
