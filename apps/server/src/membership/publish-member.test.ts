import { type Member, Membership } from '@kontiki/cluster';
import { noopLogger, SeededRandom } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { publishMember, republishLostAttributes } from './publish-member.js';

const noStore = { saveMember() {}, removeMember() {}, saveClusterVersion() {}, saveDowngrade() {} };
const self: Member = { id: 7n, peerUrls: ['http://a:1'], isLearner: true, name: '', clientUrls: [] };

function publishing(members: readonly Member[], propose: () => Promise<void>) {
  const clock = new ManualClock();
  const membership = new Membership(1n, noStore, { members, removed: [], clusterVersion: undefined });
  const end = new AbortController();
  const warnings: string[] = [];
  const state = { attempts: 0, over: false };
  const over = publishMember({
    memberId: 7n,
    membership,
    name: 'm7',
    clientUrls: ['http://a:2'],
    propose() {
      state.attempts++;
      return propose();
    },
    clock,
    random: new SeededRandom(1),
    logger: { ...noopLogger, warn: (message) => void warnings.push(message) },
    signal: end.signal,
  }).then(() => {
    state.over = true;
  });
  return { clock, membership, end, warnings, state, over };
}

it('a failed proposal is repeated after a delay, and logged once', async () => {
  const { clock, state, warnings, end, over } = publishing([self], () =>
    Promise.reject(new Error('too many requests')),
  );
  await clock.advance(0);
  // The event loop is not blocked by it.
  for (let i = 0; i < 100; i++) await new Promise((resolve) => setImmediate(resolve));
  expect(state.attempts).toBe(1);
  await clock.advance(60_000);
  expect(state.attempts).toBeGreaterThan(10);
  expect(state.attempts).toBeLessThan(200);
  expect(warnings).toHaveLength(1);
  end.abort();
  await over;
  expect(clock.pending).toBe(0);
});

it('a joining member publishes its attributes when its own addition is applied', async () => {
  const { clock, membership, state, over } = publishing([], async () => {});
  await clock.advance(60_000);
  expect(state.attempts).toBe(0);
  membership.restore({ members: [self], removed: [], clusterVersion: '3.7.0' });
  await over;
  expect(state.attempts).toBe(1);
});

it('ends if the member stops before it has joined', async () => {
  const { end, over, state } = publishing([], async () => {});
  end.abort();
  await over;
  expect(state.attempts).toBe(0);
});

it.each([
  ['what the member says of itself is published', { name: 'm7', clientUrls: ['http://a:2'] }, false, 1],
  ['a member that has never started stays unknown', {}, false, 0],
  ['another member at its address is not believed', { id: 8n, name: 'm8', clientUrls: ['http://a:2'] }, false, 0],
  ['a publication that was only not applied yet is not replaced', { name: 'm7', clientUrls: ['http://a:2'] }, true, 0],
])('lost attributes: %s', async (_, said, isOnItsWay, count) => {
  const membership = new Membership(1n, noStore, { members: [self], removed: [], clusterVersion: undefined });
  const proposed: unknown[] = [];
  await republishLostAttributes({
    membership,
    unpublished: [self],
    membersOf: async () => [{ ...self, ...said }],
    async readBarrier() {
      if (isOnItsWay) membership.setAttributes(7n, 'm7', ['http://newer:2']);
    },
    propose: async (...attributes) => proposed.push(attributes),
    logger: noopLogger,
  });
  expect(proposed).toEqual(Array(count).fill(['m7', ['http://a:2'], 7n]));
});
