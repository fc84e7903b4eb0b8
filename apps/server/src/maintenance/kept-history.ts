import type { MvccStore } from '@kontiki/mvcc';
import { type Clock, type Logger, messageOf, noopLogger, type Timer } from '@kontiki/std';
import { estimatedBytes, fullestOf, type Stored } from '../memory/states.js';
import { AutoCompaction, type AutoCompactionPolicy, isCompacted } from './auto-compaction.js';

/** History beyond the retention may take at most this share of the quota, and of the memory budget. */
const MAX_SHARE = 0.1;
/** From this share of a limit on, only the retention is kept. Emergency compaction and refusals begin well above it. */
const NEAR_LIMIT_SHARE = 0.7;
/** Each step drops this share of the revisions, oldest first. */
const STEP_SHARE = 1 / 4;
const CHECK_MS = 1000;

export interface KeptHistoryPorts {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly store: Pick<MvccStore, 'revision' | 'compactedRevision' | 'compacted' | 'scan'>;
  readonly database: { sizeBytes(): number };
  readonly quota: { readonly limitBytes: number | undefined };
  readonly memory?: { readonly stored: Stored; readonly isLow: boolean } | undefined;
  readonly trouble: { has(kind: 'low_space'): boolean };
  readonly consensus: {
    readonly isLearner: boolean;
    compact(request: { revision: number; physical: boolean }): Promise<unknown>;
  };
}

/**
 * Implements `--auto-compaction-min-bytes`: history beyond the retention stays for as long as it is small.
 *
 * The leader calls {@link trim} when a compaction is due. In between, every voter watches its own limits, and drops that
 * history as soon as it nears one, so that it never takes the room of a write.
 */
export class KeptHistory {
  readonly #minBytes: number;
  readonly #ports: KeptHistoryPorts;
  /** Follows the leader's schedule without compacting, so that followers and new leaders know the retention too. */
  readonly #schedule: AutoCompaction;
  readonly #timer: Timer;
  /** The revision to which the store would be compacted without the flag; 0 until this process knows one. */
  #dueRevision = 0;
  /** For how many compactions in a row the retention alone was too large. */
  #busyRounds = 0;
  #trimming: Promise<void> | undefined;
  #isReleasing = false;
  /** A release is tried again at each check, but its failure is logged once. */
  #failedRevision = 0;

  constructor(minBytes: number, policy: AutoCompactionPolicy, ports: KeptHistoryPorts) {
    this.#minBytes = minBytes;
    this.#ports = ports;
    this.#schedule = new AutoCompaction(policy, {
      clock: ports.clock,
      logger: noopLogger,
      revision: () => ports.store.revision,
      // In revision mode, this makes the first result come within seconds of a start.
      isFull: () => this.#dueRevision === 0,
      compact: async (revision) => this.#noteDue(revision),
    });
    this.#schedule.start();
    this.#timer = ports.clock.every(CHECK_MS, () => void this.#releaseIfNearLimit());
  }

  stop(): void {
    this.#schedule.stop();
    this.#timer.cancel();
  }

  /**
   * Drops the oldest history until it is small enough, but nothing from `dueRevision` on.
   * @param compact  must resolve when the versions are removed from this member's index
   */
  trim(dueRevision: number, compact: (revision: number) => Promise<void>): Promise<void> {
    this.#noteDue(dueRevision);
    this.#trimming ??= this.#trim(dueRevision, compact).finally(() => {
      this.#trimming = undefined;
    });
    return this.#trimming;
  }

  #noteDue(revision: number): void {
    this.#dueRevision = Math.max(this.#dueRevision, revision);
  }

  async #trim(dueRevision: number, compact: (revision: number) => Promise<void>): Promise<void> {
    const { store } = this.#ports;
    for (let oldest = this.#oldestRevision(); ; oldest = this.#oldestRevision()) {
      const isNearLimit = this.#nearLimit() !== undefined;
      const isTooLarge = isNearLimit || (await this.#isTooLarge());
      if (!isTooLarge || oldest >= dueRevision) {
        this.#busyRounds = isTooLarge ? this.#busyRounds + 1 : 0;
        return;
      }
      // Another compaction has come in between, so the estimate is outdated.
      if (this.#oldestRevision() > oldest) continue;
      const step = oldest + Math.ceil(STEP_SHARE * (store.revision - oldest));
      // On a store that stays busy, steps would only multiply the work.
      await compact(isNearLimit || this.#busyRounds > 1 ? dueRevision : Math.min(step, dueRevision));
    }
  }

  #oldestRevision(): number {
    return Math.max(1, this.#ports.store.compactedRevision);
  }

  async #isTooLarge(): Promise<boolean> {
    const { store, quota, memory } = this.#ports;
    // The estimate of the memory counts compacted versions until they are removed.
    await store.compacted();
    const { entries } = await store.scan.usage({ maxEntries: 0 });
    const bytes = entries[0]?.history.bytes ?? 0;
    if (bytes > Math.min(this.#minBytes, MAX_SHARE * (quota.limitBytes ?? Number.POSITIVE_INFINITY))) return true;
    if (memory === undefined) return false;
    const { data, fileBytes, budgetBytes } = fullestOf(memory.stored);
    // Files on tmpfs use memory.
    return data.historyBytes + Math.min(bytes, fileBytes) > MAX_SHARE * budgetBytes;
  }

  /** @returns the limit that this member is near, if any */
  #nearLimit(): string | undefined {
    const { database, quota, memory, trouble } = this.#ports;
    if (database.sizeBytes() >= NEAR_LIMIT_SHARE * (quota.limitBytes ?? Number.POSITIVE_INFINITY)) return 'quota';
    if (trouble.has('low_space')) return 'disk space';
    if (memory === undefined) return undefined;
    const stored = fullestOf(memory.stored);
    return memory.isLow || estimatedBytes(stored) >= NEAR_LIMIT_SHARE * stored.budgetBytes
      ? 'memory budget'
      : undefined;
  }

  async #releaseIfNearLimit(): Promise<void> {
    const { consensus, logger } = this.#ports;
    const revision = this.#dueRevision;
    // The limits of a learner must not cost the cluster its history.
    if (this.#isReleasing || revision <= this.#oldestRevision() || consensus.isLearner) return;
    const limit = this.#nearLimit();
    if (limit === undefined) return;
    this.#isReleasing = true;
    try {
      await consensus.compact({ revision, physical: false });
      logger.info('dropped the history beyond the retention, because this member is near a limit', { limit, revision });
    } catch (error) {
      // Members with equal limits act at the same time.
      if (isCompacted(error) || this.#failedRevision === revision) return;
      this.#failedRevision = revision;
      logger.warn('failed to drop the history beyond the retention', { error: messageOf(error) });
    } finally {
      this.#isReleasing = false;
    }
  }
}
