import type { Logger } from '@kontiki/std';
import type { Majority } from './cluster-trouble.js';
import { DISK_RESUME_BYTES, type SpaceMonitor } from './space-monitor.js';

export interface SpaceGuardPorts {
  /** `undefined` if there is no quota. */
  readonly quotaBytes: number | undefined;
  /** The size of the database. */
  sizeBytes(): number;
  /** The part of it that a defragmentation would leave. */
  sizeInUseBytes(): number;
  readonly disk: Pick<SpaceMonitor, 'availableBytes' | 'isDiskLow'>;
  isVoter(): boolean;
  /** Asks the voters whether a majority of them has space. */
  majority(): Promise<Majority>;
  /** Whether the alarm NOSPACE of this member is active. */
  hasAlarm(): boolean;
  /** Raises or ends that alarm. */
  setAlarm(isActive: boolean): Promise<unknown>;
  defragment(): Promise<void>;
  readonly logger: Logger;
}

const RESUME_SHARE = 0.9;
/** A defragmentation must free at least the difference to {@link RESUME_SHARE}. */
const DEFRAGMENT_SHARE = 0.8;

/** Whether a database is far enough below its quota that an alarm would not come again at once. */
export function isClearlyBelowQuota(sizeBytes: number, quotaBytes: number | undefined): boolean {
  return quotaBytes === undefined || sizeBytes <= RESUME_SHARE * quotaBytes;
}

/**
 * Gives the space of deleted data back before the quota is reached, and ends the alarm NOSPACE of this member when
 * there is space again, which in etcd takes two commands. Raises it before the disk is full, but only if the voters
 * with space are no majority: otherwise they go on without this member.
 */
export class SpaceGuard {
  readonly #ports: SpaceGuardPorts;
  #isChecking = false;

  constructor(ports: SpaceGuardPorts) {
    this.#ports = ports;
  }

  /** To be called after each measurement of the disk. */
  async check(): Promise<void> {
    if (this.#isChecking || this.#ports.disk.availableBytes === undefined) return;
    this.#isChecking = true;
    try {
      // Also without an alarm, or the next write at this member would raise one.
      const isBelowQuota = await this.#keepBelowQuota();
      await (this.#ports.hasAlarm() ? this.#endAlarmIfDue(isBelowQuota) : this.#raiseAlarmIfDue());
    } catch (error) {
      // Without a leader the alarm cannot change. The next check tries again.
      this.#ports.logger.debug('failed to check the free space', { error: String(error) });
    } finally {
      this.#isChecking = false;
    }
  }

  async #raiseAlarmIfDue(): Promise<void> {
    const { disk, isVoter, majority, setAlarm, logger } = this.#ports;
    if (!disk.isDiskLow || !isVoter() || (await majority()) !== 'troubled') return;
    logger.warn('no majority of the voters has space on its disk: writes are rejected until one has', {
      'available-bytes': disk.availableBytes,
    });
    await setAlarm(true);
  }

  async #endAlarmIfDue(isBelowQuota: boolean): Promise<void> {
    const { disk, isVoter, majority, setAlarm, sizeBytes, logger } = this.#ports;
    // A learner has an alarm only from an earlier release.
    if (isVoter() && (!isBelowQuota || (disk.isDiskLow && (await majority()) !== 'healthy'))) return;
    await setAlarm(false);
    logger.info('there is space again: the alarm NOSPACE has ended', { 'db-size-bytes': sizeBytes() });
  }

  /** Defragments if that is what it takes. @returns whether the database is clearly below its quota */
  async #keepBelowQuota(): Promise<boolean> {
    const { quotaBytes = Number.POSITIVE_INFINITY, sizeBytes, sizeInUseBytes, disk, defragment } = this.#ports;
    if (isClearlyBelowQuota(sizeBytes(), quotaBytes)) return true;
    if (sizeInUseBytes() > DEFRAGMENT_SHARE * quotaBytes) return false;
    if ((disk.availableBytes ?? 0) < DISK_RESUME_BYTES + sizeInUseBytes()) return false;
    await defragment();
    return isClearlyBelowQuota(sizeBytes(), quotaBytes);
  }
}
