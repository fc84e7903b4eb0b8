import { fromLatin1, SeededRandom, toLatin1 } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { beforeAll, describe, expect, it } from 'vitest';
import { encodeKeyValue } from '../codec.js';
import { all, between, from } from '../range.js';
import { MvccStore } from '../store.js';
import { openMemoryBackend } from '../testing/memory-backend.js';
import { singleEntries } from '../testing/single-entries.js';
import type { EncodedRangeResult, KeyRange, RangeOptions, RangePart, RangeResult } from '../types.js';

/** A clock that advances with every call, so that all time slices are over at once. */
class RestlessClock extends ManualClock {
  #calls = 0;
  calls = 0;

  override monotonic(): number {
    this.calls++;
    return super.monotonic() + 10 * this.#calls++;
  }
}

const KEYS = 6000;
const name = (n: number): string => `k${String(n).padStart(5, '0')}`;

async function filled(keys: number = KEYS): Promise<{ store: MvccStore; clock: RestlessClock; random: SeededRandom }> {
  const clock = new RestlessClock();
  const backend = await openMemoryBackend({
    clock,
    commitIntervalMs: 1e9,
    commitBytes: 1e9,
    commitChanges: 1e9,
  });
  const store = await MvccStore.open({ backend, clock, compactionBatchLimit: 1e6 });
  const random = new SeededRandom(7);
  for (let i = 0; i < keys; i++) store.put(name((i * 7919) % keys), fromLatin1(String(random.int(1000))));
  for (let i = 0; i < keys; i++) store.put(name(random.int(keys)), fromLatin1(String(random.int(1000))));
  for (let i = 0; i < keys; i += 3) store.deleteRange({ start: name(i), end: null, single: true } as KeyRange);
  return { store, clock, random };
}

/** Converts a result to one line per entry. */
function digest({ kvs, ...rest }: RangeResult | EncodedRangeResult): string {
  const lines = kvs.map((one) => (one instanceof Uint8Array ? toLatin1(one) : toLatin1(encodeKeyValue(one))));
  return [JSON.stringify(rest), ...lines].join('\n');
}

describe('an asynchronous range read', () => {
  let world: Awaited<ReturnType<typeof filled>>;
  beforeAll(async () => {
    world = await filled();
  });

  it('returns the state as of the call, whatever is written meanwhile', async () => {
    const { store, clock, random } = world;
    const past = store.revision - 3000;
    const requests: [KeyRange, RangeOptions][] = [];
    for (const revision of [0, past]) {
      requests.push(
        [all(), { revision }],
        [from(name(2000)), { revision, limit: 3000, keysOnly: true }],
        [between(name(100), name(5000)), { revision, sortTarget: 'value', sortOrder: 'descend' }],
        [all(), { revision, sortTarget: 'version', sortOrder: 'ascend', limit: 100 }],
        [all(), { revision, sortOrder: 'descend', limit: 2500 }],
        [all(), { revision, minModRevision: 8000, limit: 700 }],
        [all(), { revision, countOnly: true }],
      );
    }
    let pauses = 0;
    for (const [range, options] of requests) {
      const expected = digest(store.range(range, options));
      const encoded = digest(store.encoded.range(range, options));
      const both = Promise.all([store.rangeInSlices(range, options), store.encoded.rangeInSlices(range, options)]);
      let over = false;
      const disturb = async (): Promise<void> => {
        while (!over) {
          await new Promise<void>((resolve) => setImmediate(resolve));
          pauses++;
          const key = name(random.int(KEYS));
          if (random.int(3) === 0) store.deleteRange({ start: key, end: `${key}\0`, single: true });
          else store.put(key, fromLatin1('while it was read'));
          clock.advanceSync(1);
        }
      };
      const disturbed = disturb();
      const [sliced, slicedEncoded] = await both;
      over = true;
      await disturbed;
      expect(digest(sliced) === expected).toBe(true);
      expect(digest(singleEntries(slicedEncoded)) === encoded).toBe(true);
    }
    expect(pauses).toBeGreaterThan(1000);
  });

  it('is not affected by a later compaction, although new reads of that revision are rejected', async () => {
    const { store, clock } = await filled();
    const revision = store.revision - 50;
    // Compacts in the middle of the read.
    const requests: RangeOptions[] = [{ sortOrder: 'descend' }, { revision, sortOrder: 'descend' }];
    const expected = requests.map((options) => digest(store.encoded.range(all(), options)));
    const reads = requests.map((options) => store.encoded.rangeInSlices(all(), options));
    store.deleteRange(all());
    const { done } = store.compact(store.revision);
    await expect(store.rangeInSlices(all(), { revision })).rejects.toMatchObject({ code: 'COMPACTED' });
    const results = await clock.until(Promise.all(reads));
    expect(results.map((result) => digest(singleEntries(result)))).toEqual(expected);
    await clock.until(done);
    expect(store.range(all()).count).toBe(0);
  });

  it('does not delay compactions forever, even if reads follow each other', async () => {
    const { store, clock } = await filled(1000);
    let isCompacted = false;
    let reads = 0;
    const readOn = async (): Promise<void> => {
      for (; !isCompacted; reads++) await store.rangeInSlices(all());
    };
    const readers = [readOn()];
    for (let others = 0; others < 3; others++) {
      await new Promise<void>((resolve) => setImmediate(resolve));
      readers.push(readOn());
    }
    store.put('x', fromLatin1('1'));
    const { done } = store.compact(store.revision);
    await clock.until(done);
    isCompacted = true;
    await clock.until(Promise.all(readers));
    expect(reads).toBeGreaterThan(readers.length);
  });

  it('returns parts of one state, whatever is compacted while its revision is pinned', async () => {
    const { store, clock } = await filled(1000);
    const expected = store.encoded.range(all());
    const pinned = store.pin();
    store.deleteRange(all());
    const { done } = store.compact(store.revision);
    let isCompacted = false;
    void done.then(() => {
      isCompacted = true;
    });
    expect(() => store.pin(pinned.revision)).toThrow(expect.objectContaining({ code: 'COMPACTED' }));
    const kvs: Uint8Array[] = [];
    for (let rest: KeyRange | undefined = all(); rest !== undefined;) {
      const part: RangePart = await clock.until(pinned.rangePart(rest, { maxBytes: 10_000 }));
      expect(part.kvs.slice(0, -1).reduce((bytes, kv) => bytes + kv.length, 0)).toBeLessThan(10_000);
      kvs.push(...part.kvs);
      rest = part.rest;
    }
    expect(kvs.map((kv) => toLatin1(kv))).toEqual(expected.kvs.map((kv) => toLatin1(kv)));
    expect(await clock.until(pinned.count(all()))).toBe(expected.count);
    expect(isCompacted).toBe(false);
    pinned.release();
    pinned.release();
    await clock.until(done);
    await expect(pinned.count(all())).rejects.toMatchObject({ code: 'COMPACTED' });
    await expect(pinned.rangePart(all(), { maxBytes: 1 })).rejects.toMatchObject({ code: 'COMPACTED' });
  });

  it('continues when exactly its revision is compacted', async () => {
    const { store, clock } = await filled();
    const expected = digest(store.range(all()));
    const read = store.rangeInSlices(all());
    const { done } = store.compact(store.revision);
    store.deleteRange(all());
    expect(digest(await clock.until(read)) === expected).toBe(true);
    await clock.until(done);
    expect(store.range(all()).count).toBe(0);
  });

  it('ends if it is aborted or the store is closed', async () => {
    const { store, clock } = await filled();
    const controller = new AbortController();
    const reason = new Error('cancelled');
    const aborted = store.rangeInSlices(all(), {}, controller.signal).catch((error: unknown) => error);
    controller.abort(reason);
    expect(await clock.until(aborted)).toBe(reason);
    await expect(store.encoded.rangeInSlices(all(), {}, controller.signal)).rejects.toBe(reason);
    const late = store.rangeInSlices(all()).catch((error: unknown) => error);
    await clock.until(store.close());
    expect(await clock.until(late)).toMatchObject({ code: 'CLOSED' });
  });

  it('visits the keys of one revision, whatever is written meanwhile, with their values on request', async () => {
    const { store, clock } = world;
    for (const revision of [0, store.revision - 3000]) {
      const { kvs } = store.range(all(), { revision });
      const keys: string[] = [];
      const entries: string[] = [];
      const visits = Promise.all([
        store.scan.keys(all(), (key) => keys.push(key) > 0, { revision }),
        store.scan.keys(all(), (key, value) => entries.push(`${key} ${toLatin1(value())}`) > 0, { revision }),
      ]);
      store.put(`${name(KEYS - 1)}, written later`, fromLatin1('1'));
      store.deleteRange(between(name(KEYS - 100), name(KEYS - 50)));
      await clock.until(visits);
      expect(keys).toEqual(kvs.map(({ key }) => toLatin1(key)));
      expect(entries).toEqual(kvs.map(({ key, value }) => `${toLatin1(key)} ${toLatin1(value)}`));
    }
  });

  it('visits only what is asked for: it jumps ahead, never back, and ends', async () => {
    const { store, clock } = world;
    const range = between(name(1000), name(5000));
    const keys = store.range(range).kvs.map(({ key }) => toLatin1(key));
    const hundred = (key: string): string => key.slice(0, 4);
    const visit = async (next: (key: string, count: number) => string | boolean): Promise<readonly string[]> => {
      const visited: string[] = [];
      await clock.until(store.scan.keys(range, (key) => next(key, visited.push(key))));
      return visited;
    };
    const firstOfHundreds = keys.filter((key, i) => i === 0 || hundred(key) !== hundred(keys[i - 1]!));
    expect(await visit((key) => `${hundred(key)}~`)).toEqual(firstOfHundreds);
    expect(await visit((_key, count) => (count < 150 ? 'a' : false))).toEqual(keys.slice(0, 150));
  });

  it('checks the clock often enough for short time slices', async () => {
    const { store, clock } = world;
    const before = clock.calls;
    const { kvs } = await clock.until(store.rangeInSlices(all()));
    // Between two checks, 64 entries are read or decoded.
    expect(clock.calls - before).toBeGreaterThan((2 * kvs.length) / 64);
  });
});
