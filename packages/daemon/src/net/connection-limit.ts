import { readProcessStats } from '../metrics/process-stats.js';
import type { IdleConnections } from './idle-connections.js';

/** File descriptors kept for files, logs and the database; the same number as in etcd. */
const RESERVED_FDS = 150;
const FDS_IF_UNKNOWN = 20_000;

/** Limits the number of open connections, counted over all listeners that share it. */
export class ConnectionLimit {
  readonly max: number;
  readonly #idle: IdleConnections | undefined;
  #open = 0;

  /** @param idle  connections that may be closed to make room for a new one */
  constructor(max: number, idle?: IdleConnections) {
    this.#idle = idle;
    this.max = max;
  }

  /** The process' limit of file descriptors, less 150 for everything that is not a connection. */
  static ofProcess(idle?: IdleConnections): ConnectionLimit {
    return new ConnectionLimit(Math.max((readProcessStats().maxFds ?? FDS_IF_UNKNOWN) - RESERVED_FDS, 1), idle);
  }

  /** Counts one more connection. @returns false if there are `max` already, and none can be closed */
  acquire(): boolean {
    if (this.#open >= this.max && this.#idle?.closeOldest(1) !== 1) return false;
    this.#open++;
    return true;
  }

  /** Must be called once for every `acquire` that returned true. */
  release(): void {
    this.#open--;
  }
}
