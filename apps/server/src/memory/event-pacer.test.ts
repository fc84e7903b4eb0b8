import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { EventPacer } from './event-pacer.js';

const MIB = 2 ** 20;

/** Streams that each have one response of 1 MiB. */
function setUp(state: { free: number; queued: number }, count: number) {
  const clock = new ManualClock();
  const pacer = new EventPacer({
    clock,
    maxQueuedBytes: 320 * MIB,
    queuedBytes: () => state.queued,
    freeBytes: () => state.free,
    pauseMs: () => 0,
  });
  const sent: number[] = [];
  for (let stream = 0; stream < count; stream++) {
    const send = (): void => {
      if (!pacer.hasRoom) return pacer.wait(send);
      pacer.sent(MIB);
      sent.push(stream);
    };
    send();
  }
  return { clock, sent };
}

it.each([
  ['memory is free', { free: 1000 * MIB, queued: 0 }, 10],
  ['memory is short', { free: 64 * MIB, queued: 0 }, 2],
  ['much waits for clients', { free: 1000 * MIB, queued: 288 * MIB }, 1],
  ['nothing is left', { free: -MIB, queued: 400 * MIB }, 1],
])('while %s, a round has so many responses, and all streams get their turn in order', async (_, state, first) => {
  const { clock, sent } = setUp(state, 30);
  expect(sent).toHaveLength(first);
  await clock.advance(60_000);
  expect(sent).toEqual([...Array(30).keys()]);
});

it('clients that have stopped reading do not lengthen the rounds, unlike a queue that grows', async () => {
  const counts = [];
  for (const growth of [0, 1]) {
    let queued = 256 * MIB;
    const state = {
      free: 1000 * MIB,
      get queued() {
        return (queued += growth);
      },
    };
    const { clock, sent } = setUp(state, 100);
    await clock.advance(300);
    counts.push(sent.length);
  }
  expect(counts[0]).toBeGreaterThan(4 * counts[1]!);
});

it('sends faster than a small queue would allow, but only while clients keep up and memory is free', async () => {
  const sentIn = async (free: number, queued: number) => {
    const { clock, sent } = setUp({ free, queued }, 10_000);
    await clock.advance(200);
    return sent.length;
  };
  const limited = await sentIn(320 * MIB, 0);
  expect(await sentIn(2000 * MIB, 0)).toBeGreaterThan(2 * limited);
  expect(await sentIn(2000 * MIB, 32 * MIB)).toBeLessThanOrEqual(limited);
});
