import type { Member } from '@kontiki/cluster';
import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { ServerError } from '../errors.js';
import { learnerPromotion } from './learner-promotion.js';

const member = (id: bigint, isLearner: boolean): Member => ({
  id,
  isLearner,
  name: `m${id}`,
  peerUrls: [],
  clientUrls: [],
});

function taskFor(
  members: readonly Member[],
  afterMs = 10_000,
  rejects: () => boolean = () => false,
  isExplicit = true,
) {
  const clock = new ManualClock();
  const ready = new Set<bigint>();
  const promoted: bigint[] = [];
  const list = () => members.map((each) => (promoted.includes(each.id) ? { ...each, isLearner: false } : each));
  const task = learnerPromotion({
    afterMs,
    isExplicit,
    membership: { list, voters: () => list().filter(({ isLearner }) => !isLearner), rebuilds: () => [] },
    isReady: async (id) => ready.has(id),
    async promote(id) {
      if (rejects()) throw new ServerError('LearnerNotReady');
      promoted.push(id);
    },
    clock,
    logger: noopLogger,
  });
  task.start();
  return { clock, ready, promoted, task };
}

it('a learner is promoted when it has kept up for the whole time', async () => {
  const { clock, ready, promoted } = taskFor([member(1n, false), member(2n, true)]);
  ready.add(1n).add(2n);
  await clock.advance(8000);
  ready.delete(2n);
  await clock.advance(2000);
  ready.add(2n);
  await clock.advance(10_000);
  expect(promoted).toEqual([]);
  await clock.advance(2000);
  expect(promoted).toEqual([2n]);
});

it('the time begins anew with each leadership', async () => {
  const { clock, ready, promoted, task } = taskFor([member(2n, true)]);
  ready.add(2n);
  await clock.advance(5000);
  task.stop();
  await clock.advance(60_000);
  task.start();
  await clock.advance(9000);
  expect(promoted).toEqual([]);
  await clock.advance(3000);
  expect(promoted).toEqual([2n]);
});

it('of two learners that nobody has asked for, only the one votes that makes three voters of two', async () => {
  const members = [member(1n, false), member(2n, false), member(3n, true), member(4n, true)];
  const { clock, ready, promoted } = taskFor(members, 10_000, () => false, false);
  ready.add(3n).add(4n);
  await clock.advance(60_000);
  expect(promoted).toEqual([3n]);
});

it('a rejected promotion is repeated after the same time, and 0 disables all of it', async () => {
  let rejections = 0;
  const { clock, ready, promoted } = taskFor([member(2n, true)], 5000, () => rejections++ === 0);
  ready.add(2n);
  await clock.advance(9000);
  expect([rejections, promoted]).toEqual([1, []]);
  await clock.advance(6000);
  expect(promoted).toEqual([2n]);

  const off = taskFor([member(2n, true)], 0);
  off.ready.add(2n);
  await off.clock.advance(600_000);
  expect([off.promoted, off.clock.pending]).toEqual([[], 0]);
});
