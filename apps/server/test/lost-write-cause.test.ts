import { SimulatedCluster } from '@kontiki-tools/sim';
import { expect, it } from 'vitest';

it('a write that times out on a broken link does not blame the leader', () =>
  SimulatedCluster.run(async (cluster) => {
    const [leader, follower] = await cluster.bootstrap(3);
    follower.isCutOff = true;
    await expect(follower.put('a', Uint8Array.of(1))).rejects.toMatchObject({
      condition: 'TimeoutDueToConnectionLost',
    });
    expect(cluster.leader).toBe(leader);
  }));
