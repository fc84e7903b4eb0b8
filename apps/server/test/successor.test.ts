import { SimulatedCluster } from '@kontiki-tools/sim';
import { expect, it } from 'vitest';

// In simulated time, because on a busy machine the preferred member may rightly be passed over as overloaded.
it.each([1, 2])('a leader that stops chooses the voter with the highest priority: voter %i', (preferred) =>
  SimulatedCluster.run(async (cluster) => {
    const [leader] = await cluster.bootstrap(1, ['--leader-priority=9']);
    for (const index of [1, 2]) {
      const voter = await cluster.announce(false, [`--leader-priority=${index === preferred ? 3 : 2}`]);
      await voter.open();
      await cluster.eventually(() => voter.put('key', new Uint8Array(1)));
    }
    expect(await leader.running.members.transferLeadershipBeforeStop(2000)).toBe('transferred');
    expect(cluster.leader?.name).toBe(cluster.machines[preferred]!.name);
  }),
);
