/** Members whose `--max-learners` differs. */
import { Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { expect, it } from 'vitest';

it.each([
  [2, 1],
  [1, 2],
  [2, 0],
])('the limit of the member that is asked, %i, decides also on one with %i', (asked, other) =>
  SimulatedCluster.run(async (cluster) => {
    new Machine(cluster, [`--max-learners=${asked}`]).start();
    await cluster.eventually(() => cluster.leader !== undefined);
    for (let i = 0; i < 2; i++) await cluster.add({ flags: [`--max-learners=${other}`] });
    await cluster.time.clock.advance(6000);
    const { members } = cluster.machines[0]!.running;
    const added = await Promise.allSettled([1, 2, 3].map((i) => members.add([`http://learner${i}:2380`], true)));
    expect(added.filter(({ status }) => status === 'fulfilled')).toHaveLength(asked);
    await cluster.hashes();
    expect(cluster.machines.map(({ running }) => running.membership.list().length)).toEqual(Array(3).fill(3 + asked));
  }),
);
