import { EMPTY, type File } from '@kontiki/std';
import { BACKGROUND_SYNC_BYTES } from './create-segment.js';

/**
 * Fills a new file in batches, each while the caller produces the next one. Each wait for the file takes an event-loop iteration,
 * which is long in a busy process: waiting for every write would make the file grow by only a few megabytes a second.
 */
export class BackgroundWriter {
  readonly #file: File;
  readonly #syncs: boolean;
  #batch: Uint8Array[] = [];
  /** For {@link allocate}: that of the batch, and that of the one before. */
  #buffers: readonly [Uint8Array, Uint8Array] = [EMPTY, EMPTY];
  /** The place of the batch in the file. */
  #start = 0;
  #end = 0;
  #writing: Promise<void> = Promise.resolve();

  /** @param syncs  whether each batch is made durable */
  constructor(file: File, syncs: boolean) {
    this.#file = file;
    this.#syncs = syncs;
  }

  /**
   * @returns memory for the next {@link add}, which is reused when it is written. New buffers would outlive the young
   * generation, and pile up to the size of the file.
   */
  allocate(length: number): Uint8Array {
    const start = this.#end - this.#start;
    const [current, other] = this.#buffers;
    if (start + length > current.length) this.#buffers = [new Uint8Array(Math.ceil(1.25 * (start + length))), other];
    return this.#buffers[0].subarray(start, start + length);
  }

  /** The bytes must not change afterwards. Rejects if an earlier batch has failed. */
  async add(bytes: Uint8Array): Promise<void> {
    this.#batch.push(bytes);
    this.#end += bytes.length;
    if (this.#end - this.#start >= BACKGROUND_SYNC_BYTES) await this.#startBatch();
  }

  /** Resolves when everything is in the file. */
  async flush(): Promise<void> {
    if (this.#batch.length > 0) await this.#startBatch();
    await this.#writing;
  }

  /** Closes the file, without what was not flushed. */
  async close(): Promise<void> {
    await this.#writing.catch(() => {});
    await this.#file.close();
  }

  async #startBatch(): Promise<void> {
    await this.#writing;
    this.#writing = this.#write(this.#batch, this.#start);
    // The next call throws the error.
    this.#writing.catch(() => {});
    this.#batch = [];
    this.#buffers = [this.#buffers[1], this.#buffers[0]];
    this.#start = this.#end;
  }

  async #write(batch: readonly Uint8Array[], position: number): Promise<void> {
    await this.#file.write(batch, position);
    if (this.#syncs) await this.#file.datasync();
  }
}
