import {
  AMOUNT,
  type Clock,
  checkOptionNames,
  type FileSystem,
  type Histogram,
  type Logger,
  type OptionNames,
} from '@kontiki/std';
import type { MvccError } from '../errors.js';
import type { CanReplay } from './recovery/earlier-state.js';

export interface FileBackendOptions {
  readonly fileSystem: FileSystem;
  /**
   * For the writes of commits, whose failure makes the backend unusable; one that waits for space on a full disk, for example. Default
   * `fileSystem`. Reclaiming space and the cached index, which can fail, always use `fileSystem`.
   */
  readonly commitFileSystem?: FileSystem;
  /** Must not be used for anything else. Created if it does not exist. */
  readonly directory: string;
  readonly clock: Clock;
  /** Time from the first uncommitted change to a commit. Default 100. */
  readonly commitIntervalMs?: number;
  /** Number and size of uncommitted changes that cause a commit at once. Default 10,000 and 1 MiB. */
  readonly commitChanges?: number;
  readonly commitBytes?: number;
  /** Memory for versions that were written or read lately. Default 64 MiB. */
  readonly cacheBytes?: number;
  /** Size at which a new file is started. Default 64 MiB. */
  readonly segmentBytes?: number;
  /**
   * For a program with a log of its changes. If the files are from different moments, as in a copy that was made or put back file by file, the
   * backend opens with an earlier commit that this accepts, and removes what is later. Default: such files are `CORRUPT`.
   */
  readonly canReplay?: CanReplay;
  readonly logger?: Logger;
  /** Duration of a commit until it is in the file, and of the write alone. */
  readonly commitSeconds?: Histogram;
  readonly commitWriteSeconds?: Histogram;
  /** Gauge of the open scans of the history. */
  readonly openScans?: { add(amount: number): void };
  /** Called once when a commit has failed. All later calls throw `POISONED`. Without it, so does the next `close`. */
  readonly onError?: (error: unknown) => void;
  /**
   * Called whenever a read finds a file damaged, also one in the background. The read fails with the same error, of
   * code `CORRUPT`; the rest of the backend stays usable.
   */
  readonly onCorrupt?: (error: MvccError) => void;
}

const OPTION_NAMES: OptionNames<FileBackendOptions> = {
  fileSystem: true,
  commitFileSystem: true,
  directory: true,
  clock: true,
  commitIntervalMs: AMOUNT,
  commitChanges: AMOUNT,
  commitBytes: AMOUNT,
  cacheBytes: AMOUNT,
  segmentBytes: AMOUNT,
  canReplay: true,
  logger: true,
  commitSeconds: true,
  commitWriteSeconds: true,
  openScans: true,
  onError: true,
  onCorrupt: true,
};

/** Refuses unknown options, and limits that are never reached, such as NaN or a text. */
export function checkBackendOptions(options: Partial<FileBackendOptions>): void {
  checkOptionNames('a file backend', options, OPTION_NAMES);
}
