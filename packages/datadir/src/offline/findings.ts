/** What is wrong with one file or directory. */
export interface Finding {
  readonly path: string;
  /**
   * - `damaged`: data is lost or cannot be trusted.
   * - `repairable`: the next start repairs it, without a loss if the cause is a crash.
   */
  readonly severity: 'damaged' | 'repairable';
  /** A sentence that begins with the path. */
  readonly problem: string;
  readonly remedy: string;
}

export const REPLACE_MEMBER: string =
  'If a majority of its cluster is healthy, rebuild this member ("member rebuild") and move its data directory away; only if no other member has the data, restore a backup';

/** The database does not need the log, so it is the last resort. */
export const REPLACE_LOG: string = `${REPLACE_MEMBER}, or the database alone if that is sound ("snapshot restore --skip-hash-check")`;

export const AFTER_CRASH: string =
  'After a crash, or in a copy of a running member, the next start repairs this. If the member was stopped cleanly, it is damage: rebuild the member';

/** Collects one finding for each path: the first of the highest severity. */
export class Findings {
  readonly #byPath = new Map<string, Finding>();

  damaged(path: string, problem: string, remedy: string): void {
    if (this.#byPath.get(path)?.severity === 'damaged') return;
    this.#byPath.set(path, { path, severity: 'damaged', problem, remedy });
  }

  repairable(path: string, problem: string, remedy: string): void {
    this.#byPath.getOrInsert(path, { path, severity: 'repairable', problem, remedy });
  }

  /** By path. */
  all(): readonly Finding[] {
    return [...this.#byPath.values()].sort((a, b) => (a.path < b.path ? -1 : 1));
  }
}
