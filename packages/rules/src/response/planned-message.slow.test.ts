/** Responses from plans equal the plain encoding of the reference model, whatever is written and compacted meanwhile. */
import {
  all,
  between,
  type KeyRange,
  MvccStore,
  type Op,
  type PlanReader,
  type RangeOptions,
  type Steps,
  single,
  type Txn,
} from '@kontiki/mvcc';
import { contains, NaiveStore } from '@kontiki/mvcc/internal';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { kv, rpc } from '@kontiki/proto';
import { concat, EMPTY, fromLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fromRangeResult, toProtoTxnResponse } from '../txn-conversion.js';
import { PlannedResponses } from '../watch/planned-responses.js';
import { type KvOutcome, measureResponse } from './kv-response.js';
import { PlannedMessage, type WholeMessage } from './planned-message.js';

/** More than two steps through the index. */
const KEYS = 1200;
const keyOf = (i: number): string => `k${String(i).padStart(4, '0')}`;
const only = (...success: Op[]): Txn => ({ compares: [], success, failure: [] });
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

const keys = fc.oneof(fc.nat(5), fc.nat(KEYS)).map(keyOf);
const ranges: fc.Arbitrary<KeyRange> = fc.oneof(
  keys.map(single),
  fc.tuple(keys, keys).map(([a, b]) => (a < b ? between(a, b) : between(b, a))),
  fc.constant(all()),
);
const bound = fc.oneof(fc.constant(0), fc.constant(0), fc.nat(30));
const rangeOptions: fc.Arbitrary<RangeOptions> = fc.record(
  {
    revision: bound,
    limit: fc.oneof(fc.nat(3), fc.nat(KEYS)),
    sortOrder: fc.constantFrom('none', 'ascend', 'descend'),
    sortTarget: fc.constantFrom('key', 'version', 'create', 'mod', 'value'),
    keysOnly: fc.boolean(),
    countOnly: fc.nat(5).map((n) => n === 3),
    minModRevision: bound,
    maxCreateRevision: bound,
  },
  { requiredKeys: [] },
);
const values = fc
  .tuple(fc.constantFrom(0, 3, 200, 20_000), fc.nat(3))
  .map(([length, byte]) => new Uint8Array(length).fill(byte));
const { txn: txns } = fc.letrec<{ txn: Txn; op: Op }>((tie) => ({
  op: fc.oneof(
    { maxDepth: 2 },
    fc.record({ kind: fc.constant('range' as const), range: ranges, options: rangeOptions }),
    fc.record({
      kind: fc.constant('put' as const),
      key: keys,
      value: values,
      lease: fc.constantFrom(0n, 7n),
      prevKv: fc.boolean(),
    }),
    fc.record({ kind: fc.constant('delete' as const), range: ranges, prevKv: fc.boolean() }),
    tie('txn').map((txn): Op => ({ kind: 'txn', txn })),
  ),
  txn: fc.array(tie('op'), { maxLength: 5 }).map((ops) => only(...ops)),
}));
const settings = fc.record({
  cacheBytes: fc.constantFrom(0, 2 ** 24),
  maxWholeBytes: fc.constantFrom(0, 0, 500, 2 ** 30),
  chunkBytes: fc.constantFrom(61, 1000, 2 ** 16),
  /** Applied between the steps of a response, each followed by a compaction. */
  meanwhile: fc.array(txns, { maxLength: 3 }),
});
type Settings = typeof settings extends fc.Arbitrary<infer Value> ? Value : never;

/** A store whose values are in its files, and its model. */
class Twins {
  readonly model = new NaiveStore();
  readonly clock = new ManualClock();
  store!: MvccStore;
  #meanwhile: Txn[] = [];
  #chunkBytes = 0;

  static async open({ cacheBytes, maxWholeBytes, chunkBytes, meanwhile }: Settings): Promise<Twins> {
    const twins = new Twins();
    const { clock } = twins;
    const disk = new MemoryFileSystem();
    const backend = await openMemoryBackend({ clock }, disk);
    twins.store = await MvccStore.open({ backend, clock });
    for (let round = 0; round < 12; round++) {
      const put = (i: number): Op => ({
        kind: 'put',
        key: keyOf((i * 7) % KEYS),
        value: fromLatin1(String(i % 13).repeat(i % 40)),
      });
      twins.write(only(...Array.from({ length: 130 }, (_, i) => put(round * 130 + i))));
    }
    await twins.store.close();
    await backend.close();
    twins.store = await MvccStore.open({
      backend: await openMemoryBackend({ clock, cacheBytes }, disk),
      clock,
      rangeCacheBytes: cacheBytes,
      watch: { plannedDeletes: 3, plannedBytes: maxWholeBytes },
    });
    twins.#meanwhile = [...meanwhile];
    twins.#chunkBytes = chunkBytes;
    return twins;
  }

  write(txn: Txn): void {
    expect(codeOf(() => this.store.plannedTxn(txn))).toBe(codeOf(() => this.model.txn(txn)));
  }

  async run<T>(reader: PlanReader, steps: Steps<T>): Promise<T> {
    reader.pin();
    const result = await reader.run(steps);
    const txn = this.#meanwhile.pop();
    if (txn === undefined) return result;
    this.write(txn);
    const { revision } = this.store;
    if (revision > this.store.compactedRevision) this.store.compact((this.model.compactedRevision = revision));
    // Time for the compaction to remove all that it may.
    for (let i = 0; i < 10; i++) await this.clock.advance(100);
    return result;
  }

  async bytesOf(reader: PlanReader, message: PlannedMessage | WholeMessage): Promise<Uint8Array> {
    const bytes = new Uint8Array(message.byteLength);
    if (!(message instanceof PlannedMessage)) message.writeTo(bytes, 0);
    else {
      for (let at = 0; at < bytes.length;)
        at += await this.run(reader, message.read(bytes.subarray(at, at + this.#chunkBytes)));
    }
    return bytes;
  }

  async respond(outcome: KvOutcome, oldestRevision: number, maxWholeBytes: number): Promise<string> {
    const reader = this.store.planned.reader(oldestRevision);
    const message = await this.run(reader, measureResponse(outcome, { reader, header: EMPTY, maxWholeBytes }));
    return hex(await this.bytesOf(reader, message).finally(() => reader.release()));
  }
}

function codeOf(run: () => unknown): unknown {
  try {
    return void run();
  } catch (error) {
    return (error as { code?: string }).code ?? error;
  }
}

it('a range has the bytes of the model, also from encoded leaves', () =>
  fc.assert(
    fc.property(settings, ranges, rangeOptions, async (set, range, options) => {
      const twins = await Twins.open(set);
      const { store, model } = twins;
      for (let times = 0; times < 3; times++) {
        const code = codeOf(() => model.range(range, options));
        if (code !== undefined) return void expect(codeOf(() => store.planned.range(range, options))).toBe(code);
        const expected = rpc.RangeResponse.encode({
          ...fromRangeResult(model.range(range, options)),
          header: undefined,
        });
        const read = store.planned.range(range, options);
        const bytes = await twins.respond(
          { kind: 'range', revision: store.revision, read },
          read.revision,
          set.maxWholeBytes,
        );
        expect(bytes).toBe(hex(expected.finish()));
      }
    }),
    { numRuns: 60 },
  ));

it('each operation of a transaction sees the changes before it, and no later ones', () =>
  fc.assert(
    fc.property(settings, txns, async (set, txn) => {
      const twins = await Twins.open(set);
      let expected!: rpc.TxnResponse;
      const code = codeOf(() => (expected = toProtoTxnResponse(twins.model.txn(txn))));
      if (code !== undefined) return void expect(codeOf(() => twins.store.plannedTxn(txn))).toBe(code);
      const { succeeded, results, oldestRevision } = twins.store.plannedTxn(txn);
      const bytes = await twins.respond({ kind: 'txn', succeeded, results }, oldestRevision, set.maxWholeBytes);
      expect(bytes).toBe(hex(rpc.TxnResponse.encode({ ...expected, header: undefined }).finish()));
    }),
    { numRuns: 100 },
  ));

it('a key with many versions is read at each point of a transaction', async () => {
  const twins = await Twins.open({ cacheBytes: 0, maxWholeBytes: 0, chunkBytes: 7, meanwhile: [] });
  const put = (i: number): Op => ({ kind: 'put', key: 'k', value: Uint8Array.of(i), prevKv: true });
  const txn = only(...Array.from({ length: 80 }, (_, i) => put(i)));
  const expected = rpc.TxnResponse.encode({ ...toProtoTxnResponse(twins.model.txn(txn)), header: undefined }).finish();
  const { results, oldestRevision } = twins.store.plannedTxn(txn);
  expect(await twins.respond({ kind: 'txn', succeeded: true, results }, oldestRevision, 0)).toBe(hex(expected));
});

it('many readers that evict what the others have fetched get their own bytes', async () => {
  const twins = await Twins.open({ cacheBytes: 0, maxWholeBytes: 0, chunkBytes: 50_000, meanwhile: [] });
  const { store, model, clock } = twins;
  const READERS = 40;
  for (let i = 0; i < 30 * READERS; i++)
    twins.write(only({ kind: 'put', key: keyOf(i), value: new Uint8Array(7000).fill(i) }));
  for (let i = 0; i < 10; i++) await clock.advance(100);
  const reading = Array.from({ length: READERS }, async (_, i) => {
    const range = between(keyOf(30 * i), keyOf(30 * i + 30));
    const read = store.planned.range(range);
    const expected = rpc.RangeResponse.encode({ ...fromRangeResult(model.range(range)), header: undefined });
    return (
      (await twins.respond({ kind: 'range', revision: read.revision, read }, read.revision, 0)) ===
      hex(expected.finish())
    );
  });
  expect(await Promise.all(reading)).toEqual(new Array(READERS).fill(true));
});

it('ranges that fit the caches one by one, but not together, do not fill them', async () => {
  const twins = await Twins.open({ cacheBytes: 2 ** 22, maxWholeBytes: 0, chunkBytes: 2 ** 20, meanwhile: [] });
  const { store, clock } = twins;
  const part = (i: number) => between(`large/${i}/`, `large/${i}0`);
  for (let i = 0; i < 1000; i++) {
    twins.write(only({ kind: 'put', key: `large/${Math.floor(i / 100)}/${i}`, value: new Uint8Array(20_000) }));
  }
  for (let i = 0; i < 10; i++) await clock.advance(100);
  const cachedAfter = async (parts: number): Promise<number> => {
    store.clearCaches();
    const results = Array.from({ length: parts }, (_, i) => {
      return { kind: 'range', revision: store.revision, read: store.planned.range(part(i)) } as const;
    });
    await twins.respond({ kind: 'txn', succeeded: true, results }, store.revision, 2 ** 30);
    const middleKeys = Array.from({ length: parts }, (_, i) => `large/${i}/${100 * i + 90}`);
    return middleKeys.filter((key) => store.cached.getEncoded(key) !== null).length;
  };
  expect([await cachedAfter(1), await cachedAfter(10)]).toEqual([1, 0]);
});

const watches = fc.record({
  range: ranges.filter(({ start, end }) => start !== end),
  prevKv: fc.boolean(),
  isBehind: fc.boolean(),
  takesPlans: fc.nat(3).map((n) => n < 3),
  maxBytes: fc.constantFrom(0, 500, Number.POSITIVE_INFINITY),
  fragmentBytes: fc.constantFrom(300, 30_000, Number.POSITIVE_INFINITY),
});

it('a watcher gets the events of the model, synced or not, in fragments or not', () =>
  fc.assert(
    fc.property(
      settings,
      txns,
      watches,
      async (set, txn, { range, prevKv, isBehind, takesPlans, maxBytes, fragmentBytes }) => {
        const twins = await Twins.open(set);
        const { store, model, clock } = twins;
        const startRevision = store.revision + 1;
        if (isBehind) twins.write(txn);
        const watcher = store.watchers.open({ range, prevKv, startRevision });
        if (!isBehind) twins.write(txn);
        const expected = model.log
          .filter(({ main, key }) => main === startRevision && contains(range, key))
          .map(({ key, kv: now }) => ({
            type: now === undefined ? 1 : 0,
            kv: now ?? kv.KeyValue.create({ key: fromLatin1(key), modRevision: startRevision }),
            prevKv:
              prevKv && now?.createRevision !== startRevision ? model.state(startRevision - 1).get(key) : undefined,
          }));
        for (let i = 0; i < 10; i++) await clock.advance(1);
        const batch = takesPlans ? store.watchers.takePlanned(watcher, maxBytes) : store.watchers.take(watcher);
        const responses: rpc.WatchResponse[] = [];
        if (batch?.kind === 'planned') {
          const reader = store.planned.reader(batch.oldestRevision);
          const planned = new PlannedResponses(batch, { reader, head: [], fragmentBytes, count() {} });
          for (
            let next = await twins.run(reader, planned.next());
            next !== undefined;
            next = await twins.run(reader, planned.next())
          ) {
            const response = rpc.WatchResponse.decode(await twins.bytesOf(reader, next));
            expect(response.events.length === 1 || next.byteLength < fragmentBytes + 2).toBe(true);
            responses.push(response);
          }
          expect(responses.map(({ fragment }) => fragment)).toEqual(responses.map((_, i) => i < responses.length - 1));
        }
        const events =
          batch?.kind === 'events'
            ? batch.events.map(({ type, kv, prevKv }) => ({ type: type === 'put' ? 0 : 1, kv, prevKv }))
            : responses.flatMap((each) => each.events);
        const encode = (each: readonly object[]): string =>
          hex(concat(each.map((event) => kv.Event.encode(event as kv.Event).finish())));
        expect(encode(events)).toBe(encode(expected));
      },
    ),
    { numRuns: 100 },
  ));

it('a batch has at most the bytes that are asked for, and the batches and plans together have all revisions', () =>
  fc.assert(
    fc.property(
      fc.array(fc.tuple(fc.nat(2), values), { minLength: 1, maxLength: 12 }),
      fc.record({ prevKv: fc.boolean(), isBehind: fc.boolean(), maxBytes: fc.constantFrom(400, 1000, 30_000) }),
      async (puts, { prevKv, isBehind, maxBytes }) => {
        const clock = new ManualClock();
        const store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });
        const write = () => puts.map(([key, value]) => store.put(keyOf(key), value).revision);
        const before = isBehind ? write() : undefined;
        const watcher = store.watchers.open({ range: all(), prevKv, startRevision: 2 });
        const expected = before ?? write();
        const revisions: number[] = [];
        for (const _ of puts) {
          for (let i = 0; i < 5; i++) await clock.advance(1);
          const batch = store.watchers.takePlanned(watcher, maxBytes);
          if (batch?.kind === 'planned') revisions.push(batch.eventRevision);
          if (batch?.kind !== 'events') continue;
          revisions.push(...batch.events.map((event) => event.kv.modRevision));
          const parts = batch.events.flatMap((event) => [event.encodedKv, event.encodedPrevKv ?? EMPTY]);
          expect(concat(parts).length).toBeLessThanOrEqual(maxBytes);
        }
        expect(revisions).toEqual(expected);
      },
    ),
  ));

it('a large event that is buffered is delivered although it was compacted', async () => {
  const { store } = await Twins.open({ cacheBytes: 0, maxWholeBytes: 0, chunkBytes: 7, meanwhile: [] });
  const watcher = store.watchers.open({ range: single('large') });
  const { revision } = store.put('large', new Uint8Array(1000));
  store.compact(store.put('later', EMPTY).revision);
  expect(store.watchers.takePlanned(watcher, 100)).toMatchObject({ kind: 'events', revision });
});

it('a watcher whose run of deletes is compacted before it is taken ends as compacted', async () => {
  const twins = await Twins.open({ cacheBytes: 0, maxWholeBytes: 0, chunkBytes: 7, meanwhile: [] });
  const { store } = twins;
  const watcher = store.watch({ range: all() });
  const { revision } = store.deleteRange(all());
  store.compact(store.put('later', EMPTY).revision);
  expect(watcher.take()).toEqual({ kind: 'compacted', compactRevision: revision + 1 });
  expect(watcher).toMatchObject({ ended: true, nextRevision: revision });
});
