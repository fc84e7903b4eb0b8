/** Previous values that are far larger than their events, or slow to read. */
import { describe, expect, it, vi } from 'vitest';
import { all, prefix } from '../../src/range.js';
import { WatchHub } from '../../src/watch/watch-hub.js';
import { ScriptedHistory } from './scripted-history.js';
import { turn, until } from './watch-scenario.js';

const KEYS = Array.from({ length: 40 }, (_, i) => `k${i}`);
const DELETE_REVISIONS = KEYS.map((_, i) => i + 3);

function open() {
  const history = new ScriptedHistory();
  const hub = new WatchHub(history, history.clock, { batchMaxBytes: 10_000 });
  hub.publish(2, history.write(KEYS.map((key) => ({ type: 'put', key }))));
  return {
    history,
    deleteEach() {
      for (const key of KEYS) hub.publish(history.revision + 1, history.write([{ type: 'delete', key }]));
    },
    /** Takes one batch for each notification, as a server does. @returns the revisions of each batch so far */
    follow(range = all()) {
      const batches: number[][] = [];
      const onReadable = (): void => {
        const batch = watcher.take();
        if (batch?.kind === 'events') batches.push(batch.events.map(({ kv }) => kv.modRevision));
      };
      const watcher = hub.watch({ range, startRevision: 3, prevKv: true, consumer: { onReadable } });
      return batches;
    },
  };
}

describe.each(['synced', 'unsynced'])('%s watchers', (state) => {
  it('get batches that are limited by the size of the previous values', async () => {
    const { history, deleteEach, follow } = open();
    vi.spyOn(history, 'at').mockReturnValue(new Uint8Array(5000));
    if (state === 'unsynced') deleteEach();
    const batches = follow();
    if (state === 'synced') deleteEach();
    await turn();
    expect(batches.map(({ length }) => length)).toEqual(Array(20).fill(2));
    expect(batches.flat()).toEqual(DELETE_REVISIONS);
  });

  it('let the event loop run between slow reads, and take turns', async () => {
    const { history, deleteEach, follow } = open();
    history.readMs = 10;
    // Too large to be shared: each watcher reads them.
    const read = history.at.bind(history);
    const at = vi.spyOn(history, 'at').mockImplementation((...args) => read(...args) && new Uint8Array(500));
    if (state === 'unsynced') deleteEach();
    const followers = [follow(), follow(prefix('k'))];
    if (state === 'synced') deleteEach();
    const progress: number[][] = [];
    await until(() => {
      progress.push(followers.map(({ length }) => length));
      expect(at.mock.calls.length).toBeLessThanOrEqual(10);
      at.mockClear();
      return followers.every((batches) => batches.flat().length === KEYS.length);
    });
    for (const batches of followers) expect(batches.flat()).toEqual(DELETE_REVISIONS);
    for (const [one, other] of progress) expect(Math.abs(one! - other!)).toBeLessThanOrEqual(1);
  });
});

it.each([
  [100, 1],
  [5000, 2],
])('reads previous values of %i bytes %i times for two groups: buffers do not count them', async (bytes, times) => {
  const { history, deleteEach, follow } = open();
  const at = vi.spyOn(history, 'at').mockReturnValue(new Uint8Array(bytes));
  follow();
  follow(prefix('k'));
  deleteEach();
  await turn();
  expect(at).toHaveBeenCalledTimes(times * KEYS.length);
});
