import type { DirectoryLock, File } from '@kontiki/std';

/** Files whose names begin with this are empty. */
export const REQUEST_PREFIX = 'request-';

export interface StoredFile {
  readonly name: string;
  readonly bytes: number;
}

export interface ListOptions {
  /** Only names that begin with it. */
  readonly prefix?: string;
  /** Only names that sort after it. */
  readonly after?: string;
}

export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/**
 * The port for the place of a backup: a flat set of files that never change. What fails now and may succeed later must
 * throw a BackupError `STORAGE`, what will always fail `REFUSED`.
 */
export interface Storage {
  /** As the user has named it. */
  readonly location: string;
  /** Pages in the order of names. Must have every file that existed from the call to the last page, and only whole ones. */
  list(options?: ListOptions): AsyncIterable<readonly StoredFile[]>;
  /**
   * The bytes of a file from an offset within it. The memory of chunks must not be used again.
   * @throws BackupError `MISSING`
   */
  read(name: string, start?: number): AsyncIterable<Uint8Array>;
  /**
   * Adds a file. It must appear whole or not at all, and be durable when this resolves. After a `STORAGE` error it may
   * exist. The caller does not use the memory of chunks again.
   * @throws BackupError `EXISTS`; what `chunks` throws, and there is no file then
   */
  create(name: string, chunks: Chunks): Promise<void>;
  /** Durably. No effect if there is no such file. */
  remove(name: string): Promise<void>;
  /**
   * Opens a file for reading where it is. Absent if files are not on this machine.
   * @throws BackupError `MISSING`
   */
  open?(name: string): Promise<File>;
  /**
   * Keeps other writers out, and removes what one that was killed has left. Absent if there are no locks.
   * @throws BackupError `IN_USE`
   */
  lock?(): Promise<DirectoryLock>;
}

export async function listAll(storage: Storage, options?: ListOptions): Promise<readonly StoredFile[]> {
  return (await Array.fromAsync(storage.list(options))).flat();
}

/** The beginning of a stream, up to `maxBytes`. */
export async function readUpTo(chunks: Chunks, maxBytes: number): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    parts.push(chunk);
    bytes += chunk.length;
    if (bytes >= maxBytes) break;
  }
  return Buffer.concat(parts, Math.min(bytes, maxBytes));
}
