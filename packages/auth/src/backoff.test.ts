import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Backoff } from './backoff.js';

const options = { freeFailures: 2, firstMs: 100, maxMs: 1000, forgetMs: 5000 };

it('the delay doubles after the free failures, up to the maximum', () => {
  const backoff = new Backoff(options);
  const waits = [];
  for (let i = 0; i < 8; i++) {
    backoff.failed('ann', 0);
    waits.push(backoff.waitMs('ann', 0));
  }
  expect(waits).toEqual([0, 0, 100, 200, 400, 800, 1000, 1000]);
  expect(backoff.waitMs('ann', 999)).toBe(1);
  expect(backoff.waitMs('ann', 1000)).toBe(0);
  expect(backoff.waitMs('bob', 0)).toBe(0);
  backoff.succeeded('ann');
  expect(backoff.waitMs('ann', 0)).toBe(0);
});

it('removes parties after a while, and keeps a limited number', () =>
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.constantFrom('a', 'b', 'c', 'd'), fc.nat(3000))), (failures) => {
      const backoff = new Backoff({ ...options, maxParties: 3 });
      let nowMs = 0;
      for (const [party, passedMs] of failures) {
        nowMs += passedMs;
        backoff.failed(party, nowMs);
        expect(backoff.size).toBeLessThanOrEqual(3);
        expect(backoff.waitMs(party, nowMs + 5000)).toBe(0);
      }
    }),
  ));
