import type { Clock, File, FileSystem, Logger, Timer } from '@kontiki/std';
import type { Trouble } from '../observability/trouble.js';

export interface DiskWatchdogOptions {
  /** The directory of the raft log, for which every write of a client waits. */
  readonly logDirectory: string;
  readonly electionMs: number;
}

interface Operation {
  readonly name: string;
  readonly path: string;
  /** Ticks at which it was pending. */
  ticks: number;
}

const TICK_MS = 100;
/** A shorter wait is no stall, however short the election timeout is. */
const MIN_STALL_MS = 1000;
/** Other files than the log are written in larger pieces, and no request waits for them. */
const OTHER_FILES_FACTOR = 5;
/** The trouble ends so many limits after the last stall: a disk that recovers for moments gets no leader back. */
const RECOVERY_FACTOR = 3;
const START_CHECK_MS = 5000;

/**
 * Makes an operation on a file that does not end the trouble `disk_stall`. It counts ticks instead of time, so a process
 * that was suspended or had no CPU does not blame its disk.
 */
export class DiskWatchdog {
  readonly #logDirectory: string;
  readonly #limitTicks: number;
  /** Oldest first. */
  readonly #pending = new Set<Operation>();

  constructor({ logDirectory, electionMs }: DiskWatchdogOptions) {
    this.#logDirectory = logDirectory;
    this.#limitTicks = Math.ceil(Math.max(MIN_STALL_MS, electionMs) / TICK_MS);
  }

  /** @returns the same file system, whose operations are watched */
  watch(fileSystem: FileSystem): FileSystem {
    return {
      makeDirectory: (directory) => this.#track('mkdir', directory, fileSystem.makeDirectory(directory)),
      exists: (path) => this.#track('access', path, fileSystem.exists(path)),
      lock: (directory) => this.#track('lock', directory, fileSystem.lock(directory)),
      open: async (path, mode, options) =>
        this.#watchFile(await this.#track('open', path, fileSystem.open(path, mode, options))),
      list: (directory) => this.#track('readdir', directory, fileSystem.list(directory)),
      rename: (from, to) => this.#track('rename', to, fileSystem.rename(from, to)),
      remove: (path) => this.#track('unlink', path, fileSystem.remove(path)),
      syncDirectory: (directory) => this.#track('fsync', directory, fileSystem.syncDirectory(directory)),
      ...(fileSystem.times && { times: (path) => this.#track('stat', path, fileSystem.times!(path)) }),
      ...(fileSystem.availableBytes && {
        availableBytes: (directory) => this.#track('statfs', directory, fileSystem.availableBytes!(directory)),
      }),
    };
  }

  /** Whether an operation on another file than the log hangs at this moment, and none on the log. */
  get isOnlyDatabaseHanging(): boolean {
    const hanging = [...this.#pending].filter(({ path, ticks }) => ticks > this.#limitTicksOf(path));
    return hanging.length > 0 && !hanging.some(({ path }) => path.startsWith(this.#logDirectory));
  }

  /** Logs the operation that delays the member's start, until the timer is cancelled. It begins no trouble. */
  logStartDelays(clock: Clock, logger: Logger): Timer {
    let previous: Operation | undefined;
    let waitedMs = 0;
    return clock.every(START_CHECK_MS, () => {
      const [oldest] = this.#pending;
      waitedMs = oldest === previous ? waitedMs + START_CHECK_MS : 0;
      previous = oldest;
      if (oldest === undefined || waitedMs === 0) return;
      logger.warn('the start is waiting for the disk; check the volume and the kernel log', {
        operation: oldest.name,
        path: oldest.path,
        'waited-at-least': `${waitedMs / 1000}s`,
      });
    });
  }

  /** Reports stalls until the timer is cancelled. */
  start(clock: Clock, trouble: Pick<Trouble, 'begin' | 'end'>): Timer {
    let ticksUntilRecovery = 0;
    return clock.every(TICK_MS, () => {
      for (const operation of this.#pending) {
        const { name, path } = operation;
        const limitTicks = this.#limitTicksOf(path);
        if (++operation.ticks <= limitTicks) continue;
        ticksUntilRecovery = RECOVERY_FACTOR * this.#limitTicks;
        trouble.begin('disk_stall', `${name} of ${path} has taken more than ${limitTicks * TICK_MS} ms`);
      }
      if (ticksUntilRecovery > 0 && --ticksUntilRecovery === 0) trouble.end('disk_stall');
    });
  }

  #limitTicksOf(path: string): number {
    return this.#limitTicks * (path.startsWith(this.#logDirectory) ? 1 : OTHER_FILES_FACTOR);
  }

  #watchFile(file: File): File {
    const { path } = file;
    return {
      path,
      hasDurableWrites: file.hasDurableWrites === true,
      size: () => this.#track('fstat', path, file.size()),
      read: (buffer, position) => this.#track('read', path, file.read(buffer, position)),
      readNow: (buffer, position) => file.readNow(buffer, position),
      ...(file.readRanges && {
        readRanges: (buffer, ranges) => this.#track('read', path, file.readRanges!(buffer, ranges)),
      }),
      write: (chunks, position) => {
        const writing = file.write(chunks, position);
        return writing && this.#track('write', path, writing);
      },
      truncate: (length) => this.#track('ftruncate', path, file.truncate(length)),
      datasync: () => this.#track('fdatasync', path, file.datasync()),
      close: () => this.#track('close', path, file.close()),
    };
  }

  #track<T>(name: string, path: string, result: Promise<T>): Promise<T> {
    const operation: Operation = { name, path, ticks: 0 };
    const end = (): void => void this.#pending.delete(operation);
    this.#pending.add(operation);
    result.then(end, end);
    return result;
  }
}
