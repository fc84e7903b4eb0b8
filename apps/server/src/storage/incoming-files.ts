import { type Sha256, unfinishedOf } from '@kontiki/datadir';
import { type CopiedPart, findCopiedParts, storeCopy } from '@kontiki/mvcc/files';
import { COPY_FORMAT } from '@kontiki/mvcc/internal';
import type { FilesOffer } from '@kontiki/rafthttp';
import type { Clock, FileSystem, Logger, Timer } from '@kontiki/std';

export interface IncomingFilesOptions {
  readonly fileSystem: FileSystem;
  /** `member/snap`. */
  readonly directory: string;
  removeDatabase(directory: string): Promise<void>;
  sha256(): Sha256;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** What an interrupted transfer has left is removed after so much time without another attempt. */
export const KEEP_MS: number = 5 * 60_000;

/**
 * Receives the files of the leader's database, in one directory that every release removes at its start. What an interrupted transfer has left
 * there is offered to the next one. One operation has the directory at a time, and a newer one ends the one before: that may hang.
 */
export class IncomingFiles {
  readonly #options: IncomingFilesOptions;
  readonly #path: string;
  /** Ends the latest operation. */
  #ending = new AbortController();
  #queue: Promise<unknown> = Promise.resolve();
  /** The directory may exist. */
  #hasFiles = false;
  /** No write to the directory has failed. After a failed fsync the files could be read, although they are not on the disk. */
  #isResumable = false;
  /** What a sender was told, as long as the files have not changed. */
  #parts: readonly CopiedPart[] = [];
  #expiry: Timer | undefined;
  #isStopped = false;

  constructor(options: IncomingFilesOptions) {
    this.#options = options;
    this.#path = unfinishedOf(`${options.directory}/kontiki-db.received`);
  }

  /** @returns what the sender can leave out; undefined if the files are of another format, or do not fit on the disk */
  accept({ format, sizeBytes }: FilesOffer): Promise<readonly CopiedPart[] | undefined> {
    const { fileSystem, directory, sha256, logger } = this.#options;
    return this.#run(async (signal) => {
      if (!this.#isResumable) await this.#remove();
      const parts = await findCopiedParts(this.#path, { fileSystem, createHash: sha256, signal }).catch((error) => {
        this.#isResumable &&= signal.aborted;
        throw error;
      });
      const neededBytes = parts.reduce((left, { bytes }) => left - bytes, sizeBytes);
      const availableBytes = (await fileSystem.availableBytes?.(directory)) ?? Number.POSITIVE_INFINITY;
      if (format === COPY_FORMAT && neededBytes <= availableBytes) {
        this.#parts = parts;
        return parts;
      }
      // The other format has no garbage, so it may fit.
      logger.info("declined the leader's files; asking for a snapshot in etcd's format", {
        reason: format === COPY_FORMAT ? 'not enough disk space' : `unknown format ${format}`,
        'size-bytes': sizeBytes,
      });
      await this.#remove();
      return undefined;
    });
  }

  /**
   * @param finish  gets the directory when it is complete and durable, and may rename it
   * @returns the size of the files
   * @throws Error if the transfer is interrupted or damaged; errors of the disk and of `finish`, after which no file is left
   */
  receive(body: AsyncIterable<Uint8Array>, finish: (directory: string) => Promise<void>): Promise<number> {
    const { fileSystem, logger } = this.#options;
    return this.#run(async (signal) => {
      if (!this.#isResumable) await this.#remove();
      const parts = this.#parts;
      this.#parts = [];
      this.#isResumable = false;
      this.#hasFiles = true;
      try {
        const result = await storeCopy(untilAborted(body, signal), { fileSystem, directory: this.#path, parts });
        if (result.kind === 'interrupted') {
          this.#isResumable = true;
          throw new Error(result.reason);
        }
        if (result.keptBytes > 0) logger.info('resumed an interrupted snapshot', { 'kept-bytes': result.keptBytes });
        await finish(this.#path);
        return result.sizeBytes;
      } finally {
        if (!this.#isResumable) await this.#remove();
      }
    });
  }

  /** Ends a transfer, and removes what has arrived. Never rejects: the next transfer or start tries again. */
  async discard(): Promise<void> {
    if (this.#isStopped) return;
    await this.#run(() => this.#remove()).catch((error: unknown) => {
      this.#options.logger.warn('cannot remove the files of an interrupted snapshot', { error: String(error) });
    });
  }

  /** Like {@link discard}. Later transfers are rejected. */
  stop(): Promise<void> {
    const discarded = this.discard();
    this.#isStopped = true;
    return discarded;
  }

  async #remove(): Promise<void> {
    this.#isResumable = false;
    this.#parts = [];
    if (this.#hasFiles) await this.#options.removeDatabase(this.#path);
    this.#hasFiles = false;
  }

  #run<T>(operation: (signal: AbortSignal) => Promise<T>): Promise<T> {
    if (this.#isStopped) return Promise.reject(new Error('the member stops'));
    this.#expiry?.cancel();
    this.#ending.abort(new Error('a newer snapshot has replaced this one, or the member stops'));
    const ending = new AbortController();
    this.#ending = ending;
    const done = this.#queue
      .then(() => operation(ending.signal))
      .finally(() => {
        if (ending.signal.aborted || !this.#isResumable) return;
        this.#expiry = this.#options.clock.after(KEEP_MS, () => void this.discard());
      });
    this.#queue = done.catch(() => {});
    return done;
  }
}

/** The same chunks, but a wait for one ends with the signal. */
async function* untilAborted(body: AsyncIterable<Uint8Array>, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  const chunks = body[Symbol.asyncIterator]();
  // A race with one promise for the signal would keep every chunk in memory.
  let interrupt: (reason: unknown) => void = () => {};
  signal.addEventListener('abort', () => interrupt(signal.reason));
  try {
    for (;;) {
      signal.throwIfAborted();
      const { done, value } = await new Promise<IteratorResult<Uint8Array>>((resolve, reject) => {
        interrupt = reject;
        chunks.next().then(resolve, reject);
      });
      if (done === true) return;
      yield value;
    }
  } finally {
    // Not awaited: the body may hang.
    chunks.return?.().catch(() => {});
  }
}
