/** A leader gives up its role only on evidence that another voter is better off. */
import { type Action, confirmed, type Facts, type MemberFacts, type Office, votersOf } from './facts.js';

/** Election timeouts before the same member is tried again. A transfer that fails holds back all writes for one. */
const RETRY_ELECTIONS = 30;
/** Election timeouts after which a leader that commits nothing looks for the cause. */
const STUCK_ELECTIONS = 5;
/** Election timeouts between two resignations of one member, in case it is the load that makes each leader slow. */
const AGAIN_ELECTIONS = 300;
/** Members measure their disks once a second, so another one may notice a common trouble that much later. */
const NOTICE_MS = 1250;

export function decideLeadership(facts: Facts): readonly Action[] {
  const { office, self, electionMs } = facts;
  if (office === undefined || office.isHandingOver) return [];
  const others = votersOf(facts).filter(({ id }) => id !== self);
  const isBlocked = facts.trouble.length === 0 && lacksWorkingDisks(facts, office, others);
  const [successor] = others
    // One that is behind would not take over in time.
    .filter(({ match = -1, triedAgoMs }) => match >= office.commit && triedAgoMs >= RETRY_ELECTIONS * electionMs)
    .filter((each) => (isBlocked ? isHealthy(each) && each.match! > office.commit : isBetterOff(facts, each)))
    .sort((a, b) => Number(isHealthy(b)) - Number(isHealthy(a)) || b.match! - a.match!);
  if (successor !== undefined && (canElect(facts) || isStuck(facts, office, successor))) {
    return [{ kind: 'hand-over', id: successor.id }];
  }
  // Heartbeats get through slow links, so raft would keep this leader. A successor could not catch up over them in time.
  const resigns =
    confirmed(office.areLinksSlow) === true &&
    office.steppedDownAgoMs >= AGAIN_ELECTIONS * electionMs &&
    others.some(({ hasOwnMajority }) => hasOwnMajority?.value === true);
  return resigns ? [{ kind: 'step-down' }] : [];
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
