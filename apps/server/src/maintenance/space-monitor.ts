import type { Trouble } from '../observability/trouble.js';

/** A member is low on space before its disk is full, so that deletes and compactions still find room in the log. */
const DISK_RESERVE_BYTES = 64 * 1024 ** 2;
/** It takes clearly more space to end that, or it would come and go. */
export const DISK_RESUME_BYTES: number = 2 * DISK_RESERVE_BYTES;

export interface SpaceMonitorPorts {
  /** Free space of the disk; infinite if it is unknown. */
  availableBytes(): Promise<number>;
  /** Whether a write has found no space and waits for some, which a quota of the user can cause on an empty disk. */
  isWaiting(): boolean;
  /** Whether the database has reached a quota for which this member raises no alarm. */
  isOverOwnQuota(): boolean;
  readonly trouble: Pick<Trouble, 'begin' | 'end'>;
}

/** Measures the free space of this member, and makes a lack of it the trouble `low_space`. */
export class SpaceMonitor {
  readonly #ports: SpaceMonitorPorts;
  #availableBytes: number | undefined;
  #isDiskLow: boolean;
  #isMeasuring = false;

  /** @param wasDiskLow  whether the member may have been low on space when it stopped */
  constructor(ports: SpaceMonitorPorts, wasDiskLow = false) {
    this.#ports = ports;
    this.#isDiskLow = wasDiskLow;
  }

  /** As of the last measurement; `undefined` before the first. */
  get availableBytes(): number | undefined {
    return this.#availableBytes;
  }

  get isDiskLow(): boolean {
    return this.#isDiskLow;
  }

  /** To be called every second, and when a write has found no space. */
  async check(): Promise<void> {
    // A disk that hangs must not collect a request for every second.
    if (this.#isMeasuring) return;
    const { availableBytes, isWaiting, isOverOwnQuota, trouble } = this.#ports;
    this.#isMeasuring = true;
    // If the system does not tell, the last value stands, and writes still notice a full disk.
    const bytes = await availableBytes().catch(() => this.#availableBytes ?? Number.POSITIVE_INFINITY);
    this.#isMeasuring = false;
    this.#availableBytes = bytes;
    this.#isDiskLow = isWaiting() || bytes < (this.#isDiskLow ? DISK_RESUME_BYTES : DISK_RESERVE_BYTES);
    if (isWaiting()) trouble.begin('low_space', 'the disk is full');
    else if (this.#isDiskLow) {
      trouble.begin('low_space', `the disk is nearly full: ${bytes} bytes are free, ${DISK_RESUME_BYTES} are needed`);
    } else if (isOverOwnQuota()) trouble.begin('low_space', 'the database has reached --quota-backend-bytes');
    else trouble.end('low_space');
  }
}
