import type { Clock, Timer } from '@kontiki/std';

/** How long a compaction waits for a client that has stopped reading its response. */
const MAX_HOLD_MS = 30_000;
/** The same while the space is needed: within the default timeout of etcdctl. */
const URGENT_HOLD_MS = 3000;
/** A client that reads at least this fast, 64 kB a second, never counts as stalled. */
const MIN_BYTES_PER_MS = 64;
const CHECK_MS = 500;

export interface CompactionHoldsOptions {
  readonly clock: Clock;
  /** Whether the database could reach its quota while a compaction waits. Default: no. */
  isSpaceShort?(): boolean;
  /** Default: {@link MAX_HOLD_MS}. */
  readonly maxStallMs?: number | undefined;
}

/** Must be cancelled when the response ends. */
export interface CompactionHold extends Timer {
  /** The client has taken this many more bytes. */
  progressed(bytes: number): void;
}

/** Limits the time for which a stalled response holds up a compaction of its revision. */
export class CompactionHolds {
  readonly #options: CompactionHoldsOptions;
  /** Calls that wait for a compaction. */
  #awaiting = 0;

  constructor(options: CompactionHoldsOptions) {
    this.#options = options;
  }

  /** Waits for a compaction, which is urgent meanwhile. */
  async awaitCompaction(compaction: Promise<unknown>): Promise<void> {
    this.#awaiting++;
    try {
      await compaction;
    } finally {
      this.#awaiting--;
    }
  }

  /** Calls `release` once when `isHolding` has been true for too long without progress. */
  limit(isHolding: () => boolean, release: () => void): CompactionHold {
    const { clock, isSpaceShort, maxStallMs = MAX_HOLD_MS } = this.#options;
    let heldMs = 0;
    const timer = clock.every(CHECK_MS, () => {
      if (!isHolding()) return;
      heldMs += CHECK_MS;
      const isUrgent = this.#awaiting > 0 || isSpaceShort?.() === true;
      if (heldMs < maxStallMs && !(isUrgent && heldMs >= URGENT_HOLD_MS)) return;
      timer.cancel();
      release();
    });
    return {
      cancel: () => timer.cancel(),
      progressed(bytes) {
        heldMs = Math.max(0, heldMs - bytes / MIN_BYTES_PER_MS);
      },
    };
  }
}
