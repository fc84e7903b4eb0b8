import { hexId } from '@kontiki/cluster';
import type { RefusalReason } from '@kontiki/rafthttp';
import type { Clock } from '@kontiki/std';

/** A peer that is still running retries well within this time. */
const MAX_AGE_MS = 5000;
/** The sender of a request chooses its id, so their number needs a limit. */
const MAX_PEERS = 32;

export interface RefusedPeer {
  readonly id: string;
  readonly reason: RefusalReason;
}

/** The peers whose requests this member has rejected in the last seconds. */
export class RefusedPeers {
  readonly #clock: Pick<Clock, 'monotonic'>;
  /** The oldest first. */
  readonly #latest = new Map<bigint, { readonly reason: RefusalReason; readonly atMs: number }>();

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
  }

  record(id: bigint, reason: RefusalReason): void {
    this.#latest.delete(id);
    this.#latest.set(id, { reason, atMs: this.#clock.monotonic() });
    if (this.#latest.size > MAX_PEERS) this.#latest.delete(this.#latest.keys().next().value!);
  }

  list(): readonly RefusedPeer[] {
    const sinceMs = this.#clock.monotonic() - MAX_AGE_MS;
    return [...this.#latest].flatMap(([id, { reason, atMs }]) => (atMs > sinceMs ? { id: hexId(id), reason } : []));
  }
}
