import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { ReadPacer } from './read-pacer.js';

/** @returns the time on the clock that the reads take, if the disk takes none */
async function durationOf(reads: number, bytesPerRead: number, responses = 1, timeoutMs = Infinity): Promise<number> {
  const clock = new ManualClock();
  let receivedBytes = 1;
  const pacer = new ReadPacer(clock, () => receivedBytes);
  const startedMs = clock.monotonic();
  const read = async (): Promise<void> => {
    const pause = pacer.forResponse(startedMs + timeoutMs)(async (waiting) => void (await waiting));
    for (let i = 0; i < reads; i++, receivedBytes += bytesPerRead) await pause(Promise.resolve());
  };
  let isDone = false;
  void Promise.all(Array.from({ length: responses }, read)).then(() => (isDone = true));
  for (await clock.advance(0); !isDone; ) await clock.advance(0.5);
  return clock.monotonic() - startedMs;
}

it('large responses share one rate of reads while other requests arrive', async () => {
  expect(await durationOf(516, 1)).toBe(750);
  expect(await durationOf(266, 1, 2)).toBe(750);
});

it('rests take a small share of the timeout of a call, however many responses there are', async () => {
  expect(await durationOf(5000, 1, 1, 5000)).toBeLessThan(252);
  expect(await durationOf(5000, 1, 50, 5000)).toBeLessThan(252);
  expect(await durationOf(516, 1, 1, 60_000)).toBe(750);
});

it('a small response never rests, and a large one only until the other clients are idle', async () => {
  expect(await durationOf(16, 1)).toBe(0);
  expect(await durationOf(516, 0)).toBeLessThan(102);
});

it.each([
  [0, [1.5, 1.5]],
  [2, [9.5, 9.1]],
  [300, [21.5, 20.5]],
])(
  'after a rest that ended %d ms late, the next ones take %j ms, and later ones no longer',
  async (lateMs, expectedMs) => {
    let [nowMs, receivedBytes] = [0, 0];
    const rests: number[] = [];
    const after = (delayMs: number, callback: () => void) => {
      nowMs += delayMs + (rests.push(delayMs) === 1 ? lateMs : 0);
      callback();
      return {};
    };
    const pacer = new ReadPacer({ monotonic: () => nowMs, after } as never, () => ++receivedBytes);
    const pause = pacer.forResponse()(async (waiting) => void (await waiting));
    for (let i = 0; i < 250; i++) await pause(Promise.resolve());
    expect([...rests.slice(0, 3), rests.at(-1)]).toEqual([1.5, ...expectedMs, 1.5].map((ms) => expect.closeTo(ms)));
  },
);
