import { noopLogger } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LagMonitor } from './lag-monitor.js';

/** What happens between two checks. */
const anyStep = fc.record({
  applies: fc.constantFrom<number>(0, 0, 0, 0, 0, 1, 100),
  otherApplies: fc.constantFrom<number>(0, 1, 5),
  responds: fc.constantFrom(true, true, true, false),
  mayBeStalled: fc.constantFrom(false, false, true),
  isAwaitingSnapshot: fc.constantFrom(false, false, false, true),
});
type Step = typeof anyStep extends fc.Arbitrary<infer T> ? T : never;
const anySteps = fc.array(anyStep, { maxLength: 40, size: 'max' });

const STUCK: Step = { applies: 0, otherApplies: 0, responds: true, mayBeStalled: false, isAwaitingSnapshot: false };
const times = (count: number, step: Partial<Step>): Step[] => Array(count).fill({ ...STUCK, ...step });

/** @returns whether the member is behind after each step */
async function run(steps: readonly Step[]): Promise<boolean[]> {
  let [own, other, now] = [0, 0, STUCK];
  let isAnnounced = false;
  const monitor = new LagMonitor({
    applied: () => own,
    isAwaitingSnapshot: () => now.isAwaitingSnapshot,
    findVotersAhead: async (applied) =>
      now.responds && other > applied ? [{ id: 1n, applied: other, mayBeStalled: now.mayBeStalled }] : [],
    logger: noopLogger,
  });
  monitor.onBehind(() => (isAnnounced = true));
  const states: boolean[] = [];
  for (now of steps) {
    other += now.otherApplies;
    own = Math.min(other, own + now.applies);
    isAnnounced = false;
    await monitor.check();
    if (monitor.isBehind && !states.at(-1)) expect(isAnnounced).toBe(true);
    states.push(monitor.isBehind);
  }
  return states;
}

it('finds a member behind that misses a single entry for ten seconds, whatever came before', () =>
  fc.assert(
    fc.asyncProperty(anySteps, async (steps) => {
      expect((await run([...steps, ...times(1, { otherApplies: 1 }), ...times(4, {})])).at(-1)).toBe(true);
    }),
  ));

it('never finds one behind that applies an entry now and then, however far it lags', () =>
  fc.assert(
    fc.asyncProperty(anySteps, async (steps) => {
      const slow = steps.map((step, i) => (i % 4 === 0 ? { ...step, applies: 1, otherApplies: 5 } : step));
      expect(await run(slow)).not.toContain(true);
    }),
  ));

it('nor one that receives a snapshot, or gets no response', () =>
  fc.assert(
    fc.asyncProperty(anySteps, async (steps) => {
      expect(await run(steps.map((step) => ({ ...step, isAwaitingSnapshot: step.responds })))).not.toContain(true);
    }),
  ));

it('counts a voter with a troubled disk only while it advances', async () => {
  const [stalled, slow] = [{ mayBeStalled: true }, { mayBeStalled: true, otherApplies: 1 }];
  expect(await run([...times(1, slow), ...times(20, stalled)])).not.toContain(true);
  expect((await run(times(6, slow))).at(-1)).toBe(true);
});

it.each([
  ['has caught up', times(1, { applies: 1000 })],
  ['has no recent evidence', times(5, { responds: false })],
])('a member is no longer behind when it %s', (_, last) =>
  fc.assert(
    fc.asyncProperty(anySteps, async (steps) => {
      expect((await run([...steps, ...last])).at(-1)).toBe(false);
    }),
  ),
);

it('stays behind while it catches up', async () => {
  const states = await run([...times(5, { otherApplies: 5 }), ...times(25, { applies: 1 })]);
  expect(states.slice(4)).toEqual([...Array(25).fill(true), false]);
});
