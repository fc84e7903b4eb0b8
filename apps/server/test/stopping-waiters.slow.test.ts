/** The waiters of locks and elections at a member that stops. */
import { election, lock, rpc } from '@kontiki/proto';
import { fromLatin1 } from '@kontiki/std';
import { type Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { describe, expect, it } from 'vitest';

const name = fromLatin1('job');
const HOLDER = 1n;

describe.each([lock.LockDefinition.methods.lock, election.ElectionDefinition.methods.campaign])('$name', (method) => {
  /** @returns functions for a lock that is held, with leases from 2 on for its waiters */
  async function setUp(cluster: SimulatedCluster, waiters: number) {
    const machines = await cluster.bootstrap(3);
    const channels = new Map(machines.map((machine) => [machine, machine.connect()]));
    const other = machines[1];
    const leases = Array.from({ length: waiters }, (_, i) => BigInt(i + 2));
    await Promise.all([HOLDER, ...leases].map((ID) => other.running.consensus.leaseGrant({ ID, TTL: 3000 })));
    const wait = (at: Machine, lease: bigint): Promise<unknown> =>
      channels
        .get(at)!
        .unary(method.path, election.CampaignRequest.encode({ name, lease, value: new Uint8Array(0) }).finish())
        .then(
          () => 'won',
          ({ grpcCode }: { grpcCode: number }) => grpcCode,
        );
    const candidates = async (): Promise<readonly bigint[]> => {
      const request = rpc.RangeRequest.fromPartial({ key: fromLatin1('job/'), rangeEnd: fromLatin1('job0') });
      const { path } = rpc.KVDefinition.methods.range;
      const response = await channels.get(other)!.unary(path, rpc.RangeRequest.encode(request).finish());
      return rpc.RangeResponse.decode(response).kvs.map(({ lease }) => lease);
    };
    expect(await wait(other, HOLDER)).toBe('won');
    const release = () => other.running.consensus.leaseRevoke({ ID: HOLDER }, undefined);
    const queued = (count: number) => cluster.eventually(async () => (await candidates()).length === 1 + count);
    return { machines, leases, wait, candidates, release, queued };
  }

  it.each([
    ['leader', 0],
    ['follower', 2],
  ])('at a %s fail with Unavailable, and leave no key', (_, index) =>
    SimulatedCluster.run(async (cluster) => {
      const { machines, leases, wait, candidates, queued } = await setUp(cluster, 40);
      const waiting = leases.map((lease) => wait(machines[index]!, lease));
      await queued(leases.length);
      await machines[index]!.stop();
      expect(await Promise.all(waiting)).toEqual(leases.map(() => 14));
      expect(await candidates()).toEqual([HOLDER]);
    }),
  );

  it.each([100, 400, 700, 1500, 60_000])(
    'at a member that lags by %i ms keep a key with which a repeated call has won elsewhere',
    (delayMs) =>
      SimulatedCluster.run(async (cluster) => {
        const { machines, wait, candidates, release, queued } = await setUp(cluster, 1);
        const [, other, stopping] = machines;
        void wait(stopping, 2n);
        await queued(1);
        await cluster.eventually(() => stopping.running.store.revision === other.running.store.revision);
        stopping.delayMs = delayMs;
        const repeated = wait(other, 2n);
        await release();
        expect(await repeated).toBe('won');
        await stopping.stop();
        expect(await candidates()).toEqual([2n]);
      }),
  );

  it('beside an etcd member leave their keys only in an election, where etcd would overlook a late delete', () =>
    SimulatedCluster.run(async (cluster) => {
      const { machines, wait, candidates, queued } = await setUp(cluster, 1);
      Object.assign(machines[2].running, { hasEtcdMember: async () => true });
      void wait(machines[2], 2n);
      await queued(1);
      await machines[2].stop();
      expect(await candidates()).toEqual(method.name === 'Lock' ? [HOLDER] : [HOLDER, 2n]);
    }));

  it('do not keep a member without a quorum from stopping', () =>
    SimulatedCluster.run(async (cluster) => {
      const { machines, wait, queued } = await setUp(cluster, 1);
      const waiting = wait(machines[2], 2n);
      await queued(1);
      for (const machine of machines.slice(0, 2)) machine.kill();
      await machines[2].stop();
      expect(await waiting).toBe(14);
    }));
});
