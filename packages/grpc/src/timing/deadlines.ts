/** An entry of the timing wheel. Contains its list links, so that adding and removing allocate nothing. */
export interface Expiring {
  /** Infinity if there is none; then it must not be added. */
  readonly deadlineMs: number;
  /** Managed by the wheel, like the links; -1 if it is in no slot. */
  slot: number;
  previous: Expiring | undefined;
  next: Expiring | undefined;
}

const TICK_MS = 8;
const SLOTS = 512;
const FAR = 2 * SLOTS;

/**
 * A hierarchical timing wheel: O(1) to add and to remove, since nearly all deadlines are removed before they pass.
 * Expires entries up to one tick (8 ms) late, never early.
 *
 * 512 slots of one tick, 512 slots of 512 ticks, and one slot for later deadlines. The entries of a coarse slot are
 * redistributed when its time begins.
 */
export class Deadlines {
  readonly #heads: (Expiring | undefined)[] = new Array<Expiring | undefined>(2 * SLOTS + 1).fill(undefined);
  #tick = 0;
  #size = 0;
  #earliestMs = Number.POSITIVE_INFINITY;

  get size(): number {
    return this.#size;
  }

  /** `advance` has nothing to do before this time. May be too early, never too late. */
  get earliestMs(): number {
    return this.#earliestMs;
  }

  add(item: Expiring, nowMs: number): void {
    if (this.#size === 0) {
      this.#tick = Math.floor(nowMs / TICK_MS);
      this.#earliestMs = Number.POSITIVE_INFINITY;
    }
    this.#size++;
    const dueTick = this.#insert(item);
    this.#earliestMs = Math.min(this.#earliestMs, dueTick * TICK_MS);
  }

  /** Idempotent. */
  remove(item: Expiring): void {
    if (item.slot < 0) return;
    if (item.previous !== undefined) item.previous.next = item.next;
    else this.#heads[item.slot] = item.next;
    if (item.next !== undefined) item.next.previous = item.previous;
    item.previous = item.next = undefined;
    item.slot = -1;
    this.#size--;
  }

  /** Removes all entries whose deadline has passed and calls `expire` for each. */
  advance(nowMs: number, expire: (item: Expiring) => void): void {
    const target = Math.floor(nowMs / TICK_MS);
    const due: Expiring[] = [];
    while (this.#tick < target && this.#size > 0) {
      this.#tick++;
      if (this.#tick % SLOTS === 0) {
        const lap = this.#tick / SLOTS;
        if (lap % SLOTS === 0) this.#redistribute(FAR);
        this.#redistribute(SLOTS + (lap % SLOTS));
      }
      for (let item = this.#heads[this.#tick % SLOTS]; item !== undefined; item = this.#heads[this.#tick % SLOTS]) {
        this.remove(item);
        due.push(item);
      }
    }
    this.#tick = Math.max(this.#tick, target);
    this.#earliestMs = this.#nextMs();
    for (const item of due) expire(item);
  }

  #redistribute(slot: number): void {
    let item = this.#heads[slot];
    this.#heads[slot] = undefined;
    while (item !== undefined) {
      const next: Expiring | undefined = item.next;
      item.previous = item.next = undefined;
      // Entries due in this very tick belong to the slot that is emptied next.
      this.#insert(item, 0);
      item = next;
    }
  }

  #insert(item: Expiring, soonest = 1): number {
    const dueTick = Math.max(Math.ceil(item.deadlineMs / TICK_MS), this.#tick + soonest);
    const lap = Math.floor(dueTick / SLOTS);
    const laps = lap - Math.floor(this.#tick / SLOTS);
    const slot = dueTick - this.#tick < SLOTS ? dueTick % SLOTS : laps < SLOTS ? SLOTS + (lap % SLOTS) : FAR;
    const head = this.#heads[slot];
    item.slot = slot;
    item.previous = undefined;
    item.next = head;
    if (head !== undefined) head.previous = item;
    this.#heads[slot] = item;
    return dueTick;
  }

  #nextMs(): number {
    if (this.#size === 0) return Number.POSITIVE_INFINITY;
    const lapEnd = (Math.floor(this.#tick / SLOTS) + 1) * SLOTS;
    for (let tick = this.#tick + 1; tick < this.#tick + SLOTS; tick++) {
      if (tick === lapEnd || this.#heads[tick % SLOTS] !== undefined) return tick * TICK_MS;
    }
    return lapEnd * TICK_MS;
  }
}
