/** So many decisions in a row must have had at most one request. On a busy member a single one has by chance. */
const CALM_DECISIONS = 4;

/**
 * Decides whether the main thread may run an fsync synchronously. That is faster than using a worker thread but blocks the event loop, so it is
 * allowed only if requests arrive one at a time: those of clients, or entries of the leader. As in etcd, a member whose
 * disk hangs then sends no heartbeats.
 */
export class BlockingSyncPolicy {
  #requests = 0;
  #calmDecisions = CALM_DECISIONS;

  /** Counts a message of a client, or one with entries of the leader. */
  requestReceived(): void {
    this.#requests++;
  }

  /** @returns the decision for the requests since the last call */
  takeDecision(): boolean {
    this.#calmDecisions = this.#requests <= 1 ? this.#calmDecisions + 1 : 0;
    this.#requests = 0;
    return this.#calmDecisions >= CALM_DECISIONS;
  }
}
