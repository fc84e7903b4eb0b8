import { assert } from '@kontiki/std';
import type { Persist } from '../ready.js';
import type { HardState } from '../types.js';
import type { State } from './state.js';

/**
 * Batches that this node has passed to the driver and that are not durable yet.
 * Invariant: they become durable in the order in which they were returned.
 */
export class PersistQueue {
  /** Oldest first. */
  readonly #inFlight: Persist[] = [];
  /** As of the last batch. */
  #hardState: HardState;
  /** Whether a whole tick has passed without a batch, so that a higher commit index is to be written alone. */
  #commitDue = false;
  #hasBatchSinceTick = false;

  constructor(hardState: HardState) {
    this.#hardState = hardState;
  }

  tick(state: State): void {
    this.#commitDue = !this.#hasBatchSinceTick && this.#hardState.commit !== state.log.committed;
    this.#hasBatchSinceTick = false;
  }

  /**
   * Returns the next batch, if there is something to write. A higher commit index alone is written only after a tick without
   * entries, because after a crash the leader sends it again.
   */
  take({ log, hardState }: State): Persist | undefined {
    const before = this.#hardState;
    const voteChanged = hardState.term !== before.term || hardState.vote !== before.vote;
    const commitChanged = hardState.commit !== before.commit;
    if (!log.unstable.hasNext && !voteChanged && !(commitChanged && this.#commitDue)) return undefined;
    const { entries, snapshot } = log.unstable.take();
    const persist: Persist = {
      ...((voteChanged || commitChanged) && { hardState }),
      entries,
      ...(snapshot && { snapshot }),
      mustSync: voteChanged || entries.length > 0 || snapshot !== undefined,
    };
    this.#hardState = hardState;
    this.#commitDue = false;
    this.#hasBatchSinceTick = entries.length > 0;
    this.#inFlight.push(persist);
    return persist;
  }

  persisted(persist: Persist): void {
    assert(this.#inFlight.shift() === persist, 'batches were made durable out of order');
  }
}
