import { allocateInBlock } from '../../short-lived-bytes.js';
import type { ScatteredReader } from './scattered-reader.js';

const WORD_BYTES = 8;
/** The copies of one batch are in memory together. */
const MAX_BATCH_VERSIONS = 64;

interface Get {
  readonly ordinal: number;
  resolve(version: Uint8Array | undefined): void;
  reject(error: unknown): void;
}

/** Reads single versions past the cache. Those that are requested together, or during a read, share the next read. */
export class BatchedGets {
  readonly #reader: ScatteredReader;
  readonly #onError: (error: unknown) => void;
  readonly #waiting: Get[] = [];
  #isReading = false;

  /** @param reader  must not be shared: a get would wait for the much longer reads of lists */
  constructor(reader: ScatteredReader, onError: (error: unknown) => void) {
    this.#reader = reader;
    this.#onError = onError;
  }

  /**
   * @param ordinal  within a complete extent that is in its file
   * @returns a copy; `undefined` if the version does not exist any more. Rejects with `CORRUPT` and errors of the file system.
   */
  read(ordinal: number): Promise<Uint8Array | undefined> {
    if (!this.#isReading) void this.#readWaiting();
    return new Promise((resolve, reject) => this.#waiting.push({ ordinal, resolve, reject }));
  }

  async #readWaiting(): Promise<void> {
    this.#isReading = true;
    await undefined;
    while (this.#waiting.length > 0) await this.#readBatch(this.#waiting.splice(0, MAX_BATCH_VERSIONS));
    this.#isReading = false;
  }

  async #readBatch(gets: Get[]): Promise<void> {
    const ordinals = gets.sort((a, b) => a.ordinal - b.ordinal).map(({ ordinal }) => ordinal);
    const found: (Uint8Array | undefined)[] = gets.map(() => undefined);
    try {
      await this.#reader.read(ordinals, (index, { bytes, start, end }) => {
        found[index] = alignedCopy(bytes.subarray(start, end));
      });
      for (const [index, get] of gets.entries()) get.resolve(found[index]);
    } catch (error) {
      // Damage must fail only the gets that need the damaged frame.
      if (gets.length > 1) for (const get of gets) await this.#readBatch([get]);
      else {
        gets[0]!.reject(error);
        this.#onError(error);
      }
    }
  }
}

/** V8 copies from shared memory byte by byte unless source and target have the same alignment. */
function alignedCopy(bytes: Uint8Array): Uint8Array {
  const memory = allocateInBlock(bytes.length + WORD_BYTES);
  const start = (bytes.byteOffset - memory.byteOffset) & (WORD_BYTES - 1);
  memory.set(bytes, start);
  return memory.subarray(start, start + bytes.length);
}
