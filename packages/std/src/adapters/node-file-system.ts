import { constants, fdatasync, fdatasyncSync, fsync, read, readSync, writev, writevSync } from 'node:fs';
import * as fs from 'node:fs/promises';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { Deferred } from '../concurrency/deferred.js';
import type { File, FileSystem } from '../ports/file-system.js';
import { lockDirectory } from './node-directory-lock.js';
import { availableBytes } from './node-free-space.js';
import { readInThread } from './reader-thread.js';

/**
 * Creates a directory with its parents, for its owner only. Node's own `recursive` never ends where the system refuses a new
 * directory as if its parent was missing, as below /proc.
 */
async function makeDirectory(directory: string): Promise<void> {
  const make = (): Promise<void> =>
    fs.mkdir(directory, { mode: 0o700 }).catch(async (error: unknown) => {
      const found = await fs.stat(directory).catch(() => undefined);
      if (found?.isDirectory() !== true) throw error;
    });
  await make().catch(async (error: NodeJS.ErrnoException) => {
    const parent = dirname(directory);
    if (error.code !== 'ENOENT' || parent === directory) throw error;
    // Also if the parent exists now: another caller may just have created it.
    await makeDirectory(parent);
    await make();
  });
}

/** Makes new, renamed and removed names of a directory durable. Windows can only sync files; NTFS logs the changes of names itself. */
export async function syncDirectory(directory: string, platform: NodeJS.Platform = process.platform): Promise<void> {
  if (platform === 'win32') return;
  const handle = await fs.open(directory, 'r');
  try {
    // Not `sync` of the handle: under Yarn's Plug'n'Play, handles do not implement it.
    await promisify(fsync)(handle.fd);
  } catch (error) {
    // Read-only images (squashfs, EROFS) have no fsync, and no changes. A disk that became read-only after a failure
    // reports EROFS or EIO instead.
    if ((error as NodeJS.ErrnoException).code !== 'EINVAL' || !(await isMountedReadOnly(directory))) throw error;
  } finally {
    await handle.close();
  }
}

function isMountedReadOnly(directory: string): Promise<boolean> {
  return fs.access(directory, constants.W_OK).then(
    () => false,
    (error: NodeJS.ErrnoException) => error.code === 'EROFS',
  );
}

function openHandle(path: string, mode: 'read' | 'write' | 'create'): Promise<fs.FileHandle> {
  return fs.open(path, { read: 'r', write: 'r+', create: 'wx+' }[mode], 0o600);
}

/** The file system of Node. Writes of up to 256 KiB are made in the calling thread. */
export const nodeFileSystem: FileSystem = {
  open: async (path, mode) => closedWhenDropped(path, await openHandle(path, mode)),
  async list(directory) {
    return (await fs.readdir(directory)).sort();
  },
  makeDirectory,
  rename: (from, to) => fs.rename(from, to),
  remove: (path) => fs.rm(path),
  async exists(path) {
    try {
      await fs.access(path);
      return true;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // ENOTDIR: a parent is a file.
      if (code === 'ENOENT' || code === 'ENOTDIR') return false;
      throw error;
    }
  },
  syncDirectory: (directory) => syncDirectory(directory),
  availableBytes,
  async times(path) {
    const { mtimeMs, ctimeMs, birthtimeMs } = await fs.stat(path);
    return { modified: mtimeMs, changed: ctimeMs, created: birthtimeMs };
  },
  lock: lockDirectory,
};

/**
 * Like {@link nodeFileSystem}, but no write is made in the calling thread: even one into the page cache waits for a disk
 * that hangs or is frozen. Each small write takes a switch of threads longer. Durable writes save that switch again.
 */
export const nonBlockingFileSystem: FileSystem = {
  ...nodeFileSystem,
  async open(path, mode, options) {
    // Elsewhere, as on macOS, O_DSYNC promises less than Node's fdatasync.
    const hasDurableWrites = options?.prefersDurableWrites === true && mode === 'write' && process.platform === 'linux';
    const handle = await (hasDurableWrites
      ? fs.open(path, constants.O_RDWR | constants.O_DSYNC)
      : openHandle(path, mode));
    return closedWhenDropped(path, handle, { maxSyncBytes: 0, hasDurableWrites });
  },
};

/**
 * Writes up to this size are synchronous: copying them into the page cache takes less time than starting work in another
 * thread.
 */
const MAX_SYNC_WRITE_BYTES = 256 * 1024;

type WriteSync = typeof writevSync;
type WriteAsync = (
  fd: number,
  chunks: readonly Uint8Array[],
  position: number,
  done: (error: Error | null, written: number) => void,
) => void;

type ReadAsync = (
  fd: number,
  buffer: Uint8Array,
  offset: number,
  length: number,
  position: number,
  done: (error: Error | null, bytesRead: number) => void,
) => void;

/** Node ends the process if it collects a handle that is open. Nobody is left to get an error of the close. */
const unclosed = new FinalizationRegistry<fs.FileHandle>((handle) => void handle.close().catch(() => {}));

function closedWhenDropped(
  path: string,
  handle: fs.FileHandle,
  options?: ConstructorParameters<typeof NodeFile>[2],
): File {
  const file = new NodeFile(path, handle, options);
  unclosed.register(file, handle, file);
  return file;
}

/** One open file. Exported for tests with partial reads and writes. */
export class NodeFile implements File {
  readonly hasDurableWrites: boolean;
  readonly #handle: fs.FileHandle;
  readonly #readAsync: ReadAsync;
  readonly #writeSync: WriteSync;
  readonly #writeAsync: WriteAsync;
  readonly #maxSyncBytes: number;
  /** Calls in other threads that the handle does not know of. Its descriptor must not be closed, and used again, before they end. */
  #calls = 0;
  #idle: Deferred<void> | undefined;

  constructor(
    readonly path: string,
    handle: fs.FileHandle,
    {
      readAsync = read,
      writeSync = writevSync,
      writeAsync = writev,
      maxSyncBytes = MAX_SYNC_WRITE_BYTES,
      hasDurableWrites = false,
    }: {
      readAsync?: ReadAsync;
      writeSync?: WriteSync;
      writeAsync?: WriteAsync;
      maxSyncBytes?: number;
      hasDurableWrites?: boolean;
    } = {},
  ) {
    this.hasDurableWrites = hasDurableWrites;
    this.#handle = handle;
    this.#readAsync = readAsync;
    this.#writeSync = writeSync;
    this.#writeAsync = writeAsync;
    this.#maxSyncBytes = maxSyncBytes;
  }

  async size(): Promise<number> {
    return (await this.#handle.stat()).size;
  }

  async identity(): ReturnType<NonNullable<File['identity']>> {
    if (this.#handle.fd < 0) return undefined;
    const { dev, ino, nlink } = await this.#handle.stat({ bigint: true });
    return { device: dev, inode: ino, links: Number(nlink) };
  }

  /** Uses the callback API: the handle's method makes gets of uncached keys a quarter slower. */
  read(buffer: Uint8Array, position: number): Promise<number> {
    return new Promise((resolve, reject) => {
      const { fd } = this.#handle;
      if (fd < 0) throw Object.assign(new Error('file closed'), { code: 'EBADF', syscall: 'read' });
      const readFrom = (filled: number): void =>
        this.#readAsync(fd, buffer, filled, buffer.length - filled, position + filled, (error, bytesRead) => {
          if (error !== null) reject(error);
          else if (bytesRead === 0 || filled + bytesRead === buffer.length) resolve(filled + bytesRead);
          else return readFrom(filled + bytesRead);
          this.#callEnded();
        });
      readFrom(0);
      this.#calls++;
    });
  }

  async readRanges(buffer: Uint8Array, ranges: readonly number[]): Promise<boolean> {
    if (!(buffer.buffer instanceof SharedArrayBuffer)) return false;
    this.#calls++;
    return readInThread({ fd: this.#handle.fd, buffer, ranges }).finally(() => this.#callEnded());
  }

  readNow(buffer: Uint8Array, position: number): number {
    let filled = 0;
    while (filled < buffer.length) {
      const bytesRead = readSync(this.#handle.fd, buffer, filled, buffer.length - filled, position + filled);
      if (bytesRead === 0) break;
      filled += bytesRead;
    }
    return filled;
  }

  write(chunks: readonly Uint8Array[], position: number): Promise<void> | undefined {
    let at = position;
    let rest = chunks.filter((chunk) => chunk.length > 0);
    let left = lengthOf(rest);
    while (left > 0) {
      if (left > this.#maxSyncBytes) return this.#writeInThread(rest, at, left);
      const written = this.#writeSync(this.#handle.fd, rest, at);
      at += written;
      left -= written;
      if (left > 0) rest = skipBytes(rest, written);
    }
    return undefined;
  }

  /** Uses the callback API, like {@link datasync}: the overhead of the handle's methods is significant on a fast disk. */
  #writeInThread(chunks: readonly Uint8Array[], position: number, bytes: number): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#writeAsync(this.#handle.fd, chunks, position, (error, written) => {
        if (error !== null) reject(error);
        else if (written === bytes) resolve();
        else resolve(this.#writeInThread(skipBytes(chunks, written), position + written, bytes - written));
        this.#callEnded();
      });
      this.#calls++;
    });
  }

  truncate(length: number): Promise<void> {
    return this.#handle.truncate(length);
  }

  datasync(here = false): Promise<void> {
    if (here) return this.#datasyncBlocking();
    return new Promise((resolve, reject) => {
      fdatasync(this.#handle.fd, (error) => {
        if (error === null) resolve();
        else reject(error);
        this.#callEnded();
      });
      this.#calls++;
    });
  }

  async #datasyncBlocking(): Promise<void> {
    fdatasyncSync(this.#handle.fd);
  }

  async close(): Promise<void> {
    while (this.#calls > 0) await (this.#idle ??= new Deferred()).promise;
    unclosed.unregister(this);
    await this.#handle.close();
  }

  #callEnded(): void {
    if (--this.#calls > 0) return;
    this.#idle?.resolve();
    this.#idle = undefined;
  }
}

function lengthOf(chunks: readonly Uint8Array[]): number {
  return chunks.reduce((sum, { length }) => sum + length, 0);
}

/** The chunks after their first `bytes` bytes. */
function skipBytes(chunks: readonly Uint8Array[], bytes: number): Uint8Array[] {
  let left = bytes;
  let whole = 0;
  while (whole < chunks.length && left >= chunks[whole]!.length) left -= chunks[whole++]!.length;
  const rest = chunks.slice(whole);
  if (left > 0) rest[0] = rest[0]!.subarray(left);
  return rest;
}
