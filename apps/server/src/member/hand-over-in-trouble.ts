import { HandOver } from '../maintenance/hand-over.js';
import type { Parts } from '../member-parts.js';
import type { StartContext } from './start-context.js';
import type { StartedRaft } from './start-raft.js';

/** Makes this member give up leadership whenever it is in trouble. No leader task: those wait for the disk to start. */
export function handOverInTrouble(
  context: StartContext,
  member: Parts<'consensus' | 'trouble' | 'clusterTrouble'>,
  { driver }: StartedRaft,
): void {
  const { clock, logger } = context.dependencies;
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
  const timer = clock.every(heartbeatMs, () => void handOver.check());
  member.trouble.onChange(() => void handOver.check());
  context.onStop(async () => timer.cancel());
}
