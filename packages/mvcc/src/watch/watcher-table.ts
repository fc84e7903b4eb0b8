import { growColumn, INITIAL_LENGTH, NO_ROW } from '@kontiki/std';

/** Flags of a watcher. One that is neither synced nor unsynced has ended, or its number is free. */
export const SYNCED = 1;
export const UNSYNCED = 2;
/** Its start revision is in the future. */
export const WAITING_FOR_START = 4;
/** Its consumer is to be notified as soon as it can take something. */
export const NOTIFY_ON_DATA = 8;
/** It is checked in the next notification microtask. */
export const NOTIFICATION_SCHEDULED = 16;

/**
 * Numeric state of all watchers, in typed arrays: a store may have very many idle watchers, and an object for each would be most of their
 * memory.
 *
 * Numbers of ended watchers are reused, the latest first. {@link NOTIFICATION_SCHEDULED} stays with the number: its next watcher may be
 * checked without need, which is harmless.
 */
export class WatcherTable {
  flags!: Uint8Array;
  /** Synced watchers: everything below this revision was taken or does not match. */
  nextRevision!: Float64Array;
  /** Its row in the `WatcherGroups`. */
  group!: Int32Array;
  /** Synced watchers: neighbours in the ring of their group, written by `WatcherGroups`. */
  previousMember!: Int32Array;
  nextMember!: Int32Array;
  #size = 0;
  #rows!: number;
  /** Free numbers, linked by `nextMember`. */
  #firstFree!: number;

  constructor() {
    this.#clear();
  }

  /** Watchers that have not ended. */
  get size(): number {
    return this.#size;
  }

  /** All numbers in use are below this. */
  get rows(): number {
    return this.#rows;
  }

  add(flags: number, nextRevision: number, group: number): number {
    let watcher = this.#firstFree;
    if (watcher === NO_ROW) {
      watcher = this.#rows++;
      if (watcher === this.flags.length) this.#grow();
    } else this.#firstFree = this.nextMember[watcher]!;
    this.#size++;
    this.flags[watcher] = flags | (this.flags[watcher]! & NOTIFICATION_SCHEDULED);
    this.nextRevision[watcher] = nextRevision;
    this.group[watcher] = group;
    return watcher;
  }

  /** @returns true if it was the last watcher, and all memory was released */
  remove(watcher: number): boolean {
    this.flags[watcher]! &= NOTIFICATION_SCHEDULED;
    if (--this.#size === 0) {
      this.#clear();
      return true;
    }
    this.nextMember[watcher] = this.#firstFree;
    this.#firstFree = watcher;
    return false;
  }

  /** @returns true if the watcher has any of the flags */
  has(watcher: number, flags: number): boolean {
    return (this.flags[watcher]! & flags) !== 0;
  }

  set(watcher: number, flags: number): void {
    this.flags[watcher]! |= flags;
  }

  unset(watcher: number, flags: number): void {
    this.flags[watcher]! &= ~flags;
  }

  #clear(): void {
    this.flags = new Uint8Array(INITIAL_LENGTH);
    this.nextRevision = new Float64Array(INITIAL_LENGTH);
    this.group = new Int32Array(INITIAL_LENGTH);
    this.previousMember = new Int32Array(INITIAL_LENGTH);
    this.nextMember = new Int32Array(INITIAL_LENGTH);
    this.#rows = 0;
    this.#firstFree = NO_ROW;
  }

  #grow(): void {
    const length = this.flags.length * 2;
    this.flags = growColumn(this.flags, length);
    this.nextRevision = growColumn(this.nextRevision, length);
    this.group = growColumn(this.group, length);
    this.previousMember = growColumn(this.previousMember, length);
    this.nextMember = growColumn(this.nextMember, length);
  }
}
