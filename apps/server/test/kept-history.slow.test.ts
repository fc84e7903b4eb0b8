/** `--auto-compaction-min-bytes` in a simulated cluster, compared with one without that flag. */
import { rpc } from '@kontiki/proto';
import { fromLatin1, messageOf } from '@kontiki/std';
import { type Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { expect, it } from 'vitest';

const PERIOD_MS = 10_000;
const RETENTION = '--auto-compaction-retention=10s';
const FLAG = '--auto-compaction-min-bytes';
const BUDGET = '--memory-budget=256MiB';

/** About 400 keys fill a budget of 256 MiB. */
async function simulate<T>(scenario: (cluster: SimulatedCluster) => Promise<T>): Promise<T> {
  const cluster = new SimulatedCluster(1, { memoryCostFactor: 3000 });
  return cluster.time
    .until(Promise.resolve(cluster).then(scenario), 'the test', 3_600_000)
    .finally(() => cluster.stop());
}

/** Writes through admission, as a client does. @returns the number of puts before the first refusal */
async function write(
  cluster: SimulatedCluster,
  machine: Machine,
  { count = 2000, bytes = 1000, pauseMs = 50, key = (_: number): string => 'hot' },
): Promise<number> {
  const channel = machine.connect();
  for (let i = 0; i < count; i++) {
    const request = rpc.PutRequest.fromPartial({ key: fromLatin1(key(i)), value: new Uint8Array(bytes) });
    try {
      await channel.unary('/etcdserverpb.KV/Put', rpc.PutRequest.encode(request).finish());
    } catch (error) {
      if (/memory budget|space exceeded/.test(messageOf(error))) return i;
      throw error;
    }
    await cluster.time.sleep(pauseMs);
  }
  return count;
}

async function restart(cluster: SimulatedCluster, machine: Machine): Promise<void> {
  machine.kill('power cut');
  await machine.open();
  await cluster.time.sleep(3000);
}

it('small history outlives leaders and restarts, but not the compaction of a client', () =>
  simulate(async (cluster) => {
    await cluster.bootstrap(3, [RETENTION, `${FLAG}=64MiB`]);
    for (let round = 0; round < 3; round++) {
      await write(cluster, cluster.leader!, { count: 5 });
      await cluster.time.sleep(3 * PERIOD_MS);
      await restart(cluster, cluster.leader!);
    }
    const compacted = (): number[] => cluster.machines.map(({ running }) => running.store.compactedRevision);
    expect(compacted()).toEqual([-1, -1, -1]);
    await cluster.leader!.running.consensus.compact({ revision: 10, physical: false });
    await cluster.time.sleep(3 * PERIOD_MS);
    expect(compacted()).toEqual([10, 10, 10]);
  }));

it.each([
  ['more', 20],
  ['less', 400],
])('a database whose retention is %s than the flag grows by at most twice the flag', async (_, pauseMs) => {
  const peak = (...flags: string[]): Promise<number> =>
    simulate(async (cluster) => {
      const [member] = await cluster.bootstrap(1, [RETENTION, '--snapshot-count=1000', ...flags]);
      let bytes = 0;
      for (let step = 1; step <= 100; step++) {
        await write(cluster, member, { count: 10, pauseMs });
        bytes = Math.max(bytes, member.running.database.sizeBytes());
        if (step % 40 === 0 && pauseMs > 20) await restart(cluster, member);
        if (step === 90) await restart(cluster, member);
        if (pauseMs === 20) await cluster.time.sleep(600);
      }
      return bytes;
    });
  expect(await peak(`${FLAG}=100000`)).toBeLessThanOrEqual((await peak()) + 200_000);
});

it.each([
  ['quota', '--quota-backend-bytes=1000000', 1000, 100],
  ['memory budget', BUDGET, 10, 140],
])('history is limited to a tenth of the %s', (_, limit, bytes, versionsInTenth) =>
  simulate(async (cluster) => {
    const [{ running }] = await cluster.bootstrap(1, [RETENTION, `${FLAG}=64MiB`, limit]);
    await write(cluster, cluster.leader!, { count: 300, bytes, pauseMs: 200 });
    await cluster.time.sleep(3 * PERIOD_MS);
    expect(running.store.indexSize.oldVersions).toBeLessThanOrEqual(versionsInTenth);
    expect(running.store.indexSize.oldVersions).toBeGreaterThan(versionsInTenth / 2);
  }),
);

// The burst is shorter than the period, so it cannot count on the leader's next compaction.
it.each([
  ['a member of 256 MiB', 1, BUDGET, []],
  ['a follower of 256 MiB', 3, BUDGET, []],
  [
    'a member of 256 MiB in revision mode',
    1,
    BUDGET,
    ['--auto-compaction-mode=revision', '--auto-compaction-retention=5'],
  ],
  ['a member with a small quota', 1, '--quota-backend-bytes=500000', []],
])('%s refuses no write that it would accept without the flag', async (_, voters, limit, mode) => {
  const accepted = (...more: string[]): Promise<number> =>
    simulate(async (cluster) => {
      const flags = ['--auto-compaction-retention=1m', ...mode, ...more];
      const member = (await cluster.bootstrap(voters, flags)).at(-1)!;
      await write(cluster, member, { count: 45 });
      member.flags = [...member.flags, limit];
      await restart(cluster, member);
      await cluster.time.sleep(305_000);
      expect(member.running.store.compactedRevision > 0).toBe(more.length === 0);
      return write(cluster, member, { key: (i) => `new/${i}` });
    });
  const without = await accepted();
  expect(without).toBeLessThan(2000);
  expect(await accepted(`${FLAG}=64MiB`)).toBeGreaterThanOrEqual(without);
});
