import { PagedArray } from '@kontiki/std';

/** The id of a watcher on its stream. A bigint only if it is not a safe integer, which is rare. */
export type WatchId = number | bigint;

export function toWatchId(id: bigint): WatchId {
  const number = Number(id);
  return Number.isSafeInteger(number) ? number : id;
}

/** Flag: the client requested progress notifications. */
export const PROGRESS = 1;
/** Flag: the client accepts responses in fragments. */
export const FRAGMENTS = 2;
/** Flag: events were sent since the last progress interval. */
export const ACTIVE = 4;

const INITIAL_SIZE = 64;

/**
 * Ids, flags and revisions of the watchers of all streams, by the number of each in the store: 17 bytes per watcher. Entries of ended watchers
 * remain until their number is reused.
 */
export class WatchIdTable {
  readonly #ids = new PagedArray<WatchId>();
  readonly #createdRevisions = new PagedArray<number>();
  #flags = new Uint8Array(INITIAL_SIZE);

  add(watcher: number, id: WatchId, flags: number, createdRevision: number): void {
    if (watcher >= this.#flags.length) {
      const previous = this.#flags;
      this.#flags = new Uint8Array(Math.max(watcher + 1, previous.length * 2));
      this.#flags.set(previous);
    }
    this.#ids.set(watcher, id);
    this.#createdRevisions.set(watcher, createdRevision);
    this.#flags[watcher] = flags;
  }

  idOf(watcher: number): WatchId {
    return this.#ids.get(watcher)!;
  }

  /** The revision of the store when the watcher was created. */
  createdRevisionOf(watcher: number): number {
    return this.#createdRevisions.get(watcher)!;
  }

  has(watcher: number, flag: number): boolean {
    return (this.#flags[watcher]! & flag) !== 0;
  }

  setFlag(watcher: number, flag: number): void {
    this.#flags[watcher]! |= flag;
  }

  clearFlag(watcher: number, flag: number): void {
    this.#flags[watcher]! &= ~flag;
  }
}
