import type { File } from '../ports/file-system.js';

/** An fsync starts in the background when so many bytes were written since the previous one started. */
export const SYNC_BYTES: number = 8 * 2 ** 20;

/** Writes a file and fsyncs it meanwhile, so that the disk works at the same time as the processor. */
export class SyncingSink {
  readonly #file: Pick<File, 'write' | 'datasync'>;
  #unsyncedBytes = 0;
  /** Never rejects. */
  #syncing: Promise<void> | undefined;
  /** The system reports a failed write to only one fsync, so a later one that succeeds proves nothing. */
  #failure: { readonly error: unknown } | undefined;

  constructor(file: Pick<File, 'write' | 'datasync'>) {
    this.#file = file;
  }

  /** Does not wait for an fsync. Rejects if an earlier one has failed. */
  write(bytes: Uint8Array, position: number): Promise<void> {
    return this.writeAll([bytes], position);
  }

  /** Like {@link write}, for consecutive chunks. */
  async writeAll(chunks: readonly Uint8Array[], position: number): Promise<void> {
    this.#throwIfFailed();
    await this.#file.write(chunks, position);
    for (const { length } of chunks) this.#unsyncedBytes += length;
    if (this.#unsyncedBytes >= SYNC_BYTES) this.#syncing ??= this.#syncInBackground();
  }

  /** Resolves when all writes are durable. */
  async sync(): Promise<void> {
    await this.settled();
    this.#throwIfFailed();
    await this.#file.datasync();
  }

  /** Resolves when no fsync runs in the background, so that the file may be closed. */
  async settled(): Promise<void> {
    await this.#syncing;
  }

  #syncInBackground(): Promise<void> {
    this.#unsyncedBytes = 0;
    return this.#file
      .datasync()
      .catch((error: unknown) => {
        this.#failure = { error };
      })
      .then(() => {
        this.#syncing = undefined;
      });
  }

  #throwIfFailed(): void {
    if (this.#failure !== undefined) throw this.#failure.error;
  }
}
