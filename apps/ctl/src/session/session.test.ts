import { expect, it } from 'vitest';
import { keepaliveOf } from './session.js';

/** The default of `--grpc-keepalive-min-time`. */
const SERVER_MIN_MS = 5000;

it.each([0, 1, 2000, SERVER_MIN_MS])('--keepalive-time of %i ms pings less often than servers allow', (timeMs) => {
  expect(keepaliveOf({ timeMs, timeoutMs: 6000 }).time).toBeGreaterThanOrEqual(2 * SERVER_MIN_MS);
});

it('keeps longer times, and waits for an answer also with a timeout of 0', () => {
  expect(keepaliveOf({ timeMs: 60_000, timeoutMs: 0 })).toEqual({ time: 60_000, timeout: 20_000 });
});
