/** What the autopilot knows at one moment, and what it can do. */
import type { Member } from '@kontiki/cluster';
import type { rpc } from '@kontiki/proto';
import type { Finding } from '../maintenance/corruption-check.js';
import type { TroubleKind } from '../observability/trouble.js';

/** The latest answer to a question that is asked repeatedly. */
export interface Observation<Value> {
  readonly value: Value;
  /** Time from the first to the latest request in a row with this answer; 0 if only one request had it. */
  readonly steadyMs: number;
}

export interface MemberFacts extends Member {
  /**
   * Its own trouble; `'silent'` if it does not respond. Members of etcd report none, and later releases may add kinds.
   * Answers from before the last change of this member's trouble do not count.
   */
  readonly report?: Observation<readonly string[] | 'silent'> | undefined;
  /** Whether it is a learner that replaces a voter. */
  readonly isRebuiltVoter: boolean;

  // Only the leader knows the following facts.
  /** The last index that is durable on it; absent unless it follows the log. */
  readonly match?: number | undefined;
  /** How long it has gone on writing the log while the disk of the leader has written nothing. */
  readonly aheadMs: number;
  /** Time since the last hand-over to it in this term. */
  readonly triedAgoMs: number;
  readonly keepsUp?: Observation<boolean> | undefined;
  readonly isReadyToVote?: Observation<boolean> | undefined;
  /** Whether it quickly reaches a healthy majority without the leader. */
  readonly hasOwnMajority?: Observation<boolean> | undefined;
  /** Absent unless it is a connected voter that has told its priority. */
  readonly candidate?: CandidateFacts | undefined;
}

export interface CandidateFacts {
  readonly priority: number;
  /** How long it has lacked a committed entry; infinite beyond an election timeout. */
  readonly lagMs: number;
  /**
   * How long it has kept up with the log, responded quickly, reached the voters that the leader reaches, and not been
   * stopping or overloaded. Counts from its last setback, and only for a priority above that of the leader.
   */
  readonly fitMs: number;
  /** How often it has lately lost the leadership, or failed to take it over. */
  readonly setbacks: number;
}

/** How long a leader waits before it hands over for priority. */
export interface Patience {
  /** For which a successor without setbacks must have been fit and healthy. */
  readonly steadyMs: number;
  /** The limit to which setbacks raise that time. They are forgotten after twice as long without another one. */
  readonly maxSteadyMs: number;
  readonly afterMoveMs: number;
}

export interface AlarmFacts extends rpc.AlarmMember {
  readonly activeMs: number;
  /** `restored`: a member of the cluster from whose snapshot this one was founded. */
  readonly owner: 'member' | 'removed' | 'restored' | 'unknown';
}

export interface Settings {
  readonly electionMs: number;
  /** `--nospace-recovery`. */
  readonly recoversFromNoSpace: boolean;
  /** Whether a flag asks for the alarm CORRUPT even beside a sound majority. */
  readonly keepsCorruptAlarm: boolean;
  /** `--promote-learners-after`; 0 for never. */
  readonly promoteLearnersAfterMs: number;
  /** Whether the operator has set that flag, and so asked for the promotion of every learner. */
  readonly promotesAllLearners: boolean;
  /** `--leader-priority` of this member. */
  readonly priority: number;
  readonly patience: Patience;
}

export interface Facts extends Settings {
  readonly self: bigint;
  readonly members: readonly MemberFacts[];
  /** Voters that a rebuild has removed, and whose replacement does not vote yet. */
  readonly returningVoters: number;
  /**
   * The voters that a deployment such as a StatefulSet waits for. A learner among them is promoted, and a leader that
   * is not among them transfers leadership to one that is.
   */
  readonly wantedVoters?: readonly bigint[] | undefined;
  readonly alarms: readonly AlarmFacts[];
  readonly trouble: readonly TroubleKind[];
  /** The trouble for which this member has had an alarm. It is not raised again, so that an operator can overrule it. */
  readonly alarmed: readonly TroubleKind[];

  /** `availableBytes` is absent before the first measurement. */
  readonly disk: { readonly availableBytes: number | undefined; readonly isDiskLow: boolean };
  /** Whether an operation on the database hangs at this moment, and none on the log. */
  readonly isOnlyDatabaseHanging: boolean;
  /** `quotaBytes` is infinite without a quota. */
  readonly database: { readonly sizeBytes: number; readonly inUseBytes: number; readonly quotaBytes: number };
  /** Whether the quota has refused a write since the last decision. */
  readonly hasRefusedWrite: boolean;

  /** A comparison of data that has ended since the last decision. */
  readonly finding?: Finding | undefined;
  /** Whether data that was found corrupt could be read whole, and equals that of a majority. */
  readonly isDataMended: boolean;

  /** Absent unless this member leads. */
  readonly office?: Office | undefined;
}

export interface Office {
  readonly commit: number;
  /** How long an entry on the disk of the leader has waited for a majority. */
  readonly commitWaitMs: number;
  /** Asked only after a slow commit: whether heartbeats to a majority and back, which need no disk, are slow. */
  readonly areLinksSlow?: Observation<boolean> | undefined;
  readonly isHandingOver: boolean;
  readonly isSendingSnapshot: boolean;
  readonly steppedDownAgoMs: number;
  /** Time since `move-leader` made this member the leader; infinite if something else did. */
  readonly movedAgoMs: number;
}

export type Action =
  | { readonly kind: 'raise' | 'end'; readonly id: bigint; readonly alarm: rpc.AlarmType; readonly message: string }
  /** Tells a member, which may be this one, that a majority has other data. */
  | { readonly kind: 'report-corrupt'; readonly id: bigint; readonly revision: number }
  /** `prefer` is a hand-over for priority, and `leave` one before the removal of this leader. */
  | { readonly kind: 'hand-over' | 'prefer' | 'leave' | 'promote'; readonly id: bigint }
  /** `resume` ends the trouble `corruption` of this member, and its alarm. */
  | { readonly kind: 'step-down' | 'defragment' | 'resume' };

export function votersOf({ members }: Pick<Facts, 'members'>): readonly MemberFacts[] {
  return members.filter(({ isLearner }) => !isLearner);
}

/** The value of an observation that two requests in a row have had. */
export function confirmed<Value>(observation: Observation<Value> | undefined): Value | undefined {
  return observation !== undefined && observation.steadyMs > 0 ? observation.value : undefined;
}

/** Whether a majority of the voters is free of a trouble. `unknown`: that depends on reports that are not confirmed. */
export function majority(facts: Facts, kind: TroubleKind): 'healthy' | 'troubled' | 'unknown' {
  const reports = votersOf(facts).map(({ id, report }) => (id === facts.self ? facts.trouble : confirmed(report)));
  const known = reports.filter((kinds) => typeof kinds === 'object');
  const troubled = known.filter((kinds) => (kinds as readonly string[]).includes(kind)).length;
  if (known.length - troubled > reports.length / 2) return 'healthy';
  return troubled >= reports.length / 2 ? 'troubled' : 'unknown';
}
