import { SimulatedCluster } from '@kontiki-tools/sim';
import { expect, it } from 'vitest';

it('a former leader stops while its check of an expired lease waits for entries', () =>
  SimulatedCluster.run(async (cluster) => {
    const [former, other] = await cluster.bootstrap(3);
    const { world } = cluster.simulated;
    const pass = (ms: number): Promise<void> => {
      const endMs = world.nowMs + ms;
      return cluster.eventually(() => world.nowMs >= endMs);
    };
    await former.running.consensus.leaseGrant({ ID: 1n, TTL: 3 });
    // Writes keep it the leader until the lease has expired, but it cannot confirm that.
    former.lostTypes = ['heartbeatReply'];
    for (const endMs = world.nowMs + 4000; world.nowMs < endMs; await pass(100))
      await former.put('a', Uint8Array.of(0));
    // The next leader confirms the read, but its entries do not arrive.
    former.lostTypes = ['append', 'appendReply', 'heartbeatReply', 'snapshot'];
    await pass(6000);
    await other.put('a', Uint8Array.of(1));
    void former.stop();
    await pass(10_000);
    expect(former.isRunning).toBe(false);
  }));
