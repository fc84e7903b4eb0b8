import type { Clock } from '@kontiki/std';
import type { FollowerStatus, RaftStatus } from '../status.js';
import type { LogIndex, NodeId, Role, Term } from '../types.js';

/** Figures for monitoring. All are numbers or strings, so `JSON.stringify` takes them; counts are since the start. */
export interface NodeMetrics {
  readonly id: string;
  /** Undefined until a leader has fixed it. */
  readonly clusterId: string | undefined;
  /** The id of the leader; undefined while there is none. */
  readonly leader: string | undefined;
  readonly role: Role;
  readonly term: Term;
  /** How often a leader became known. */
  readonly leaderChanges: number;
  readonly commitIndex: LogIndex;
  readonly appliedIndex: LogIndex;
  /** Entries that are committed, and not applied here. */
  readonly applyLag: number;
  /** Calls of `propose` that wait for their result. */
  readonly pendingCommands: number;
  readonly snapshotsRestored: number;
  /** Writes of the log, each with its sync. */
  readonly logSync: Timing;
  /** Batches of the state machine. */
  readonly apply: Timing;
  /** The other members, if this one leads. */
  readonly followers: readonly FollowerMetrics[];
}

export interface FollowerMetrics {
  readonly id: string;
  readonly learner: boolean;
  /** Entries of the leader that are not known to be on its disk. */
  readonly lag: number;
  readonly state: FollowerStatus['state'];
}

export interface Timing {
  readonly count: number;
  readonly totalMs: number;
  readonly maxMs: number;
  readonly lastMs: number;
}

/** Sums up the durations of one kind of operation. */
export class Stopwatch {
  timing: Timing = { count: 0, totalMs: 0, maxMs: 0, lastMs: 0 };
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** @returns a function to call at the end of the operation */
  start(): () => void {
    const startMs = this.#clock.monotonic();
    return () => {
      const { count, totalMs, maxMs } = this.timing;
      const lastMs = this.#clock.monotonic() - startMs;
      this.timing = { count: count + 1, totalMs: totalMs + lastMs, maxMs: Math.max(maxMs, lastMs), lastMs };
    };
  }
}

type Counted = 'clusterId' | 'leaderChanges' | 'pendingCommands' | 'snapshotsRestored' | 'logSync' | 'apply';

export function metricsOf(status: RaftStatus, counted: Pick<NodeMetrics, Counted>): NodeMetrics {
  const { id, leader, role, term, commit, applied, last } = status;
  const nameOf = (member: NodeId): string | undefined => (member === 0n ? undefined : String(member));
  return {
    ...{ id: String(id), leader: nameOf(leader), role, term },
    ...{ commitIndex: commit, appliedIndex: applied, applyLag: commit - applied },
    ...counted,
    followers: status.followers
      .filter((each) => each.id !== id)
      .map(({ id, learner, match, state }) => ({ id: String(id), learner, lag: last - match, state })),
  };
}
