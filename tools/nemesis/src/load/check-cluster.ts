import {
  checkLinearizable,
  type Operation,
  type RegisterInput,
  type RegisterOutput,
  registerModel,
  type WatchTrace,
} from '@kontiki/sim';
import {
  type Attempt,
  type Commit,
  checkHistory,
  checkWatches,
  outdated,
  printChange,
  type Read,
  type Snapshot,
  type Violation,
} from '../check/index.js';
import type { ObservedLeader, ObservedRevision } from './record.js';

/** What clients observed in an interval of the load, and what the members report afterwards, as plain data. */
export interface ClusterEvidence {
  /** All keys before the interval. */
  readonly base: Snapshot;
  readonly attempts: readonly Attempt[];
  readonly reads: readonly Read[];
  readonly serializable: readonly Read[];
  readonly registers: readonly Operation<RegisterInput, RegisterOutput>[];
  readonly revisions: readonly ObservedRevision[];
  readonly leaders: readonly ObservedLeader[];
  readonly watches: readonly WatchTrace[];
  /** The history from `base` on, as each member reports it. */
  readonly logs: readonly { readonly member: string; readonly log: readonly Commit[] }[];
  /** All keys at the end. */
  readonly end: Snapshot;
  readonly hashes: readonly MemberHash[];
  /** Errors, cancellations and disconnections that are not documented. */
  readonly faults: readonly Violation[];
}

/** A member's hash of the whole history. */
export interface MemberHash {
  readonly member: string;
  readonly hash: number;
  readonly compactRevision: number;
}

export interface CheckResult {
  readonly violations: readonly Violation[];
  /** The number of steps of the linearizability search. */
  readonly steps: number;
}

/** Returns all violations that the evidence shows. */
export function checkEvidence(evidence: ClusterEvidence): CheckResult {
  const { base, attempts, reads, serializable, logs, end, registers, watches } = evidence;
  const [first, ...others] = logs;
  const log = first?.log ?? [];
  const linear = checkLinearizable(registers, registerModel);
  const violations = [
    ...others.flatMap((other) => sameLog(first!.member, log, other.member, other.log)),
    ...checkHistory({ base, attempts, reads, serializable, log, snapshots: [end] }),
    ...checkWatches(log, watches),
    ...(linear.kind === 'linearizable' ? [] : [{ rule: linear.kind, text: printSearch(linear) }]),
    ...checkRevisions(evidence.revisions),
    ...checkLeaders(evidence.leaders),
    ...checkHashes(evidence.hashes),
    ...evidence.faults,
  ];
  return { violations, steps: linear.steps };
}

/** All members have the same hash for a history compacted at the same revision. */
function checkHashes(hashes: readonly MemberHash[]): Violation[] {
  if (new Set(hashes.map(({ hash, compactRevision }) => `${hash} ${compactRevision}`)).size <= 1) return [];
  const printed = hashes.map(({ member, hash, compactRevision }) => `${member}: ${hash}, compacted ${compactRevision}`);
  return [{ rule: 'hash', text: `the members differ: ${printed.join('; ')}` }];
}

/** The revision in a member's responses does not decrease while its process runs. */
function checkRevisions(revisions: readonly ObservedRevision[]): Violation[] {
  const incarnations = Map.groupBy(revisions, ({ member, incarnation }) => `${member}, start ${incarnation}`);
  return [...incarnations].flatMap(([name, seen]) =>
    outdated(seen, seen).map(({ call, known }) => ({
      rule: 'revision fell',
      text: `${name} was at ${known}, then answered as of ${call.revision}`,
    })),
  );
}

/** There is one leader in a term. */
function checkLeaders(observations: readonly ObservedLeader[]): Violation[] {
  const leaders = new Map<number, ObservedLeader>();
  return observations.flatMap((observed) => {
    const first = leaders.get(observed.term);
    if (first === undefined) leaders.set(observed.term, observed);
    if (first === undefined || first.leader === observed.leader) return [];
    const [one, other] = [first, observed].map(({ member, leader }) => `${leader.toString(16)} (says ${member})`);
    return [{ rule: 'one leader', text: `term ${observed.term} has two leaders: ${one} and ${other}` }];
  });
}

/** Compares the histories of two members. */
function sameLog(name: string, log: readonly Commit[], otherName: string, other: readonly Commit[]): Violation[] {
  const print = (commit: Commit | undefined): string =>
    commit === undefined ? 'nothing' : `${commit.revision}: ${commit.changes.map(printChange).join(', ')}`;
  const at = Array.from({ length: Math.max(log.length, other.length) }).findIndex(
    (_, i) => print(log[i]) !== print(other[i]),
  );
  if (at < 0) return [];
  const text = `${name} has ${print(log[at])}; ${otherName} has ${print(other[at])}`;
  return [{ rule: 'members differ', text }];
}

function printSearch(result: Exclude<ReturnType<typeof checkLinearizable>, { kind: 'linearizable' }>): string {
  if (result.kind === 'undecided') return `key ${result.key}: given up after ${result.steps} steps`;
  const print = (value: unknown): string => JSON.stringify(value);
  const last = result.longest.slice(-3).map(print).join(', ');
  return `key ${result.key}: behind ${result.longest.length} calls (the last: ${last}), this fits nowhere: ${print(result.stuckAt)}`;
}
