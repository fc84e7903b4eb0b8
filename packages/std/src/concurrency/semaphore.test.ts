import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Permit, Semaphore } from './semaphore.js';

it('owners take turns, and a permit that is released while it waits is never granted', () => {
  const semaphore = new Semaphore(1);
  const first = semaphore.acquire(() => {});
  const order: string[] = [];
  const permits = ['a1', 'a2', 'a3', 'b1', 'b2', 'c1'].map((name) => {
    const permit: Permit = semaphore.acquire(() => order.push(name) && permit.release(), { owner: name[0] });
    return permit;
  });
  permits[1]!.release();
  first.release();
  expect(order).toEqual(['a1', 'b1', 'c1', 'a3', 'b2']);
});

it('grants what a plain queue grants', async () => {
  const steps = fc.array(
    fc.oneof(fc.record({ weight: fc.integer({ min: 1, max: 12 }) }), fc.record({ end: fc.nat() })),
  );
  await fc.assert(
    fc.property(steps, (history) => {
      const semaphore = new Semaphore(10);
      const all: { weight: number; state: 'waits' | 'runs' | 'ended'; permit: Permit }[] = [];
      for (const step of history) {
        if ('weight' in step) all.push({ ...step, state: 'waits', permit: semaphore.acquire(() => {}, step) });
        else if (all.length > 0) {
          const ending = all[step.end % all.length]!;
          ending.state = 'ended';
          ending.permit.release();
        }
        for (const next of all.filter(({ state }) => state === 'waits')) {
          const used = all.reduce((sum, { state, weight }) => sum + (state === 'runs' ? weight : 0), 0);
          if (used > 0 && used + next.weight > 10) break;
          next.state = 'runs';
        }
        expect(all.map(({ permit }) => permit.isGranted)).toEqual(all.map(({ state }) => state === 'runs'));
        expect(semaphore.hasWaiters).toBe(all.some(({ state }) => state === 'waits'));
      }
    }),
  );
});

it('work that fails returns its permit', async () => {
  const semaphore = new Semaphore(1);
  const results = [semaphore.run(() => Promise.reject(new Error('failed'))), semaphore.run(async () => 'done')];
  expect(await Promise.allSettled(results)).toMatchObject([{ status: 'rejected' }, { value: 'done' }]);
});
