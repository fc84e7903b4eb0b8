/** The total length of the remembered refusals. Their counts must fit into the queue of the log at once. */
const MAX_LENGTH = 512 * 1024;

/** Counts refusals that equal one that was logged. When the table is full, the oldest entry is reported and dropped. */
export class RepeatedRefusals {
  readonly #report: (fields: object) => void;
  /** By the JSON of their fields. */
  readonly #entries = new Map<string, { repeats: number; sinceMs: number }>();
  #length = 0;

  /** @param report  gets the fields of a refusal, with `repeats` and the time `since` which they were counted */
  constructor(report: (fields: object) => void) {
    this.#report = report;
  }

  /** @returns whether the refusal was counted. Otherwise, it is the first of its kind, and the caller logs it */
  count(fields: object, nowMs: number): boolean {
    const key = JSON.stringify(fields);
    const entry = this.#entries.get(key);
    if (entry !== undefined) {
      if (entry.repeats++ === 0) entry.sinceMs = nowMs;
      return true;
    }
    this.#entries.set(key, { repeats: 0, sinceMs: nowMs });
    this.#length += key.length;
    for (const oldest of this.#entries.keys()) {
      if (this.#length <= MAX_LENGTH) break;
      this.#reportCount(oldest);
      this.#drop(oldest);
    }
    return false;
  }

  /** Reports the counts, and forgets the refusals that were not repeated since the last call. */
  flush(): void {
    for (const [key, { repeats }] of this.#entries) {
      if (repeats > 0) this.#reportCount(key);
      else this.#drop(key);
    }
  }

  #reportCount(key: string): void {
    const entry = this.#entries.get(key)!;
    if (entry.repeats === 0) return;
    this.#report({ ...JSON.parse(key), repeats: entry.repeats, since: new Date(entry.sinceMs).toISOString() });
    entry.repeats = 0;
  }

  #drop(key: string): void {
    this.#entries.delete(key);
    this.#length -= key.length;
  }
}
