import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LoneRestore } from './lone-restore.js';
import { SilenceCounter } from './silence-counter.js';

/** @returns when the member may serve, from the time at which it began to listen */
async function servingTime(startMs: number, calledAtMs: number | undefined, named: string[][] = []): Promise<number> {
  const clock = new ManualClock();
  const beganMs = clock.monotonic();
  const silence = new SilenceCounter(clock);
  if (calledAtMs !== undefined) clock.after(calledAtMs, () => silence.noteCall());
  await clock.advance(startMs);
  silence.stop();
  const ports = { clock, logger: noopLogger, responds: async () => false, isUnpublished: () => true };
  const waiting = new LoneRestore({ ...ports, named, silentSteps: silence.steps }).wait(new AbortController().signal);
  const ended = waiting.then(() => clock.monotonic() - beganMs);
  await clock.advance(10_000);
  return ended;
}

it('serves only after two seconds without a call, of which its start can be a part', () =>
  fc.assert(
    fc.asyncProperty(fc.nat(6000), fc.option(fc.nat(6000), { nil: undefined }), async (startMs, earlierMs) => {
      const calledAtMs = earlierMs === undefined ? undefined : Math.max(0, startMs - earlierMs);
      const earliestMs = Math.max(startMs, (calledAtMs ?? 0) + 2000);
      const servedMs = await servingTime(startMs, calledAtMs);
      expect(servedMs).toBeGreaterThanOrEqual(earliestMs);
      expect(servedMs).toBeLessThanOrEqual(earliestMs + 500);
    }),
  ));

it('probes the members that its flags name for two seconds, however long its start was', async () => {
  expect(await servingTime(5000, undefined, [['http://other:2380']])).toBe(7000);
});
