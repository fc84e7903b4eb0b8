import { HandOver } from '../maintenance/hand-over.js';
import { SlowLinks } from '../maintenance/slow-links.js';
import type { Parts } from '../member-parts.js';
import type { StartContext } from './start-context.js';
import type { StartedRaft } from './start-raft.js';

/** Election timeouts for a response over links that are known to be slow. */
const SLOW_RESPONSE_ELECTIONS = 5;

/**
 * Makes this member give up leadership whenever it is in trouble or behind slow links. No leader task: those wait for the
 * disk to start.
 */
export function handOverInTrouble(
  context: StartContext,
  member: Parts<'consensus' | 'trouble' | 'clusterTrouble' | 'membership'>,
  { driver }: StartedRaft,
): void {
  const { clock, logger, remote } = context.dependencies;
  const { heartbeatMs, electionMs } = context.options.member;
  const handOver = new HandOver({
    trouble: member.trouble,
    others: member.clusterTrouble,
    raft: () => member.consensus.raft(),
    transferLeadership: (target) => driver.transferLeadership(target),
    electionMs,
    clock,
    logger: logger('node/hand-over'),
  });
  const slowLinks = new SlowLinks({
    raft: () => member.consensus.raft(),
    roundTrip: () => driver.readIndex(),
    hasMajorityWithout: (voter) =>
      remote
        .reachesMajority(
          member.membership.member(voter)?.peerUrls ?? [],
          member.consensus.memberId,
          SLOW_RESPONSE_ELECTIONS * electionMs,
        )
        .catch(() => false),
    stepDown: () => driver.stepDown(),
    electionMs,
    clock,
    logger: logger('node/hand-over'),
  });
  const timer = clock.every(heartbeatMs, () => {
    void handOver.check();
    void slowLinks.check();
  });
  member.trouble.onChange(() => void handOver.check());
  context.onStop(async () => timer.cancel());
}
