import { type DirectoryLock, DirectoryLockedError, type File, type FileSystem, type Random } from '@kontiki/std';
import { type MemoryFile, MemoryTree, systemError } from '@kontiki/std/testing';
import type { ProcessLifetime } from './process-lifetime.js';
import { duration, type Range } from './random.js';

/** The calls of a file system and of its files. */
export type DiskOperation =
  | 'open'
  | 'list'
  | 'makeDirectory'
  | 'rename'
  | 'remove'
  | 'exists'
  | 'syncDirectory'
  | 'lock'
  | 'size'
  | 'read'
  | 'write'
  | 'truncate'
  | 'datasync'
  | 'close';

/**
 * The disk of one machine. It guarantees what the FileSystem port guarantees and nothing else: a power cut loses, keeps or
 * tears changes that were not synced, at random.
 *
 * A call takes effect immediately; its promise resolves after the simulated duration. Calls of a process that has ended
 * never resolve.
 */
export class SimDisk {
  /** Duration of `datasync` and `syncDirectory`, milliseconds. */
  syncMs: Range = { min: 0.1, max: 0.5 };
  /** Additional duration of `read`, milliseconds. */
  readMs: Range = { min: 0, max: 0 };
  /** Duration of all other calls, milliseconds. */
  operationMs: Range = { min: 0, max: 0 };
  /** Maximum bytes of all files; a write that exceeds it writes what fits and throws ENOSPC. */
  capacityBytes: number = Number.POSITIVE_INFINITY;
  /**
   * Whether files that prefer durable writes get them, as on Linux. Such a write is a `write` and then a `datasync` of its
   * bytes alone: it lasts, hangs and fails as a sync does, and a power cut can tear it until it has ended.
   */
  grantsDurableWrites: boolean = false;
  /** Called before every call, which fails with its error if it throws. */
  before: (operation: DiskOperation, path: string) => void = () => {};

  readonly #random: Random;
  #tree: MemoryTree = new MemoryTree();
  /** The processes that hold directory locks. */
  readonly #locks: Map<string, ProcessLifetime> = new Map();
  /** The handles of files that are not closed, with their processes. */
  readonly #openFiles: Map<File, ProcessLifetime> = new Map();
  /** While the disk is frozen: what ends the calls that hang. */
  #hanging: (() => void)[] | undefined;
  #syncFailures = 0;
  #powerCuts = 0;
  #intercept: { remainingCalls: number; readonly action: () => void } | undefined;

  constructor(random: Random) {
    this.#random = random;
  }

  /** Makes the next `count` datasyncs fail with EIO. Later ones do not make the same changes durable either. */
  failSyncs(count: number): void {
    this.#syncFailures = count;
  }

  /** Runs `action` before the `nth` call from now, counted from 1. If it ends the process, that call has no effect. */
  interceptCall(nth: number, action: () => void): void {
    this.#intercept = { remainingCalls: nth, action };
  }

  clearIntercept(): void {
    this.#intercept = undefined;
  }

  /** Makes every sync hang until {@link thaw}. */
  freeze(): void {
    this.#hanging ??= [];
  }

  thaw(): void {
    const hanging = this.#hanging ?? [];
    this.#hanging = undefined;
    for (const proceed of hanging) proceed();
  }

  /** Paths of the files that a running process has open. */
  openPaths(): readonly string[] {
    return [...this.#openFiles].flatMap(([{ path }, life]) => (life.alive ? [path] : []));
  }

  /** Bytes of all files. */
  get usedBytes(): number {
    let used = 0;
    for (const [, file] of this.#tree.files()) used += file.size;
    return used;
  }

  /** Applies a power cut. The process that uses the disk must have ended: otherwise its syncs fail with EIO. */
  powerCut(): void {
    this.#powerCuts++;
    this.#tree = this.#tree.afterPowerCut(this.#random, 'any', true);
  }

  /** Replaces the disk by an empty one. */
  wipe(): void {
    this.#tree = new MemoryTree();
  }

  /** Flips one bit of a file permanently; bit 0 is the lowest of the first byte. */
  flipBit(path: string, bit: number): void {
    this.#tree
      .file(path, 'flipBit')
      .alter((bytes) => bytes.map((byte, at) => (at === bit >> 3 ? byte ^ (1 << (bit & 7)) : byte)));
  }

  /** The present contents of a file. */
  contents(path: string): Uint8Array {
    return this.#tree.file(path, 'contents').contents();
  }

  /** Paths of all files, sorted. */
  paths(): readonly string[] {
    return [...this.#tree.files()].map(([path]) => path);
  }

  /** The file system of a process. */
  mount(life: ProcessLifetime): FileSystem {
    return {
      isInMemory: true,
      open: (path, mode, options) =>
        this.#call(life, 'open', path, () => {
          const file = mode === 'create' ? this.#tree.create(path) : this.#tree.file(path, 'open');
          const isDurable = this.grantsDurableWrites && mode === 'write' && options?.prefersDurableWrites === true;
          return this.#handle(life, path, file, isDurable ? 'durable' : mode);
        }),
      list: (directory) => this.#call(life, 'list', directory, () => this.#tree.list(directory)),
      makeDirectory: (directory) =>
        this.#call(life, 'makeDirectory', directory, () => this.#tree.makeDirectories(directory)),
      rename: (from, to) => this.#call(life, 'rename', from, () => this.#tree.rename(from, to)),
      remove: (path) => this.#call(life, 'remove', path, () => this.#tree.remove(path)),
      exists: (path) => this.#call(life, 'exists', path, () => this.#tree.find(path) !== undefined),
      syncDirectory: (directory) => this.#sync(life, 'syncDirectory', directory, () => this.#tree.startSync(directory)),
      availableBytes: async () => this.#availableBytes(Number.POSITIVE_INFINITY),
      lock: (directory) => this.#call(life, 'lock', directory, () => this.#lock(life, directory)),
    };
  }

  #handle(life: ProcessLifetime, path: string, file: MemoryFile, mode: 'read' | 'write' | 'create' | 'durable'): File {
    let open = true;
    const powerCuts = this.#powerCuts;
    const checkOpen = (operation: DiskOperation, writes: boolean): void => {
      if (!open || (writes && mode === 'read')) throw systemError('EBADF', operation, path);
    };
    const startSync: MemoryFile['startSync'] = (range) => {
      if (powerCuts !== this.#powerCuts) throw systemError('EIO', 'datasync', path);
      if (this.#syncFailures === 0) return file.startSync(range);
      this.#syncFailures--;
      file.discardChanges(range);
      throw systemError('EIO', 'datasync', path);
    };
    const handle: File = {
      path,
      hasDurableWrites: mode === 'durable',
      size: () =>
        this.#call(life, 'size', path, () => {
          checkOpen('size', false);
          return file.size;
        }),
      read: (buffer, position) =>
        this.#call(life, 'read', path, () => {
          checkOpen('read', false);
          return file.read(buffer, position);
        }),
      readNow: (buffer, position) => {
        checkOpen('read', false);
        return file.read(buffer, position);
      },
      write: (chunks, position) => {
        const written = this.#call(life, 'write', path, () => {
          checkOpen('write', true);
          this.#write(path, file, chunks, position);
        });
        if (mode !== 'durable') return written;
        const range = { start: position, end: chunks.reduce((end, chunk) => end + chunk.length, position) };
        return written.then(() => this.#sync(life, 'datasync', path, () => startSync(range)));
      },
      truncate: (length) =>
        this.#call(life, 'truncate', path, () => {
          checkOpen('truncate', true);
          file.truncate(length);
        }),
      datasync: () =>
        this.#sync(life, 'datasync', path, () => {
          checkOpen('datasync', true);
          return startSync();
        }),
      close: () =>
        this.#call(life, 'close', path, () => {
          checkOpen('close', false);
          open = false;
          this.#openFiles.delete(handle);
        }),
    };
    this.#openFiles.set(handle, life);
    return handle;
  }

  /** @returns false if the process has ended, so that its call never resolves */
  #begin(life: ProcessLifetime, operation: DiskOperation, path: string): boolean {
    if (this.#intercept !== undefined && life.alive && --this.#intercept.remainingCalls === 0) {
      const { action } = this.#intercept;
      this.#intercept = undefined;
      action();
    }
    if (!life.alive) return false;
    this.before(operation, path);
    // The hook may have cut the power.
    return life.alive;
  }

  #call<T>(life: ProcessLifetime, operation: DiskOperation, path: string, act: () => T): Promise<T> {
    return new Promise((resolve, reject) => {
      let finish: () => void;
      try {
        if (!this.#begin(life, operation, path)) return;
        const value = act();
        finish = () => resolve(value);
      } catch (error) {
        finish = () => reject(error);
      }
      const readMs = operation === 'read' && this.readMs.max > 0 ? duration(this.#random, this.readMs) : 0;
      if (this.operationMs.max === 0 && readMs === 0) finish();
      else life.after(readMs + duration(this.#random, this.operationMs), finish);
    });
  }

  /** @param start decides which changes to make durable, and returns the function that does so after the simulated duration */
  #sync(life: ProcessLifetime, operation: DiskOperation, path: string, start: () => () => void): Promise<void> {
    return new Promise((resolve, reject) => {
      let finish: () => void;
      try {
        if (!this.#begin(life, operation, path)) return;
        const makeDurable = start();
        const powerCuts = this.#powerCuts;
        finish = () => {
          if (powerCuts !== this.#powerCuts) return reject(systemError('EIO', operation, path));
          makeDurable();
          resolve();
        };
      } catch (error) {
        finish = () => reject(error);
      }
      const proceed = (): void => void life.after(duration(this.#random, this.syncMs), finish);
      if (this.#hanging === undefined) proceed();
      else this.#hanging.push(proceed);
    });
  }

  #write(path: string, file: MemoryFile, chunks: readonly Uint8Array[], position: number): void {
    const length = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
    const growth = Math.max(0, position + length - file.size);
    const fits = length - Math.max(0, growth - this.#availableBytes(growth));
    let written = 0;
    for (const chunk of chunks) {
      const bytes = chunk.subarray(0, fits - written);
      if (bytes.length > 0) file.write(bytes, position + written);
      written += bytes.length;
    }
    if (fits < length) throw systemError('ENOSPC', 'write', path);
  }

  #availableBytes(wanted: number): number {
    if (this.capacityBytes === Number.POSITIVE_INFINITY) return wanted;
    return Math.max(0, Math.min(wanted, this.capacityBytes - this.usedBytes));
  }

  #lock(life: ProcessLifetime, directory: string): DirectoryLock {
    this.#tree.list(directory);
    if (this.#locks.get(directory)?.alive === true) throw new DirectoryLockedError(directory, 'another process');
    this.#locks.set(directory, life);
    return {
      release: () => {
        if (this.#locks.get(directory) === life) this.#locks.delete(directory);
        return Promise.resolve();
      },
    };
  }
}
