import { type Clock, Deferred, type File, type FileSystem, isNoSpace, type Logger, pause } from '@kontiki/std';

const RETRY_MS = 100;
const DISK_FULL = 'the disk of this member is full: free some space on it, and try again';

export interface SpaceWaitingFilesOptions {
  readonly fileSystem: FileSystem;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * A file system whose changes wait while the disk is full, for files without which a member cannot continue: its log and the commits of its
 * database. A write that found no space has acknowledged nothing, so it can be repeated at the same place. A failed fsync is never repeated.
 */
export class SpaceWaitingFiles {
  readonly fileSystem: FileSystem;
  readonly #options: SpaceWaitingFilesOptions;
  readonly #stopping = new AbortController();
  /** Number of changes that wait. */
  #waiting = 0;
  #onFull: () => void = () => {};
  /** One for each call of `unlessFull` in progress; rejected when a change begins to wait. */
  readonly #calls = new Set<Deferred<never>>();

  constructor(options: SpaceWaitingFilesOptions) {
    this.#options = options;
    const { fileSystem } = options;
    this.fileSystem = {
      open: async (path, mode, openOptions) => {
        const file = await this.#untilSpace(path, () => fileSystem.open(path, mode, openOptions));
        return mode === 'read' ? file : this.#waitingFile(file);
      },
      list: (directory) => fileSystem.list(directory),
      makeDirectory: (directory) => this.#untilSpace(directory, () => fileSystem.makeDirectory(directory)),
      rename: (from, to) => this.#untilSpace(to, () => fileSystem.rename(from, to)),
      remove: (path) => fileSystem.remove(path),
      exists: (path) => fileSystem.exists(path),
      syncDirectory: (directory) => fileSystem.syncDirectory(directory),
      ...(fileSystem.availableBytes && { availableBytes: (directory) => fileSystem.availableBytes!(directory) }),
      ...(fileSystem.times && { times: (path) => fileSystem.times!(path) }),
      lock: (directory) => fileSystem.lock(directory),
    };
  }

  /** Whether a change waits for space. */
  get isFull(): boolean {
    return this.#waiting > 0;
  }

  /** Calls `listener` whenever the first change begins to wait. Replaces the one before. */
  onFull(listener: () => void): void {
    this.#onFull = listener;
  }

  /**
   * For work that may wait for these files, and whose caller must not. It is not started while a change waits for space.
   * @throws Error as soon as a change waits; work that was started continues when there is space
   */
  async unlessFull<T>(work: () => Promise<T>): Promise<T> {
    if (this.isFull) throw new Error(DISK_FULL);
    const full = new Deferred<never>();
    this.#calls.add(full);
    try {
      return await Promise.race([work(), full.promise]);
    } finally {
      this.#calls.delete(full);
    }
  }

  /** Changes that find no space fail from now on, as do those that wait. */
  stop(): void {
    this.#stopping.abort();
  }

  #waitingFile(file: File): File {
    return {
      path: file.path,
      hasDurableWrites: file.hasDurableWrites === true,
      size: () => file.size(),
      read: (buffer, position) => file.read(buffer, position),
      readNow: (buffer, position) => file.readNow(buffer, position),
      ...(file.readRanges && { readRanges: (buffer, ranges) => file.readRanges!(buffer, ranges) }),
      write: (chunks, position) => {
        const write = async (): Promise<void> => file.write(chunks, position);
        try {
          return file.write(chunks, position)?.catch((error: unknown) => this.#repeat(file.path, write, error));
        } catch (error) {
          return this.#repeat(file.path, write, error);
        }
      },
      truncate: (length) => this.#untilSpace(file.path, () => file.truncate(length)),
      datasync: () => file.datasync(),
      close: () => file.close(),
    };
  }

  #untilSpace<T>(path: string, change: () => Promise<T>): Promise<T> {
    return change().catch((error: unknown) => this.#repeat(path, change, error));
  }

  /** Repeats a change that failed, unless the disk is not full. @throws the last error */
  async #repeat<T>(path: string, change: () => Promise<T>, error: unknown): Promise<T> {
    if (!isNoSpace(error)) throw error;
    const { clock, logger } = this.#options;
    if (++this.#waiting === 1) {
      logger.error('the disk is full: the member waits for space, and rejects writes', { path, error: String(error) });
      for (const full of this.#calls) full.reject(new Error(DISK_FULL));
      this.#onFull();
    }
    try {
      for (let last = error; ;) {
        await pause(clock, RETRY_MS, this.#stopping.signal).catch(() => {
          throw last;
        });
        try {
          const result = await change();
          if (this.#waiting === 1) logger.info('the disk has space again: the member continues', { path });
          return result;
        } catch (again) {
          if (!isNoSpace(again)) throw again;
          last = again;
        }
      }
    } finally {
      this.#waiting--;
    }
  }
}
