import { type StallTimer, startStallTimer } from '@kontiki/daemon/net';
import type { Clock } from '@kontiki/std';

/** The grace period of a slow client that keeps a compaction or another client waiting. */
export const STALL_GRACE_MS = 30_000;
/** The same while the space is needed: within the default timeout of etcdctl. */
const URGENT_GRACE_MS = 3000;
/** Then a client that has stopped with full buffers gets only this much time for them. */
const URGENT_CREDIT_MS = 12_000;
/** How long a response may keep the member from serving other clients, however fast it is read. */
const MAX_BLOCKING_MS = 3000;
const CHECK_MS = 500;

export interface CompactionHoldsOptions {
  readonly clock: Clock;
  /** Whether the database could reach its quota while a compaction waits. Default: no. */
  isSpaceShort?(): boolean;
  /** Whether the member delays or refuses requests until old revisions are released. Default: no. */
  isMemberBlocked?(): boolean;
  /** Default: {@link STALL_GRACE_MS}. */
  readonly maxStallMs?: number | undefined;
}

export type ReleaseReason = 'stalled' | 'blocks the member';

/** A response that is being sent from a pinned revision. */
export interface HeldResponse {
  /** Whether a compaction, or a snapshot that replaces the database, waits for the revision. */
  isInTheWay(): boolean;
  /** False while the member reads the next part. */
  waitsForClient(): boolean;
  /** Must release the revision and end the call. Called at most once. */
  release(reason: ReleaseReason): void;
}

/** Limits the time for which a response keeps a revision that the member wants to remove. */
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

  /** Releases a response that is in the way, if its client stalls or the member cannot serve others meanwhile. */
  limit({ isInTheWay, waitsForClient, release }: HeldResponse): StallTimer {
    const { clock, isMemberBlocked } = this.#options;
    const cancel = (): void => {
      stall.cancel();
      blocking.cancel();
    };
    const end = (reason: ReleaseReason): void => {
      cancel();
      release(reason);
    };
    const stall = startStallTimer({
      clock,
      graceMs: () => (isInTheWay() && waitsForClient() ? this.#graceMs() : undefined),
      maxCreditMs: () => (this.#isUrgent() ? URGENT_CREDIT_MS : undefined),
      onStall: () => end('stalled'),
    });
    let blockedMs = 0;
    const blocking = clock.every(CHECK_MS, () => {
      if (isInTheWay() && isMemberBlocked?.() === true) blockedMs += CHECK_MS;
      if (blockedMs >= MAX_BLOCKING_MS) end('blocks the member');
    });
    return { cancel, progressed: stall.progressed };
  }

  #isUrgent(): boolean {
    return this.#awaiting > 0 || this.#options.isSpaceShort?.() === true;
  }

  #graceMs(): number {
    const { maxStallMs = STALL_GRACE_MS } = this.#options;
    return this.#isUrgent() ? Math.min(maxStallMs, URGENT_GRACE_MS) : maxStallMs;
  }
}

/** What the log and the client are told about a response that was released. */
export const RELEASE_TEXTS: Readonly<Record<ReleaseReason, { readonly log: string; readonly client: string }>> = {
  stalled: {
    log: 'ended a response that its client read too slowly: a compaction was waiting for it',
    client: 'the response was read too slowly, and its revision is compacted; a write in the request was applied',
  },
  'blocks the member': {
    log: 'ended a response that kept the member from serving other clients',
    client:
      'the member cancelled the response to load a snapshot or to free space: repeat a read; a write in the request was applied',
  },
};
