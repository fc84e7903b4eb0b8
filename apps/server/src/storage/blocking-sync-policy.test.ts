import { expect, it } from 'vitest';
import { BlockingSyncPolicy } from './blocking-sync-policy.js';

it('lets the main thread sync only while requests arrive one at a time', () => {
  const policy = new BlockingSyncPolicy();
  const decisions = [0, 1, 2, 1, 1, 2, 1, 0, 1, 1, 1].map((requests) => {
    for (let i = 0; i < requests; i++) policy.requestReceived();
    return policy.takeDecision();
  });
  expect(decisions).toEqual([true, true, false, false, false, false, false, false, false, true, true]);
});
