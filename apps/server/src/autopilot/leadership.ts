/** A leader gives up its role only on evidence that another voter is better off, or is preferred and fit. */
import { DEFAULT_PRIORITY } from '../membership/candidacy.js';
import { type Action, confirmed, type Facts, type MemberFacts, type Office, votersOf } from './facts.js';

/** Election timeouts before the same member is tried again. A transfer that fails holds back all writes for one. */
const RETRY_ELECTIONS = 30;
/** Election timeouts after which a leader that commits nothing looks for the cause. */
const STUCK_ELECTIONS = 5;
/** Election timeouts between two resignations of one member, in case it is the load that makes each leader slow. */
const AGAIN_ELECTIONS = 300;
/** Election timeouts for which a snapshot explains slow links. A successor would be as slow, and begin it again. */
const SNAPSHOT_ELECTIONS = 60;
/** Members measure their disks once a second, so another one may notice a common trouble that much later. */
const NOTICE_MS = 1250;
/** The part of an election timeout by which a preferred successor may be behind. Writes wait while it catches up. */
const MAX_LAG = 1 / 4;
/** By which each setback of a member multiplies the time for which it must be fit. */
const BACKOFF = 3;
/** The part of the usual time that a leader of priority 0 waits for a successor without setbacks. */
const RELUCTANT = 1 / 5;

export function decideLeadership(facts: Facts): readonly Action[] {
  const { office, self, electionMs } = facts;
  if (office === undefined || office.isHandingOver) return [];
  const others = votersOf(facts).filter(({ id }) => id !== self);
  const isBlocked = facts.trouble.length === 0 && lacksWorkingDisks(facts, office, others);
  const lowest = Math.min(...others.map(priorityOf));
  const [successor] = others
    // One that is behind would not take over in time. Under load only the quickest have all that is committed.
    .filter((each) => (each.match ?? -1) >= office.commit || (priorityOf(each) > lowest && isClose(facts, each)))
    .filter(({ triedAgoMs }) => triedAgoMs >= RETRY_ELECTIONS * electionMs)
    .filter((each) => (isBlocked ? isHealthy(each) && each.match! > office.commit : isBetterOff(facts, each)))
    .sort((a, b) => Number(isHealthy(b)) - Number(isHealthy(a)) || byPriority(a, b));
  if (successor !== undefined && (canElect(facts) || isStuck(facts, office, successor))) {
    return [{ kind: 'hand-over', id: successor.id }];
  }
  // Heartbeats get through slow links, so raft would keep this leader. A successor could not catch up over them in time.
  const resigns =
    confirmed(office.areLinksSlow) === true &&
    !maySnapshotBeCause(facts, office) &&
    office.steppedDownAgoMs >= AGAIN_ELECTIONS * electionMs &&
    others.some(({ hasOwnMajority }) => hasOwnMajority?.value === true);
  if (resigns) return [{ kind: 'step-down' }];
  if (facts.wantedVoters?.includes(self) === false) return leave(facts, others);
  const preferred = preferredSuccessor(facts, office, others);
  return preferred === undefined ? [] : [{ kind: 'prefer', id: preferred.id }];
}

function leave(facts: Facts, others: readonly MemberFacts[]): readonly Action[] {
  const [successor] = others
    .filter((each) => facts.wantedVoters!.includes(each.id) && isClose(facts, each))
    .filter(({ triedAgoMs }) => triedAgoMs >= RETRY_ELECTIONS * facts.electionMs)
    .sort(byPriority);
  return successor === undefined ? [] : [{ kind: 'leave', id: successor.id }];
}

function maySnapshotBeCause({ electionMs }: Facts, { isSendingSnapshot, areLinksSlow, commitWaitMs }: Office): boolean {
  const isBrief = (areLinksSlow?.steadyMs ?? 0) < SNAPSHOT_ELECTIONS * electionMs;
  return isSendingSnapshot && isBrief && commitWaitMs < STUCK_ELECTIONS * electionMs;
}

/**
 * Leadership moves only to a higher priority, so it cannot circle by this rule alone. Whatever moves it down again is a
 * setback, after which that member must prove itself for longer.
 */
function preferredSuccessor(facts: Facts, office: Office, others: readonly MemberFacts[]): MemberFacts | undefined {
  const { priority, patience, trouble, electionMs } = facts;
  const isCalm = trouble.length === 0 && office.commitWaitMs < electionMs / 2;
  if (!isCalm || office.movedAgoMs < patience.afterMoveMs || !canElect(facts)) return undefined;
  // A better one that is due soon is waited for, which saves a second hand-over.
  const soon = others
    .filter((each) => each.candidate !== undefined && each.candidate.priority > priority && isHealthy(each))
    .filter((each) => each.candidate!.fitMs > 0 && remainingMs(facts, each) < patience.steadyMs)
    .sort(byPriority);
  return soon.find(
    (each) => priorityOf(each) === priorityOf(soon[0]!) && remainingMs(facts, each) <= 0 && isClose(facts, each),
  );
}

/** For how much longer a healthy candidate must stay so. */
function remainingMs({ priority, patience }: Facts, { candidate, report }: MemberFacts): number {
  const { fitMs, setbacks } = candidate!;
  const factor = priority === 0 && setbacks === 0 ? RELUCTANT : BACKOFF ** setbacks;
  return Math.min(factor * patience.steadyMs, patience.maxSteadyMs) - Math.min(fitMs, report!.steadyMs);
}

function priorityOf({ candidate }: MemberFacts): number {
  return candidate?.priority ?? DEFAULT_PRIORITY;
}

/** The highest priority first, and then the longest log. */
function byPriority(a: MemberFacts, b: MemberFacts): number {
  return priorityOf(b) - priorityOf(a) || b.match! - a.match!;
}

function isClose({ electionMs }: Facts, { match, candidate }: MemberFacts): boolean {
  return match !== undefined && candidate !== undefined && candidate.lagMs <= MAX_LAG * electionMs;
}

function isBetterOff({ trouble, isOnlyDatabaseHanging, electionMs }: Facts, other: MemberFacts): boolean {
  if (trouble.length === 0) return false;
  // Its disk works while this one waits. A disk that hangs can occupy the threads that resolve host names, so that no
  // member can be asked.
  if (other.aheadMs >= electionMs / 2) return isHealthy(other) || other.report?.value === 'silent';
  // A member of etcd cannot report that its disk hangs too, and another may not have noticed a short stall.
  if (trouble.every((kind) => kind === 'disk_stall') && !isOnlyDatabaseHanging) return false;
  return isHealthy(other) && other.report!.steadyMs >= NOTICE_MS;
}

/**
 * A vote counts once it is on disk. If a majority needs a slow disk for that, each election times out, whereas this
 * leader would still commit slowly.
 */
function canElect(facts: Facts): boolean {
  const { self, trouble, isOnlyDatabaseHanging, electionMs } = facts;
  const isStalled = trouble.includes('disk_stall');
  const voters = votersOf(facts);
  const quick = voters.filter(({ id, report, aheadMs }) => {
    if (id === self) return !isStalled;
    const kinds = report?.value ?? 'silent';
    if (kinds !== 'silent' && kinds.includes('disk_stall')) return false;
    return aheadMs >= electionMs / 2 || (kinds !== 'silent' && (!isStalled || isOnlyDatabaseHanging));
  });
  return 2 * quick.length > voters.length;
}

/** Then nothing is lost by a try: the successor may reach voters that this leader does not. */
function isStuck({ electionMs }: Facts, { commitWaitMs }: Office, successor: MemberFacts): boolean {
  return Math.max(commitWaitMs, successor.aheadMs) >= STUCK_ELECTIONS * electionMs;
}

/**
 * A follower whose disk hangs still answers heartbeats, but may not be able to say so. It can keep a leader in office
 * that is cut off from the voters that could replace it in a majority.
 */
function lacksWorkingDisks({ electionMs }: Facts, office: Office, others: readonly MemberFacts[]): boolean {
  const failing = others.filter(({ report }) => {
    const kinds = confirmed(report) ?? [];
    return kinds === 'silent' || kinds.includes('disk_stall');
  });
  return office.commitWaitMs >= STUCK_ELECTIONS * electionMs && 2 * failing.length >= others.length + 1;
}

function isHealthy({ report }: MemberFacts): boolean {
  return report !== undefined && report.value !== 'silent' && report.value.length === 0;
}
