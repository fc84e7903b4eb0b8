import { Deferred, type File, type FileSystem } from '@kontiki/std';
import { isMissing, lossOf, type NamedFile } from './file-loss.js';

/** Segments of the log and of the database. */
const SEGMENT = /\.(wal|kvs)$/;
/** Each check takes the last segments, and this many of the others in turn. */
const MAX_OLDER_FILES = 64;

interface LiveFile {
  readonly file: File;
  readonly isWritable: boolean;
  readonly hadLinks: Promise<boolean>;
}

/**
 * The open files of the log and the database. It finds out if another program has deleted or replaced one, which the
 * system hides from reads and writes. Those do not pass through this class.
 *
 * A file is forgotten before the member itself removes or replaces it, so the member's own changes never count.
 */
export class LiveFiles {
  readonly #identify: (path: string) => Promise<NamedFile>;
  /** Oldest first. */
  readonly #files = new Set<LiveFile>();
  readonly #released = new Deferred<void>();
  #turn = 0;
  #loss: string | undefined;
  #onLoss: ((loss: string) => void) | undefined;

  constructor(identify: (path: string) => Promise<NamedFile>) {
    this.#identify = identify;
  }

  /** Begins to look for a loss, and reports the first. Until then, a missing file fails the start as any error does. */
  onLoss(listener: (loss: string) => void): void {
    this.#onLoss = listener;
  }

  /** The same file system, which opens and changes nothing after a loss: the paths may be those of other data by then. */
  guard(fileSystem: FileSystem): FileSystem {
    return {
      ...fileSystem,
      open: (path, mode, options) => this.#unlessLost(() => fileSystem.open(path, mode, options)),
      makeDirectory: (directory) => this.#unlessLost(() => fileSystem.makeDirectory(directory)),
      syncDirectory: (directory) => this.#unlessLost(() => fileSystem.syncDirectory(directory)),
      rename: (from, to) => this.removing([from, to], () => fileSystem.rename(from, to)),
      remove: (path) => this.removing([path], () => fileSystem.remove(path)),
    };
  }

  /** {@link guard} for the log and the database in use: the segments that they open are checked. */
  track(fileSystem: FileSystem): FileSystem {
    const open: FileSystem['open'] = async (path, mode, options) => {
      const file = await fileSystem.open(path, mode, options);
      if (SEGMENT.test(path) && file.identity !== undefined) {
        const hadLinks = file.identity().then(
          (identity) => (identity?.links ?? 0) > 0,
          () => false,
        );
        this.#files.add({ file, isWritable: mode !== 'read', hadLinks });
      }
      return file;
    };
    return this.guard({ ...fileSystem, open });
  }

  /** Delays the errors after a loss until {@link release}. A database whose commit has failed gives no snapshot. */
  holdFailures(fileSystem: FileSystem): FileSystem {
    const hold = async (error: unknown): Promise<never> => {
      if (this.#loss !== undefined) await this.#released.promise;
      throw error;
    };
    return {
      ...fileSystem,
      open: (path, mode, options) => fileSystem.open(path, mode, options).catch(hold),
      syncDirectory: (directory) => fileSystem.syncDirectory(directory).catch(hold),
      rename: (from, to) => fileSystem.rename(from, to).catch(hold),
    };
  }

  /** Must be called before the log and the database are closed. */
  release(): void {
    this.#released.resolve();
  }

  /** Runs an operation with which the member itself takes the names of these files or directories away. */
  removing(paths: readonly string[], operation: () => Promise<void>): Promise<void> {
    return this.#unlessLost(() => {
      for (const live of this.#files) {
        if (paths.some((path) => `${live.file.path}/`.startsWith(`${path}/`))) this.#files.delete(live);
      }
      return operation();
    });
  }

  /** A file system for reading that finds the open files under the paths they once had. */
  lend(fileSystem: FileSystem): FileSystem {
    const refuse = (): Promise<never> => Promise.reject(new Error('the file is open for reading only'));
    const open = async (path: string): Promise<File> => {
      const file = [...this.#files].findLast((live) => live.file.path === path)?.file;
      if (file === undefined) throw new Error(`${path} is not open`);
      return {
        path,
        size: () => file.size(),
        read: (buffer, position) => file.read(buffer, position),
        readNow: (buffer, position) => file.readNow(buffer, position),
        write: refuse,
        truncate: refuse,
        datasync: refuse,
        close: async () => {},
      };
    };
    return { ...fileSystem, open };
  }

  /** Never rejects. It makes one request at a time, so a disk that hangs occupies one thread. @returns whether there is a loss */
  async check(): Promise<boolean> {
    if (this.#onLoss === undefined) return false;
    const files = [...this.#files];
    const turn = this.#turn++ % Math.max(1, Math.ceil(files.length / MAX_OLDER_FILES));
    const due = new Set([
      ...files.filter(({ file }) => file.path.endsWith('.wal')),
      ...files.filter(({ file, isWritable }) => isWritable && file.path.endsWith('.kvs')).slice(-1),
      ...files.slice(turn * MAX_OLDER_FILES, (turn + 1) * MAX_OLDER_FILES),
    ]);
    for (const live of due) {
      // An error proves nothing. Reads and writes report a disk that fails.
      if (this.#loss === undefined) await this.#checkFile(live).catch(() => {});
    }
    return this.#loss !== undefined;
  }

  async #checkFile(live: LiveFile): Promise<void> {
    const { file, isWritable } = live;
    const open = await file.identity!();
    if (open === undefined) return void this.#files.delete(live);
    if (open.links > 0 && !isWritable) return;
    const loss = lossOf({ hadLinks: await live.hadLinks, isWritable, open, named: await this.#identify(file.path) });
    // The member may have closed or removed the file meanwhile.
    if (loss === undefined || (await file.identity!()) === undefined || !this.#files.has(live)) return;
    if (this.#loss !== undefined) return;
    this.#loss = `${file.path} was ${loss} while the member was using it`;
    this.#onLoss?.(this.#loss);
  }

  async #unlessLost<T>(operation: () => Promise<T>): Promise<T> {
    if (this.#loss !== undefined) throw new Error(this.#loss);
    try {
      return await operation();
    } catch (error) {
      // A busy member gets here before the next periodic check, and must not exit with the only copy of its data.
      if (isMissing(error)) await this.check();
      throw error;
    }
  }
}
