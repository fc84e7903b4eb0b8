import { Deferred } from '@kontiki/std';

/**
 * The revisions of the reads in progress. A compaction waits until no read of an earlier revision is left. That happens eventually, because
 * no new one begins once the compaction was requested.
 */
export class PinnedRevisions {
  /** Number of reads by revision. */
  readonly #counts = new Map<number, number>();
  /** Absent while nobody waits. */
  #unpinned: Deferred<void> | undefined;

  pin(revision: number): void {
    this.#counts.set(revision, (this.#counts.get(revision) ?? 0) + 1);
  }

  /** Must be called once for each `pin`. */
  unpin(revision: number): void {
    const count = this.#counts.get(revision)! - 1;
    if (count > 0) {
      this.#counts.set(revision, count);
      return;
    }
    this.#counts.delete(revision);
    this.#unpinned?.resolve();
    this.#unpinned = undefined;
  }

  /** Resolves when no revision below this one is pinned. */
  async noneBelow(revision: number): Promise<void> {
    while (this.#isAnyBelow(revision)) await (this.#unpinned ??= new Deferred()).promise;
  }

  #isAnyBelow(revision: number): boolean {
    for (const pinned of this.#counts.keys()) if (pinned < revision) return true;
    return false;
  }
}
