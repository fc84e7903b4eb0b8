/**
 * The port for files, limited to the needs of a write-ahead log. Paths are absolute or relative to the working directory, with
 * `/` between parts.
 *
 * After a power cut, file contents are durable up to the last `datasync` of the file, and names (created, renamed, removed) up
 * to the last `syncDirectory` of their folder. All later changes may be lost, kept, or torn at any byte.
 */
export interface FileSystem {
  /** True if the files exist only in the memory of a test or a simulation. */
  readonly isInMemory?: boolean;
  /**
   * - `read`: an existing file, for reading.
   * - `write`: an existing file, for reading and writing.
   * - `create`: a new file, for reading and writing, accessible by its owner only (0600).
   * @throws an Error with a `code` like Node's: `ENOENT`, `EEXIST`, `EACCES`, `ENOSPC`, ...
   */
  open(path: string, mode: 'read' | 'write' | 'create', options?: OpenFileOptions): Promise<File>;
  /** Names in a folder, sorted. */
  list(directory: string): Promise<readonly string[]>;
  /** Creates the folder and its parents, accessible by their owner only (0700). No effect if it exists. */
  makeDirectory(directory: string): Promise<void>;
  /** Atomic. Replaces `to`. */
  rename(from: string, to: string): Promise<void>;
  remove(path: string): Promise<void>;
  exists(path: string): Promise<boolean>;
  /** Makes created, renamed and removed names of this folder durable. */
  syncDirectory(directory: string): Promise<void>;
  /** Bytes that this process can still write to the disk of this folder; infinite if no limit is known. Absent if none ever is. */
  availableBytes?(directory: string): Promise<number>;
  /** Absent if the file system keeps no times. */
  times?(path: string): Promise<FileTimes>;
  /**
   * Locks the folder for this process until `release` or the end of the process, however it ends. Files in the folder whose
   * names begin with `LOCK.` are reserved. They are removed by `release`, or after a crash by the next owner.
   * @throws {@link DirectoryLockedError} if another running process has locked it
   */
  lock(directory: string): Promise<DirectoryLock>;
}

/** In milliseconds. A copy can preserve only `modified`. */
export interface FileTimes {
  /** The last change of the contents. */
  readonly modified: number;
  /** The last change of the contents, the owner or the permissions. */
  readonly changed: number;
  /** 0, or the same as `changed`, where the file system does not keep it. */
  readonly created: number;
}

export interface OpenFileOptions {
  /** Nearly every write will be followed by a `datasync`. A file system may then give the file {@link File.hasDurableWrites}. */
  readonly prefersDurableWrites?: boolean;
}

export interface File {
  readonly path: string;
  /** The bytes of each write are durable when it has ended, as with `O_DSYNC`. That says nothing about other changes of the file. */
  readonly hasDurableWrites?: boolean;
  size(): Promise<number>;
  /**
   * What the system reports about the open file, whatever has happened to its path. `links` is the number of its names. Optional.
   * @returns undefined once the file is closed
   */
  identity?(): Promise<{ readonly device: bigint; readonly inode: bigint; readonly links: number } | undefined>;
  /** Fills `buffer` from `position`. @returns the number of bytes read, which is smaller only at the end of the file */
  read(buffer: Uint8Array, position: number): Promise<number>;
  /** Like `read`, but synchronous: it blocks the thread. For small reads only. */
  readNow(buffer: Uint8Array, position: number): number;
  /**
   * Reads many ranges into `buffer`, one after another, faster than `read` would. Bytes beyond the end of the file become
   * zeros. Optional.
   * @param buffer  should be shared memory
   * @param ranges  position and length of each
   * @returns false if the caller must use `read` instead, which also reports errors
   */
  readRanges?(buffer: Uint8Array, ranges: readonly number[]): Promise<boolean>;
  /**
   * Writes all chunks consecutively from `position`. If it fails, any part of them may have been written.
   * @returns undefined if the write is already complete
   */
  write(chunks: readonly Uint8Array[], position: number): Promise<void> | undefined;
  /** Shortens the file, or extends it with zeros. */
  truncate(length: number): Promise<void>;
  /**
   * Makes contents and size durable. After a failure their state on disk is unknown.
   * @param here whether the call may block the thread, because the event loop has no other work and the disk is fast. Default
   *   false
   */
  datasync(here?: boolean): Promise<void>;
  close(): Promise<void>;
}

export interface DirectoryLock {
  /**
   * Resolves if another process has taken over the lock because this one seemed to be dead. This process must then stop writing
   * immediately. Absent if that is impossible.
   */
  readonly lost?: Promise<DirectoryLockedError>;
  release(): Promise<void>;
}

export class DirectoryLockedError extends Error {
  override readonly name = 'DirectoryLockedError';
  constructor(
    readonly directory: string,
    readonly holder: string,
    /** Whether this process has locked the folder itself. False if that is unknown. */
    readonly isOwn: boolean = false,
    /** The lock that this process has; undefined if that is unknown. */
    readonly ownLock: DirectoryLock | undefined = undefined,
  ) {
    super(`${directory} is in use by ${holder}`);
  }
}

/** Whether the disk or the quota of the user is full. */
export function isNoSpace(error: unknown): boolean {
  const { code } = (error ?? {}) as { readonly code?: unknown };
  return code === 'ENOSPC' || code === 'EDQUOT';
}
