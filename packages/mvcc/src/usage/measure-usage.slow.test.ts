import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodePut, encodeTombstone } from '../codec.js';
import { single } from '../range.js';
import { MvccStore } from '../store.js';
import { openMemoryBackend } from '../testing/memory-backend.js';
import type { Key } from '../types.js';
import type { Amount, UsageEntry, UsageOptions } from './types.js';

interface Version {
  readonly key: Key;
  readonly main: number;
  readonly bytes: number;
  readonly isPut: boolean;
}

/** A store, and a list of all that was ever written to it. */
async function openRecorded() {
  const [disk, clock] = [new MemoryFileSystem(), new ManualClock()];
  const open = async () => {
    const backend = await openMemoryBackend({ clock }, disk);
    return { backend, store: await MvccStore.open({ backend, clock }) };
  };
  let { backend, store } = await open();
  const versions: Version[] = [];
  const settle = async (done: Promise<unknown>): Promise<void> => {
    let isDone = false;
    void done.finally(() => (isDone = true));
    while (!isDone) {
      await new Promise(setImmediate);
      await clock.advance(10);
    }
  };
  return {
    versions,
    get store() {
      return store;
    },
    put(key: Key, length: number): void {
      store.put(key, new Uint8Array(length));
      const { createRevision, modRevision: main, version, value } = store.range(single(key)).kvs[0]!;
      versions.push({ key, main, isPut: true, bytes: encodePut(key, createRevision, main, version, value, 0n).length });
    },
    delete(key: Key): void {
      const { revision: main, deleted } = store.deleteRange(single(key));
      if (deleted > 0) versions.push({ key, main, isPut: false, bytes: encodeTombstone(key).length });
    },
    compact(back: number): void {
      const revision = store.revision - back;
      if (revision > Math.max(store.compactedRevision, 0)) store.compact(revision).done.catch(() => {});
    },
    commit: () => settle(backend.commit()),
    defragment: () => settle(store.compacted().then(() => backend.defragment())),
    async reopen(): Promise<void> {
      await settle(store.close().then(() => backend.close()));
      ({ backend, store } = await open());
    },
  };
}

/** The reference model: it looks at every version, and splits names by itself. */
function naiveUsage(
  all: readonly Version[],
  compacted: number,
  { prefix = '', from = '', sinceRevision = Number.POSITIVE_INFINITY }: UsageOptions,
): readonly UsageEntry[] {
  const names = new Map<Key, Map<Key, Version[]>>();
  for (const version of all.filter(({ key }) => key.startsWith(prefix) && key >= from)) {
    const name =
      prefix + (/^(\/[^/]*|[^/]+)\//s.exec(version.key.slice(prefix.length))?.[0] ?? version.key.slice(prefix.length));
    const keys = names.get(name) ?? names.set(name, new Map()).get(name)!;
    (keys.get(version.key) ?? keys.set(version.key, []).get(version.key)!).push(version);
  }
  const amountOf = (versions: readonly Version[]): Amount => ({
    count: versions.length,
    bytes: versions.reduce((sum, { bytes }) => sum + bytes, 0),
    isEstimate: false,
  });
  return [...names.keys()].sort().flatMap((key): UsageEntry[] => {
    const lists = [...names.get(key)!.values()];
    const kept = lists.flatMap((list) =>
      list.filter(
        ({ main, isPut }, i) => main > compacted || (isPut && (list[i + 1]?.main ?? compacted + 1) > compacted),
      ),
    );
    if (kept.length === 0) return [];
    const current = new Set(lists.map((list) => list.at(-1)!).filter(({ isPut }) => isPut));
    return [
      {
        kind: /.\/$/s.test(key.slice(prefix.length)) ? 'folder' : 'key',
        key,
        current: amountOf([...current]),
        history: amountOf(kept.filter((version) => !current.has(version))),
        written: amountOf(kept.filter(({ main }) => main > Math.max(sinceRevision, compacted))),
      },
    ];
  });
}

const key = fc.string({ unit: fc.constantFrom('a', 'b', '/', '\xff'), minLength: 1, maxLength: 4 });
const change = fc.oneof(
  { weight: 8, arbitrary: fc.tuple(fc.constant('put'), key, fc.constantFrom(0, 7, 300, 20_000, 70_000)) },
  { weight: 3, arbitrary: fc.tuple(fc.constant('delete'), key) },
  { weight: 1, arbitrary: fc.tuple(fc.constant('compact'), fc.nat(6)) },
);
const step = fc.oneof(
  { weight: 6, arbitrary: change },
  { weight: 1, arbitrary: fc.tuple(fc.constantFrom('commit', 'defragment', 'reopen')) },
);

type Recorded = Awaited<ReturnType<typeof openRecorded>>;

function run(recorded: Recorded, [name, ...args]: readonly [string, ...unknown[]]): unknown {
  return (recorded[name as 'put'] as (...args: unknown[]) => unknown)(...args);
}

it('is that of the reference model when it began, whatever is written and compacted meanwhile', async () => {
  const options = fc.record({
    prefix: fc.constantFrom('', '', 'a', 'a/', '/', '\xff'),
    from: fc.constantFrom('', '', 'a/a', 'b'),
    sinceRevision: fc.nat(30),
  });
  const steps = fc.array(step, { maxLength: 60, size: 'max' });
  await fc.assert(
    fc.property(steps, fc.array(change), options, async (before, meanwhile, options) => {
      const recorded = await openRecorded();
      for (const each of before) await run(recorded, each);
      const { store, versions } = recorded;
      const expected = { revision: store.revision, entries: naiveUsage(versions, store.compactedRevision, options) };
      const rest = meanwhile.values();
      const pause = async (): Promise<void> => {
        const { value } = rest.next();
        if (value !== undefined) run(recorded, value);
      };
      expect(await store.scan.usage(options, undefined, pause)).toEqual(expected);
    }),
    { numRuns: 100 },
  );
});

it('pauses among the versions of one key, and keeps them from a compaction', async () => {
  const recorded = await openRecorded();
  for (let i = 0; i < 12_000; i++) recorded.put(i % 4 === 0 ? `a/${i}` : 'a/hot', i % 50);
  recorded.compact(11_000);
  await recorded.reopen();
  const { store, versions } = recorded;
  const expected = naiveUsage(versions, store.compactedRevision, {});
  const lookedAt: number[] = [];
  const pause = async (): Promise<void> => {
    if (lookedAt.push(store.revision) > 20) return;
    recorded.put('a/hot', 1);
    recorded.compact(0);
    await recorded.commit();
  };
  const { entries } = await store.scan.usage({ maxSamples: 20_000 }, undefined, pause);
  expect(entries).toEqual(expected);

  const hot = await openRecorded();
  for (let i = 0; i < 6000; i++) hot.put('hot', 0);
  let pauses = 0;
  await hot.store.scan.usage({ maxSamples: 1 }, undefined, async () => void pauses++);
  expect(pauses).toBeGreaterThan(5);
});

it('has the rest in one entry, from which the next ones begin', async () => {
  const recorded = await openRecorded();
  for (const name of ['a', 'b/1', 'b/2', 'c/1', 'c/2', 'd']) recorded.put(name, 1);
  const page = async (from: Key): Promise<readonly string[]> => {
    const { entries } = await recorded.store.scan.usage({ from, maxEntries: 2 });
    return entries.map(({ kind, key, current }) => `${kind} ${key} ${current.count}`);
  };
  expect(await page('')).toEqual(['key a 1', 'folder b/ 2', 'rest c/1 3']);
  expect(await page('c/1')).toEqual(['folder c/ 2', 'key d 1']);
  for (const first of 'xyz') recorded.put(first.repeat(600_000), 1);
  const { entries } = await recorded.store.scan.usage({ from: 'x' });
  expect(entries.map(({ kind }) => kind)).toEqual(['key', 'key', 'rest']);
});

it('says what is estimated, and misses no long values among many short ones', async () => {
  const recorded = await openRecorded();
  for (let i = 0; i < 20_000; i++) {
    // A sample of every nth key would have only one of the two lengths.
    recorded.put(`even/${10_000 + i}`, i % 2 === 0 ? 10 : 200);
    recorded.put(`skewed/${i}`, i % 5000 === 1 ? 1_000_000 : i % 500 === 2 ? 40_000 : 20);
  }
  recorded.put('tiny/a', 5);
  for (const prepare of [recorded.commit, recorded.reopen]) {
    await prepare();
    const { entries } = await recorded.store.scan.usage({ maxSamples: 1000 });
    const expected = naiveUsage(recorded.versions, -1, {});
    expect(entries.map(({ current }) => current.isEstimate)).toEqual([true, true, false]);
    for (const [i, { current }] of entries.entries()) {
      expect(current.count).toBe(expected[i]!.current.count);
      expect(Math.abs(current.bytes / expected[i]!.current.bytes - 1)).toBeLessThan(0.1);
    }
  }
});
