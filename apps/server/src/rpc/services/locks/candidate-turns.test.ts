import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { CandidateTurns } from './candidate-turns.js';

it.each([
  [0, 64],
  [80, 10],
])('with pauses of %d ms, %d of a burst of candidates have begun after 100 ms', async (pauseMs, expected) => {
  const clock = new ManualClock();
  const turns = new CandidateTurns(clock, () => pauseMs);
  let begun = 0;
  for (let i = 0; i < 1000; i++) void turns.run('client', () => new Promise(() => void begun++));
  for (let ms = 0; ms <= 100; ms++) await clock.advance(ms === 0 ? 0 : 1);
  expect(begun).toBe(expected);
});
