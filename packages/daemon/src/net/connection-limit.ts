import { readProcessStats } from '../metrics/process-stats.js';

/** File descriptors kept for files, logs and the database; the same number as in etcd. */
const RESERVED_FDS = 150;
const FDS_IF_UNKNOWN = 20_000;

/** Limits the number of open connections, counted over all listeners that share it. */
export class ConnectionLimit {
  readonly max: number;
  #open = 0;

  constructor(max: number) {
    this.max = max;
  }

  /** The process' limit of file descriptors, less 150 for everything that is not a connection. */
  static ofProcess(): ConnectionLimit {
    return new ConnectionLimit(Math.max((readProcessStats().maxFds ?? FDS_IF_UNKNOWN) - RESERVED_FDS, 1));
  }

  /** Counts one more connection. @returns false if there are `max` already */
  acquire(): boolean {
    if (this.#open >= this.max) return false;
    this.#open++;
    return true;
  }

  /** Must be called once for every `acquire` that returned true. */
  release(): void {
    this.#open--;
  }
}
