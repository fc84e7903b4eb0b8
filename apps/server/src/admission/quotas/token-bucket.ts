/** Unused rate is saved up for this time. */
const BURST_SECONDS = 1;
/** Older debt of other members is forgiven: one that enforces no quotas could otherwise block a prefix for days. */
export const MAX_DEBT_SECONDS = 60;

/** A token bucket that is charged afterwards with the writes of all members, so its balance can be negative. */
export class TokenBucket {
  /** The cost of this member's writes that are delayed or in flight. */
  pending = 0;
  #tokens = 0;
  #charged = 0;
  /** The part of the debt that this member may have admitted itself, which is never forgiven. */
  #ownDebt = 0;
  #updatedMs = Number.NEGATIVE_INFINITY;

  /**
   * @param perSecond  0 for no limit
   * @param applied  the cost of all applied writes so far
   * @returns how long a write must wait that arrives now. Its own cost delays only later ones, so none is too large.
   */
  delayMs(perSecond: number, applied: number, nowMs: number): number {
    if (perSecond === 0) return 0;
    const elapsedMs = Math.max(0, nowMs - this.#updatedMs);
    const earned = (elapsedMs / 1000) * perSecond;
    const ownDebt = Math.max(0, this.#ownDebt - earned);
    const tokens = this.#tokens + earned - (applied - this.#charged);
    this.#tokens = Math.max(-MAX_DEBT_SECONDS * perSecond - ownDebt, Math.min(tokens, BURST_SECONDS * perSecond));
    this.#ownDebt = Math.min(ownDebt, Math.max(0, -this.#tokens));
    this.#charged = applied;
    this.#updatedMs = Math.max(nowMs, this.#updatedMs);
    return Math.max(0, ((this.pending - this.#tokens) / perSecond) * 1000);
  }

  /** Records that a write of this member was applied. @param cost  an upper bound */
  recordOwn(cost: number): void {
    this.#ownDebt += cost;
  }

  refill(): void {
    this.#updatedMs = Number.NEGATIVE_INFINITY;
  }
}
