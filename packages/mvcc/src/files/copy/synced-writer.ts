import type { File } from '@kontiki/std';

/** Each batch is fsynced. Otherwise the system writes gigabytes at once, and every log on that disk waits. */
const BATCH_BYTES = 2 * 2 ** 20;

/** Writes files one after the other, in durable batches: each while the next one is collected. Its memory is that of two batches. */
export class SyncedWriter {
  #collecting = new Uint8Array(BATCH_BYTES);
  #spare = new Uint8Array(BATCH_BYTES);
  #collectedBytes = 0;
  #file!: File;
  /** Of the batch that is being collected. */
  #position = 0;
  #writing: Promise<void> = Promise.resolve();

  /** The file before must be flushed. */
  start(file: File, position: number): void {
    this.#file = file;
    this.#position = position;
  }

  /** Copies the bytes. Rejects if an earlier batch has failed. */
  async add(bytes: Uint8Array): Promise<void> {
    for (let at = 0; at < bytes.length;) {
      const piece = bytes.subarray(at, at + BATCH_BYTES - this.#collectedBytes);
      this.#collecting.set(piece, this.#collectedBytes);
      this.#collectedBytes += piece.length;
      at += piece.length;
      if (this.#collectedBytes === BATCH_BYTES) await this.#startBatch();
    }
  }

  /** Resolves when the whole file is durable. */
  async flush(): Promise<void> {
    await this.#startBatch();
    await this.#writing;
  }

  async #startBatch(): Promise<void> {
    await this.#writing;
    this.#writing = this.#write(this.#collecting.subarray(0, this.#collectedBytes), this.#position);
    // The next call throws the error.
    this.#writing.catch(() => {});
    this.#position += this.#collectedBytes;
    this.#collectedBytes = 0;
    [this.#collecting, this.#spare] = [this.#spare, this.#collecting];
  }

  async #write(batch: Uint8Array, position: number): Promise<void> {
    if (batch.length > 0) await this.#file.write([batch], position);
    await this.#file.datasync();
  }
}
