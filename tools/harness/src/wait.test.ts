import { afterEach, expect, it, vi } from 'vitest';
import { poll, until } from './wait.js';

afterEach(() => vi.restoreAllMocks());

it('returns the first result that is neither false nor undefined', async () => {
  const results = [false, undefined, 0, 1];
  expect(await until(async () => results.shift())).toBe(0);
});

it('gives up after the time limit, and says what it waited for', async () => {
  expect(await poll(() => false, { timeoutMs: 5 })).toBeUndefined();
  await expect(until(() => false, 'a leader', { timeoutMs: 5 })).rejects.toThrow('timed out waiting for: a leader');
});

it('does not count a suspension of the machine', async () => {
  let hours = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => hours * 3_600_000);
  expect(await poll(() => ++hours === 4)).toBe(true);
});
