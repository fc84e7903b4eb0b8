import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterMember } from '@kontiki-tools/harness';
import { milliseconds, type Nemesis, type NemesisContext, pick } from './context.js';
import { ABSENCES, holdBack, lag, release, shortLogs } from './lagging.js';

const REPLICAS = 2;
/** Learners would be promoted after this time. */
const PROMOTION_MS = 1_000;

/**
 * Two read replicas serve clients like the other members, and miss so much that they need snapshots. Without a majority of the voters nothing
 * may be written, however many replicas run.
 */
export const readReplicas: Nemesis = {
  name: 'read-replicas',
  description: 'add two read replicas, let them fall behind under load, and stop all voters but one; --rounds times',
  size: ({ members }) => members,
  flags: () => [...shortLogs(), `--max-learners=${REPLICAS}`, `--promote-learners-after=${PROMOTION_MS}ms`],
  async run(context, { rounds }) {
    const { cluster, load, random, say, check } = context;
    const voters = cluster.members;
    const replicas: ClusterMember[] = [];
    while (replicas.length < REPLICAS) {
      const replica = await cluster.add(voters[0]!, { learner: true, flags: ['--read-replica'] });
      await replica.process.ready();
      load.watch(replica);
      replicas.push(replica);
    }
    for (let round = 1; round <= rounds; round++) {
      load.start();
      const replica = pick(random, replicas);
      const how = pick(random, ABSENCES);
      await holdBack(cluster, replica, how);
      await lag(cluster, replica);
      const startedAt = performance.now();
      release(cluster, replica, how);
      await replica.process.ready();
      const took = performance.now() - startedAt;
      await sleep(2 * PROMOTION_MS);
      const { revision } = await check();
      await expectNoQuorum(context, voters, round);
      await expectLearners(context, replicas);
      say(`round ${round}: ${replica.name} ${how}, served again after ${milliseconds(took)}, revision ${revision}`);
    }
    return [`${REPLICAS} read replicas stayed learners, and never replaced a voter`];
  },
};

/** Stops all voters but one. @throws Error if a write succeeds */
async function expectNoQuorum(
  { cluster, load }: NemesisContext,
  voters: readonly ClusterMember[],
  round: number,
): Promise<void> {
  const stopped = voters.slice(1);
  if (stopped.length === 0) return;
  await Promise.all(stopped.map((member) => member.kill()));
  const took = await load.timeToWrite(`without a quorum ${round}`, 3_000);
  for (const member of stopped) cluster.restart(member);
  await cluster.waitHealthy();
  if (took !== undefined) throw new Error('a write succeeded without a majority of the voters');
}

async function expectLearners({ cluster }: NemesisContext, replicas: readonly ClusterMember[]): Promise<void> {
  const leader = await cluster.waitForLeader();
  for (const replica of replicas) {
    const promoted = await leader.client.cluster.memberPromote({ ID: replica.id! });
    const status = await replica.client.maintenance.status({});
    if (promoted.ok || !status.ok || !status.response.isLearner)
      throw new Error(`${replica.name} is no learner any more`);
  }
}
