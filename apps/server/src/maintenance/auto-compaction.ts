import type { Clock, Logger, Timer } from '@kontiki/std';

/** When old revisions are compacted automatically. `periodMs` and `revisions` are above 0. */
export type AutoCompactionPolicy =
  | { readonly mode: 'off' }
  | { readonly mode: 'periodic'; readonly periodMs: number }
  | { readonly mode: 'revision'; readonly revisions: number };

const HOUR_MS = 3_600_000;
const REVISION_CHECK_MS = 5 * 60_000;
/** Divides {@link REVISION_CHECK_MS}. */
const FULL_CHECK_MS = 5000;
/** Samples of the revision taken in one period, or in one hour of a longer one. */
const SAMPLES = 10;

export interface AutoCompactionPorts {
  readonly clock: Clock;
  readonly logger: Logger;
  /** The store's current revision. */
  revision(): number;
  /** Whether this member refuses writes for lack of memory. */
  isFull(): boolean;
  /** Proposes the compaction; rejects when it failed. */
  compact(revision: number): Promise<void>;
  /** If set, it decides how far to compact when a compaction to `revision` is due. Must not go beyond that. */
  readonly trim?: ((revision: number, compact: (revision: number) => Promise<void>) => Promise<void>) | undefined;
}

/**
 * Compacts on the leader, on etcd's schedule.
 *
 * - `revision`: every 5 minutes to current − N; every 5 seconds while the member is full.
 * - `periodic`: samples the revision ten times per period (or per hour, if the period is longer); once a full period
 *   has been seen, compacts to the revision of one period ago, again after every period (or hour).
 *
 * A failed compaction is tried again at the next sample.
 */
export class AutoCompaction {
  readonly #policy: AutoCompactionPolicy;
  readonly #ports: AutoCompactionPorts;
  #timer: Timer | undefined;

  constructor(policy: AutoCompactionPolicy, ports: AutoCompactionPorts) {
    this.#policy = policy;
    this.#ports = ports;
  }

  start(): void {
    this.stop();
    if (this.#policy.mode === 'revision') this.#startRevision(this.#policy.revisions);
    else if (this.#policy.mode === 'periodic') this.#startPeriodic(this.#policy.periodMs);
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #startRevision(revisions: number): void {
    let last = 0;
    let elapsedMs = 0;
    this.#timer = this.#ports.clock.every(FULL_CHECK_MS, () => {
      elapsedMs += FULL_CHECK_MS;
      if (elapsedMs % REVISION_CHECK_MS !== 0 && !this.#ports.isFull()) return;
      const target = this.#ports.revision() - revisions;
      if (target <= 0 || target === last) return;
      this.#compact(target, () => {
        last = target;
      });
    });
  }

  #startPeriodic(periodMs: number): void {
    const everyMs = Math.min(periodMs, HOUR_MS);
    const sampleMs = everyMs / SAMPLES;
    /** Samples that span one period, the oldest first. */
    const span = Math.ceil(periodMs / sampleMs);
    const samples: number[] = [this.#ports.revision()];
    let last = 0;
    let lastAtMs = -Infinity;
    this.#timer = this.#ports.clock.every(sampleMs, () => {
      samples.push(this.#ports.revision());
      if (samples.length > span + 1) samples.shift();
      if (samples.length <= span) return;
      const now = this.#ports.clock.monotonic();
      const target = samples[0]!;
      if (now - lastAtMs < everyMs - sampleMs / 2 || target === last) return;
      this.#compact(target, () => {
        last = target;
        lastAtMs = now;
      });
    });
  }

  #compact(dueRevision: number, done: () => void): void {
    const { logger, trim } = this.#ports;
    // etcd's messages.
    const name = `auto ${this.#policy.mode} compaction`;
    const compact = async (revision: number): Promise<void> => {
      logger.info(`starting ${name}`, { revision });
      await this.#ports.compact(revision);
      logger.info(`completed ${name}`, { revision });
    };
    (trim?.(dueRevision, compact) ?? compact(dueRevision)).then(done, (error: unknown) => {
      // A client compacted further in the meantime.
      if (isCompacted(error)) done();
      else logger.warn(`failed ${name}`, { revision: dueRevision, error: String(error) });
    });
  }
}

export function isCompacted(error: unknown): boolean {
  return (error as { code?: unknown }).code === 'COMPACTED';
}
