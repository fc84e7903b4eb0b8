/**
 * A revision and the time, in seconds since 1970, by which it was written. The revisions after the previous entry were
 * written just before that time, or from `earliest` on. An `earliest` of 0 means that their time is unknown.
 */
export type RevisionTime = readonly [revision: number, time: number, earliest?: number];

/** Remembers when revisions were written: etcd's data has no times. Older ones become less precise. */
export class RevisionTimes {
  readonly #maxEntries: number;
  #entries: RevisionTime[];

  constructor(maxEntries: number, entries: readonly RevisionTime[] = []) {
    this.#entries = [...entries];
    this.#maxEntries = maxEntries;
  }

  /** In ascending order. Nothing is known about when those before the first one were written, except that it was earlier. */
  get entries(): readonly RevisionTime[] {
    return this.#entries;
  }

  /**
   * @param revision  the current one
   * @param isRecent  false if the new revisions may have been written long ago
   */
  add(revision: number, time: number, isRecent = true): void {
    const last = this.#entries.at(-1);
    if (last !== undefined && revision <= last[0]) return;
    this.#entries.push(isRecent ? [revision, Math.round(time)] : [revision, Math.round(time), 0]);
    if (this.#entries.length <= this.#maxEntries) return;
    // Leaves out every other one of the older half, but never the first.
    const isDropped = (i: number): boolean => i <= this.#maxEntries / 2 && i % 2 === 1;
    this.#entries = this.#entries.flatMap((entry, i, all): RevisionTime[] => {
      if (!isDropped(i - 1)) return isDropped(i) ? [] : [entry];
      const [, droppedTime, earliest = droppedTime] = all[i - 1]!;
      return [[entry[0], entry[1], Math.min(earliest, entry[2] ?? earliest)]];
    });
  }
}
