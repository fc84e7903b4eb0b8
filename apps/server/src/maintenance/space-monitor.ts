import type { FileSystem } from '@kontiki/std';
import type { Quota } from '../apply/quota.js';
import type { Trouble } from '../observability/trouble.js';

/** A member is low on space before its disk is full, so that deletes and compactions still find room in the log. */
const DISK_RESERVE_BYTES = 64 * 1024 ** 2;
/** It takes clearly more space to end that, or it would come and go. */
export const DISK_RESUME_BYTES: number = 2 * DISK_RESERVE_BYTES;

export interface SpaceMonitorPorts {
  readonly fileSystem: FileSystem;
  /** Those of the database and of the log, which may have a disk of its own. */
  readonly directories: readonly string[];
  /** Its disk is full if a write waits for space, which a quota of the user can cause on an empty disk. */
  readonly quota: Quota;
  readonly trouble: Trouble;
  /** Whether the database has reached a quota for which this member raises no alarm. */
  isOverOwnQuota(): boolean;
}

/** Measures the free space of this member, and makes a lack of it the trouble `low_space`. */
export class SpaceMonitor {
  /** As of the last measurement; `undefined` before the first. */
  availableBytes: number | undefined;
  readonly #ports: SpaceMonitorPorts;
  #isMeasuring = false;

  /** @param isDiskLow  at first, whether the member may have been low on space when it stopped */
  constructor(
    ports: SpaceMonitorPorts,
    public isDiskLow: boolean,
  ) {
    this.#ports = ports;
  }

  /** To be called every second, and when a write has found no space. */
  async check(): Promise<void> {
    // A disk that hangs must not collect a request for every second.
    if (this.#isMeasuring) return;
    const { fileSystem, directories, quota, isOverOwnQuota, trouble } = this.#ports;
    this.#isMeasuring = true;
    let bytes = Number.POSITIVE_INFINITY;
    for (const directory of directories) {
      // If the system does not tell, the last value stands, and writes still notice a full disk. A missing directory
      // may only have been renamed: `LiveFiles` finds out.
      bytes = Math.min(bytes, (await fileSystem.availableBytes?.(directory).catch(() => this.availableBytes)) ?? bytes);
    }
    this.#isMeasuring = false;
    this.availableBytes = bytes;
    this.isDiskLow = quota.isDiskFull() || bytes < (this.isDiskLow ? DISK_RESUME_BYTES : DISK_RESERVE_BYTES);
    if (quota.isDiskFull()) trouble.begin('low_space', 'the disk is full');
    else if (this.isDiskLow) {
      trouble.begin('low_space', `the disk is nearly full: ${bytes} bytes are free, ${DISK_RESUME_BYTES} are needed`);
    } else if (isOverOwnQuota()) trouble.begin('low_space', 'the database has reached --quota-backend-bytes');
    else trouble.end('low_space');
  }
}
