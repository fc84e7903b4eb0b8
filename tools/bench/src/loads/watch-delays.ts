/** Only one in this many revisions is timed, which keeps the generator small. A prime: the mix of writes has a period. */
export const SAMPLE_EVERY = 17;

/** The times from the responses of writes to their events on one watch. An event that comes first has no delay. */
export class WatchDelays {
  readonly delaysMs: number[] = [];
  /** How often a compaction has ended the watch. */
  ends = 0;
  /** By revision, until the event comes. */
  readonly #answeredAt = new Map<number, number>();
  readonly #nowMs: () => number;
  #written = 0;
  #seen = 0;
  #missing = 0;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  get hasCaughtUp(): boolean {
    return this.#seen >= this.#written;
  }

  /** The number of writes without an event that no compaction explains. */
  get missing(): number {
    return this.ends > 0 ? 0 : this.#missing;
  }

  answered(revision: number): void {
    this.#missing++;
    this.#written = Math.max(this.#written, revision);
    if (revision % SAMPLE_EVERY !== 0) return;
    if (revision <= this.#seen) this.delaysMs.push(0);
    else this.#answeredAt.set(revision, this.#nowMs());
  }

  received(revision: number): void {
    this.#missing--;
    this.#seen = revision;
    const answeredAt = this.#answeredAt.get(revision);
    if (answeredAt === undefined) return;
    this.#answeredAt.delete(revision);
    this.delaysMs.push(this.#nowMs() - answeredAt);
  }

  /**
   * Events that will never come count with their delay so far, so that losing them does not shorten the delays.
   * @returns the revision at which the next watch starts
   */
  compacted(compactRevision: number): number {
    this.ends++;
    for (const answeredAt of this.#answeredAt.values()) this.delaysMs.push(this.#nowMs() - answeredAt);
    this.#answeredAt.clear();
    this.#seen = Math.max(this.#seen, this.#written, compactRevision - 1);
    return this.#seen + 1;
  }
}
