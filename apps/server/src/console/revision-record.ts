import { type RevisionTime, RevisionTimes } from './revisions.js';

/** How far the data of a member has got. */
export interface DataPosition {
  /** The ids of the cluster and the member. */
  readonly owner: string;
  readonly term: number;
  /** The log reaches at least this index. */
  readonly index: number;
  readonly revision: number;
}

/** What is kept across a restart. */
export interface SavedRevisions extends DataPosition {
  /** Whether the member had stopped, so that the position is final. */
  readonly isFinal: boolean;
  readonly times: readonly RevisionTime[];
  /** The runs of the audit log that belong to this history, each up to a revision. */
  readonly runs: readonly (readonly [run: string, revision: number])[];
}

const MAX_TIMES = 1000;
const MAX_RUNS = 200;
/** After a longer pause between two samples, the time of new revisions is unknown. */
const MAX_PAUSE_SECONDS = 60;

/** What a member knows about its revisions beyond etcd's data: their times, and which audit lines describe them. */
export class RevisionRecord {
  readonly #times: RevisionTimes;
  readonly #earlierRuns: ReadonlyMap<string, number>;
  readonly #run: string | undefined;
  /** The time of the last sample, if the member was up to date then. */
  #currentAt: number | undefined;

  /**
   * @param saved  is ignored unless the data is as the process that saved it has left it
   * @param opened  the position before anything was applied
   * @param run  that of this process, if it has an audit log
   */
  constructor(saved: SavedRevisions | undefined, opened: DataPosition, run: string | undefined) {
    const trusted = saved !== undefined && continues(opened, saved) ? saved : undefined;
    this.#times = new RevisionTimes(MAX_TIMES, trusted?.times);
    this.#earlierRuns = new Map(trusted?.runs.slice(-MAX_RUNS));
    this.#run = run;
  }

  get times(): readonly RevisionTime[] {
    return this.#times.entries;
  }

  /** @param isCurrent  false while the member may be behind: what it applies next can be of any age */
  sample(revision: number, seconds: number, isCurrent: boolean): void {
    this.#times.add(revision, seconds, this.#currentAt !== undefined && seconds - this.#currentAt <= MAX_PAUSE_SECONDS);
    this.#currentAt = isCurrent ? seconds : undefined;
  }

  isInHistory(run: string, revision: number): boolean {
    return run === this.#run || revision <= (this.#earlierRuns.get(run) ?? 0);
  }

  toSaved(position: DataPosition, isFinal: boolean): SavedRevisions {
    const runs = [...this.#earlierRuns];
    if (this.#run !== undefined) runs.push([this.#run, position.revision]);
    return { ...position, isFinal, times: this.times, runs };
  }
}

/** After a crash, the database may be behind or ahead of the saved revision, so only the log can be compared. */
function continues(opened: DataPosition, saved: SavedRevisions): boolean {
  if (opened.owner !== saved.owner || opened.term !== saved.term || opened.index < saved.index) return false;
  return !saved.isFinal || opened.revision === saved.revision;
}
