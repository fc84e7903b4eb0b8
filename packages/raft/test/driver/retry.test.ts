/** What becomes of proposals with `retryLostProposals` when their leader fails. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Message, RaftDriverOptions } from '../../src/index.js';
import { command, DriverCluster, drain, stateOf, TICK_MS } from './driver-cluster.js';

async function start(options: Partial<RaftDriverOptions<number>> = {}, seed = 1) {
  const cluster = new DriverCluster(3, { retryLostProposals: true, ...options }, seed);
  await cluster.elect(1n);
  return cluster;
}

/** Lets time pass. @returns the messages that were held back */
async function run(cluster: DriverCluster, ticks: number, isHeld = (_: Message) => false) {
  const held: Message[] = [];
  for (let i = 0; i < ticks; i++) {
    for (const host of cluster.hosts) if (host.up) host.clock.advanceSync(TICK_MS);
    do {
      await drain();
      held.push(...cluster.net.filter(isHeld));
      cluster.net = cluster.net.filter((message) => !isHeld(message));
    } while (await cluster.settleOnce());
  }
  return held;
}

const involves = (id: bigint) => (message: Message) => message.from === id || message.to === id;

it('no proposal of a surviving member fails, repeats or changes its order, whenever the leader crashes', async () => {
  const step = fc.tuple(fc.constantFrom('propose', 'turn', 'write', 'receive'), fc.bigInt(1n, 3n));
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 80, size: 'max' }), fc.nat(), async (steps, seed) => {
      const cluster = await start({ waitTicks: 1000 }, seed);
      const outcomes: Promise<number>[] = [];
      const propose = () => outcomes.push(cluster.propose(3n, `${outcomes.length}`));
      for (const [kind, id] of steps) {
        if (kind === 'propose') propose();
        else if (kind !== 'receive') cluster.host(id)[kind]();
        else if (cluster.net.some(({ to }) => to === id)) cluster.deliver(cluster.net.findIndex(({ to }) => to === id));
        await Promise.resolve();
      }
      cluster.host(1n).crash();
      do {
        propose();
        await run(cluster, 1, involves(1n));
      } while (cluster.host(3n).driver.status().leader < 2n);
      await run(cluster, 2);
      for (const state of await Promise.all(outcomes.map(stateOf))) expect(state).toBeTypeOf('number');
      expect(cluster.host(3n).list).toEqual(outcomes.map((_, i) => `${i}`));
    }),
  );
});

it('a deposed leader retries its own proposals, and ignores a late one that was retried elsewhere', async () => {
  const cluster = await start();
  const [own, forwarded] = [cluster.propose(1n, 'own'), cluster.propose(3n, 'forwarded')];
  const late = await run(cluster, 40, involves(1n));
  expect([await stateOf(own), await stateOf(forwarded)]).toEqual(['pending', 3]);
  await run(cluster, 2);
  cluster.net.push(...late);
  await run(cluster, 2);
  expect(await stateOf(own)).toBe(4);
  expect(cluster.host(2n).list).toEqual(['forwarded', 'own']);
});

it('does not retry a proposal that a snapshot may contain', async () => {
  const cluster = await start({ snapshotEveryEntries: 2, catchUpEntries: 1 });
  const hidden = cluster.propose(3n, 'hidden');
  for (const text of 'abcd') {
    await run(cluster, 1, ({ to }) => to === 3n);
    void cluster.propose(1n, text);
  }
  await run(cluster, 1, involves(3n));
  cluster.host(1n).crash();
  await run(cluster, 50);
  expect(await stateOf(hidden)).toBe('LEADER_CHANGED');
  expect(cluster.host(3n).list).toEqual(['hidden', ...'abcd']);
});

it('without terms on the way, returns what was committed and retries nothing', async () => {
  const send = (messages: readonly Message[]) => void cluster.net.push(...messages);
  const transport = { send, keepsProposalTerm: () => false };
  const cluster: DriverCluster = new DriverCluster(3, { retryLostProposals: true, transport });
  await cluster.elect(1n);
  const committed = cluster.propose(3n, 'committed');
  await run(cluster, 1, ({ to }) => to === 3n);
  const delayed = cluster.propose(3n, 'delayed');
  const late = await run(cluster, 40, involves(1n));
  expect([await stateOf(committed), await stateOf(delayed)]).toEqual([2, 'LEADER_CHANGED']);
  expect(late.filter(({ type }) => type === 'propose')).toMatchObject([{ term: 0 }]);
  expect(cluster.host(3n).list).toEqual(['committed']);
});

it('does not retry what was aborted, declined or meant for one term', async () => {
  const cluster = await start({ retryLostProposals: (id) => id !== 4n });
  const abort = new AbortController();
  const outcomes = [...'abcde'].map((text) => cluster.propose(1n, text, text === 'b' ? abort.signal : undefined));
  outcomes.push(cluster.host(1n).driver.proposeInTerm(9n, command(9n, 'f'), 1));
  outcomes.at(-1)!.catch(() => {});
  await run(cluster, 40, involves(1n));
  abort.abort('aborted');
  await run(cluster, 3);
  expect(await Promise.all(outcomes.map(stateOf))).toEqual([3, 'aborted', 4, 'LEADER_CHANGED', 5, 'LEADER_CHANGED']);
  expect(cluster.host(2n).list).toEqual([...'ace']);
});

it('gives up at the original deadline', async () => {
  const cluster = await start({ waitTicks: 30 });
  const outcome = cluster.propose(1n, 'a');
  await run(cluster, 31, involves(1n));
  expect(await stateOf(outcome)).toBe('LEADER_CHANGED');
  await run(cluster, 20);
  expect(cluster.host(1n).list).toEqual([]);
});
