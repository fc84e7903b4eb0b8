const EMPTY: Buffer = Buffer.alloc(0);
/** Blocks have this length, or a power of two times it. */
const SMALLEST_BYTES = 16 * 1024;
const SIZES = 7;
const LARGEST_BYTES: number = SMALLEST_BYTES << (SIZES - 1);

/** Reusable memory blocks for output. */
export class BlockPool {
  readonly #free: readonly Buffer[][] = Array.from({ length: SIZES }, () => []);
  readonly #maxFreeBytes: number;
  #freeBytes = 0;

  constructor(maxFreeBytes: number = 16 * 1024 * 1024) {
    this.#maxFreeBytes = maxFreeBytes;
  }

  /** @returns a block of at least `minBytes` */
  acquire(minBytes: number): Buffer {
    if (minBytes > LARGEST_BYTES) return Buffer.allocUnsafeSlow(minBytes);
    const size = sizeOf(minBytes);
    const block = this.#free[size]!.pop();
    if (block === undefined) return Buffer.allocUnsafeSlow(SMALLEST_BYTES << size);
    this.#freeBytes -= block.length;
    return block;
  }

  /** The block must not be in use by a socket any more. */
  release(block: Buffer): void {
    if (block.length > LARGEST_BYTES || this.#freeBytes + block.length > this.#maxFreeBytes) return;
    this.#freeBytes += block.length;
    this.#free[sizeOf(block.length)]!.push(block);
  }
}

function sizeOf(bytes: number): number {
  return bytes <= SMALLEST_BYTES ? 0 : 32 - Math.clz32((bytes - 1) / SMALLEST_BYTES);
}

/** The output of one event-loop iteration. */
export interface Batch {
  readonly chunks: Uint8Array[];
  /** To be returned to the pool once the chunks are written. */
  readonly blocks: readonly Buffer[];
  readonly bytes: number;
}

/**
 * The bytes that a connection has to write, in order. Small ones are copied into blocks, long ones are not copied.
 *
 * To write directly: `const at = output.reserve(n)`, fill `output.block` from `at`, then set `output.at` to the end.
 */
export class Output {
  block: Buffer = EMPTY;
  at = 0;
  readonly #pool: BlockPool;
  #start = 0;
  #chunks: Uint8Array[] = [];
  #blocks: Buffer[] = [];
  /** Total length of `#chunks`. */
  #bytes = 0;

  constructor(pool: BlockPool) {
    this.#pool = pool;
  }

  get bytes(): number {
    return this.#bytes + this.at - this.#start;
  }

  /** Makes room for `bytes` contiguous bytes. @returns their offset in `block` */
  reserve(bytes: number): number {
    if (this.block.length - this.at < bytes) {
      this.#closeChunk();
      this.block = this.#pool.acquire(bytes);
      this.#blocks.push(this.block);
      this.#start = this.at = 0;
    }
    return this.at;
  }

  /** The bytes must not change afterwards. */
  appendUncopied(bytes: Uint8Array): void {
    this.#closeChunk();
    this.#chunks.push(bytes);
    this.#bytes += bytes.length;
  }

  /** Returns a block with this batch. Its bytes were added by {@link appendUncopied}. */
  releaseAfterWrite(block: Buffer): void {
    this.#blocks.push(block);
  }

  /** Removes and returns everything. */
  take(): Batch {
    this.#closeChunk();
    const batch = { chunks: this.#chunks, blocks: this.#blocks, bytes: this.#bytes };
    this.#chunks = [];
    this.#blocks = [];
    this.#bytes = 0;
    this.block = EMPTY;
    this.#start = this.at = 0;
    return batch;
  }

  #closeChunk(): void {
    if (this.at === this.#start) return;
    this.#chunks.push(this.block.subarray(this.#start, this.at));
    this.#bytes += this.at - this.#start;
    this.#start = this.at;
  }
}
