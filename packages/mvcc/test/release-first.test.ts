/** `MvccStore.replace` with the option `releaseFirst`. */
import { setImmediate as turn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Deferred, fromLatin1, toLatin1 } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { beforeEach, expect, it, vi } from 'vitest';
import type { Backend } from '../src/backend/backend.js';
import { all } from '../src/range.js';
import { MvccStore } from '../src/store.js';
import { openMemoryBackend } from '../src/testing/memory-backend.js';

const clock = new ManualClock();
let [old, next]: Backend[] = [];
let store: MvccStore;
let released: Deferred<void>;
let mayLoad: Deferred<void>;

const open = (backend: Backend): Promise<MvccStore> => MvccStore.open({ backend, clock, attached: () => [] });

/** One key, whose value is its revision. */
async function backendAt(revision: number): Promise<Backend> {
  const backend = await openMemoryBackend({ clock });
  const filled = await open(backend);
  while (filled.revision < revision) filled.put('k', fromLatin1(`${filled.revision + 1}`));
  await clock.until(filled.close());
  return backend;
}

function replace(waitForReads: boolean, signal = new AbortController().signal): Promise<void> {
  const onReleased = (): Promise<void> => {
    released.resolve();
    return mayLoad.promise;
  };
  return store.replace(next!, { signal, releaseFirst: { waitForReads, onReleased } });
}

beforeEach(async () => {
  [old, next] = [await backendAt(3), await backendAt(5)];
  [released, mayLoad] = [new Deferred(), new Deferred()];
  store = await open(old);
  return () => clock.until(store.close());
});

it('the old index is garbage before the new one is built, even with callers waiting', async () => {
  const index = store.cached.run(
    ({ index }) => new WeakRef(index),
    (reference) => reference,
  ) as WeakRef<object>;
  const waiting = [store.compact(2).done.catch(() => {}), store.compacted(), replace(true)];
  await clock.until(released.promise);
  await turn();
  setFlagsFromString('--expose-gc');
  runInNewContext('gc')();
  expect(index.deref() === undefined).toBe(true);
  mayLoad.resolve();
  await clock.until(Promise.all(waiting));
});

it('reads and watchers wait for the new state, and never see an empty one', async () => {
  const watcher = store.watch({ range: all(), prevKv: true });
  store.put('k', fromLatin1('4'));
  const replaced = replace(true);
  await clock.until(released.promise);
  expect(() => store.range(all())).toThrow('released its index');
  expect(() => store.cached.getEncoded('k')).toThrow('released its index');
  expect(watcher.take()).toBeUndefined();
  const reads = Promise.all([store.rangeInSlices(all()), store.cached.rangeEncoded(all()), store.hash(), store.paused]);
  mayLoad.resolve();
  await clock.until(replaced);
  expect(await clock.until(reads)).toMatchObject([
    { revision: 5, count: 1 },
    { count: 1 },
    { hashRevision: 5 },
    undefined,
  ]);
  const previous: string[] = [];
  while (previous.length < 2) {
    const batch = await vi.waitUntil(() => watcher.take());
    if (batch.kind === 'events') previous.push(...batch.events.map(({ prevKv }) => toLatin1(prevKv!.value)));
  }
  expect(previous).toEqual(['3', '4']);
});

it.each([true, false])('a read in progress ends with the old state (waitForReads: %s)', async (waitForReads) => {
  const pinned = store.pin();
  const [onReleased, onReplaced] = [vi.fn(), vi.fn()];
  void released.promise.then(onReleased);
  mayLoad.resolve();
  const replaced = replace(waitForReads).then(onReplaced);
  await (waitForReads ? clock.advance(1000) : clock.until(store.paused!));
  expect(onReleased).toHaveBeenCalledTimes(waitForReads ? 0 : 1);
  expect(await clock.until(pinned.count(all()))).toBe(1);
  expect(onReplaced).not.toHaveBeenCalled();
  pinned.release();
  await clock.until(replaced);
  expect(store.revision).toBe(5);
});

it('an abort fails the reads that wait, and leaves the old backend whole', async () => {
  const aborting = new AbortController();
  const replaced = replace(true, aborting.signal);
  await clock.until(released.promise);
  const outcomes = Promise.allSettled([replaced, store.rangeInSlices(all())]);
  aborting.abort('stop');
  mayLoad.resolve();
  expect(await clock.until(outcomes)).toMatchObject([{ reason: 'stop' }, { reason: { code: 'CLOSED' } }]);
  await clock.until(store.close());
  store = await open(old!);
  expect(store.range(all())).toMatchObject({ revision: 3, count: 1 });
});
