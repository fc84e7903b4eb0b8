import { getEventListeners } from 'node:events';
import { describe, expect, it } from 'vitest';
import { SeededRandom } from '../ports/random.js';
import { ManualClock } from '../testing/manual-clock.js';
import { backoffMs, pause, retry } from './retry.js';

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
const backoff = { firstMs: 100, maxMs: 1000 };

describe('backoffMs', () => {
  it('doubles up to the maximum, with jitter of at most half', () => {
    const random = new SeededRandom(1);
    for (const [i, longestMs] of [100, 200, 400, 800, 1000, 1000].entries()) {
      for (let chance = 0; chance < 200; chance++) {
        const ms = backoffMs(backoff, i + 1, random);
        expect(ms).toBeGreaterThanOrEqual(longestMs / 2);
        expect(ms).toBeLessThanOrEqual(longestMs);
      }
    }
  });

  it('is a valid delay for any options and any number of failures', () => {
    const random = new SeededRandom(1);
    expect(backoffMs({ firstMs: 0, maxMs: 0 }, 1, random)).toBeGreaterThanOrEqual(1);
    expect(backoffMs(backoff, 100_000, random)).toBeLessThanOrEqual(1000);
  });
});

describe('retry', () => {
  it('yields to the event loop between attempts that fail immediately', async () => {
    const clock = new ManualClock();
    let attempts = 0;
    const failures: number[] = [];
    const done = retry(
      async () => {
        if (++attempts < 4) throw new Error('not yet');
        return 'there';
      },
      { clock, random: new SeededRandom(1), backoff, onFailure: (_, count) => failures.push(count) },
    );
    for (let expected = 1; expected <= 4; expected++) {
      // There is no further attempt before time has passed, however often the event loop runs.
      for (let i = 0; i < 5; i++) await turn();
      expect(attempts).toBe(expected);
      clock.advanceSync(backoff.maxMs);
    }
    expect(await done).toBe('there');
    expect(failures).toEqual([1, 2, 3]);
  });

  it('rejects with the reason of its signal, also during a delay, and cancels the timer', async () => {
    const clock = new ManualClock();
    const end = new AbortController();
    let attempts = 0;
    const attempt = async (): Promise<void> => {
      attempts++;
      throw new Error('never');
    };
    const options = { clock, random: new SeededRandom(1), backoff, signal: end.signal };
    const ended = expect(retry(attempt, options)).rejects.toThrow('stopped');
    await turn();
    expect(clock.pending).toBe(1);
    end.abort(new Error('stopped'));
    await ended;
    expect(clock.pending).toBe(0);
    await expect(retry(attempt, options)).rejects.toThrow('stopped');
    expect(attempts).toBe(1);
  });

  it('rejects with an error thrown by onFailure', async () => {
    const options = {
      clock: new ManualClock(),
      random: new SeededRandom(1),
      backoff,
      onFailure: (error: unknown) => {
        throw error;
      },
    };
    await expect(retry(() => Promise.reject(new Error('for good')), options)).rejects.toThrow('for good');
  });
});

it('waits for the delay, and removes its listener from the signal', async () => {
  const clock = new ManualClock();
  const end = new AbortController();
  let over = false;
  const paused = pause(clock, 5, end.signal).then(() => {
    over = true;
  });
  await clock.advance(4);
  expect(over).toBe(false);
  clock.advanceSync(1);
  await paused;
  expect(getEventListeners(end.signal, 'abort')).toEqual([]);
});
