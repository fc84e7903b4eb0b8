import type { Node } from '../consensus/node.js';
import { HandOver } from '../maintenance/hand-over.js';
import type { StartContext } from './start-context.js';
import type { StartedRaft } from './start-raft.js';

/** Makes this member give up leadership whenever it is in trouble. No leader task: those wait for the disk to start. */
export function handOverInTrouble(context: StartContext, node: Node, { driver }: StartedRaft): void {
  const { clock, logger } = context.dependencies;
  const { heartbeatMs, electionMs } = context.options.member;
  const handOver = new HandOver({
    trouble: node.trouble,
    others: node.clusterTrouble,
    raft: () => node.raft(),
    transferLeadership: (target) => driver.transferLeadership(target),
    electionMs,
    clock,
    logger: logger('node/hand-over'),
  });
  const timer = clock.every(heartbeatMs, () => void handOver.check());
  node.trouble.onChange(() => void handOver.check());
  context.onStop(async () => timer.cancel());
}
