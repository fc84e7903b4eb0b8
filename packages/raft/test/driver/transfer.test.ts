/** What becomes of proposals while a leader transfers its leadership. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DriverCluster, stateOf, TICK_MS } from './driver-cluster.js';

async function ticks(cluster: DriverCluster, count: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    for (const host of cluster.hosts) if (host.up) host.clock.advanceSync(TICK_MS);
    await cluster.settle();
  }
}

it('every proposal of every member is applied once, whenever it is made during a transfer', async () => {
  const step = fc.tuple(fc.constantFrom('propose', 'turn', 'write', 'receive', 'receive'), fc.bigInt(1n, 3n));
  const steps = fc.array(step, { maxLength: 120, size: 'max' });
  await fc.assert(
    fc.property(steps, fc.nat(20), async (all, transferAt) => {
      const cluster = new DriverCluster(3);
      await cluster.elect(1n);
      const outcomes: Promise<number>[] = [];
      for (const [i, [kind, id]] of all.entries()) {
        const host = cluster.host(id);
        if (i === transferAt) cluster.host(1n).driver.transferLeadership(2n);
        if (kind === 'propose') outcomes.push(cluster.propose(id, `${outcomes.length}`));
        else if (kind === 'turn') while (host.turns.length > 0) host.turn();
        else if (kind === 'write') while (host.writes.length > 0) host.write();
        else if (cluster.net.some(({ to }) => to === id)) cluster.deliver(cluster.net.findIndex(({ to }) => to === id));
        await Promise.resolve();
      }
      await cluster.settle();
      await ticks(cluster, 2);
      for (const state of await Promise.all(outcomes.map(stateOf))) expect(state).toBeTypeOf('number');
      expect(cluster.host(3n).list.toSorted()).toEqual(outcomes.map((_, i) => `${i}`).sort());
    }),
    { numRuns: 200 },
  );
});

it('a leader whose transfer fails appends what was forwarded meanwhile', async () => {
  const cluster = new DriverCluster(3);
  await cluster.elect(1n);
  cluster.host(2n).crash();
  cluster.host(1n).driver.transferLeadership(2n);
  const outcome = cluster.propose(3n, 'a');
  await ticks(cluster, 11);
  expect(await stateOf(outcome)).toBe(2);
});

it('a proposal that is lost in a transfer fails an election timeout later', async () => {
  const cluster = new DriverCluster(3);
  await cluster.elect(1n);
  const outcome = cluster.propose(3n, 'a');
  cluster.host(3n).turn();
  cluster.net = [];
  cluster.host(1n).driver.transferLeadership(2n);
  await cluster.settle();
  await ticks(cluster, 10);
  expect(await stateOf(outcome)).toBe('pending');
  await ticks(cluster, 1);
  expect(await stateOf(outcome)).toBe('LEADER_CHANGED');
});
