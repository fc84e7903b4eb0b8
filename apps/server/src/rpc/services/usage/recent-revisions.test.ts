import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { RecentRevisions } from './recent-revisions.js';

it('has the longest of the last five minutes whose writes are all in the history', async () => {
  const clock = new ManualClock();
  const store = { revision: 0, compactedRevision: -1 };
  const recent = new RecentRevisions(store, clock);
  /** One write each second. */
  const write = async (seconds: number): Promise<void> => {
    for (let i = 0; i < seconds; i++) {
      store.revision++;
      await clock.advance(1000);
    }
  };
  await write(5);
  expect(recent.window).toBeUndefined();
  await write(12);
  expect(recent.window).toEqual({ sinceRevision: 5, durationMs: 12_000 });
  await write(585);
  expect(recent.window).toEqual({ sinceRevision: 305, durationMs: 297_000 });
  store.compactedRevision = 591;
  expect(recent.window).toEqual({ sinceRevision: 595, durationMs: 7000 });
  store.compactedRevision = 602;
  expect(recent.window).toBeUndefined();
});
