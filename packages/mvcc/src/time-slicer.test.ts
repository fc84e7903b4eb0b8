import { Deferred } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { afterEach, expect, it, vi } from 'vitest';
import { TimeSlicer } from './time-slicer.js';

afterEach(() => void vi.restoreAllMocks());

it('a pause keeps the process alive, which would otherwise end with code 0 in the middle of an awaited call', async () => {
  const set = vi.spyOn(globalThis, 'setTimeout');
  const paused = new TimeSlicer(systemClock).yield();
  expect(set.mock.results.map(({ value }) => value.hasRef())).toEqual([true]);
  await paused;
});

it('a pause that is interrupted leaves no timer', async () => {
  const cancel = vi.fn();
  const interrupt = new Deferred<void>();
  const paused = new TimeSlicer({ ...systemClock, after: () => ({ cancel }) }).yield(60_000, interrupt.promise);
  interrupt.resolve();
  await paused;
  expect(cancel).toHaveBeenCalled();
});
