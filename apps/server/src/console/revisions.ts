/** A revision and the time, in seconds since 1970, by which it was written. */
export type RevisionTime = readonly [revision: number, time: number];

/** Remembers when revisions were written: etcd's data has no times. Older ones become less precise. */
export class RevisionTimes {
  readonly #maxEntries: number;
  #entries: RevisionTime[] = [];

  constructor(maxEntries: number) {
    this.#maxEntries = maxEntries;
  }

  /** In ascending order. Nothing is known about when those before the first one were written, except that it was earlier. */
  get entries(): readonly RevisionTime[] {
    return this.#entries;
  }

  /** @param revision  the current one */
  add(revision: number, time: number): void {
    const last = this.#entries.at(-1);
    if (last !== undefined && revision <= last[0]) return;
    this.#entries.push([revision, Math.round(time)]);
    if (this.#entries.length <= this.#maxEntries) return;
    // Leaves out every other one of the older half, but never the first.
    const half = this.#maxEntries / 2;
    this.#entries = this.#entries.filter((_, i) => i > half || i % 2 === 0);
  }
}
