import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { planMove } from '../src/actions/move.js';
import { resumePlan, runPlan } from '../src/actions/run.js';
import { rangeOf } from '../src/actions/selection.js';
import { planUndo, readWrites, writesOf } from '../src/actions/undo.js';
import type { KeyRange, Store } from '../src/store.js';
import { type Disturbance, DisturbedStore } from '../src/testing/disturbed-store.js';
import { MemoryStore } from '../src/testing/memory-store.js';

const NAMES = [...'01234'];
const key = fc.constantFrom(...NAMES.flatMap((name) => [`a/${name}`, `b/${name}`]));
const disturbance = fc.oneof<fc.WeightedArbitrary<Disturbance>[]>(
  { weight: 10, arbitrary: fc.constant({ kind: 'none' }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('put'), key, value: fc.constant('theirs') }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('delete'), key }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom('refused', 'lost response', 'delayed', 'arrive') }) },
);
const scenario = fc.record({
  leases: fc.array(fc.constantFrom('', '', 'a1'), { minLength: NAMES.length, maxLength: NAMES.length }),
  maxTxnOps: fc.constantFrom(2, 3, 4, 128),
  isFromHistory: fc.boolean(),
  disturbances: fc.array(disturbance, { maxLength: 40, size: 'max' }),
});

it('an undo of a move loses neither a moved value nor a write of others, whatever interferes', async () => {
  await fc.assert(
    fc.property(scenario, async ({ leases, maxTxnOps, isFromHistory, disturbances }) => {
      const memory = Object.assign(new MemoryStore(), { maxTxnOps });
      memory.stated = { ...memory.stated, maxTxnOps };
      for (const [i, name] of NAMES.entries()) memory.put([[`a/${name}`, name]], leases[i]);
      const move = await planMove(memory, { kind: 'move', sources: [{ folder: 'a/' }], from: 'a/', to: 'b/' });
      const { doneSteps } = await runPlan(memory, move);
      const writes = isFromHistory ? await readWrites(memory, doneSteps[0]!.revision) : writesOf(doneSteps);
      const store = new DisturbedStore(memory, disturbances);
      const plan = await planUndo(store, { writes, recreatesLeased: false, dropsEndedLeases: false });
      let report = await runPlan(store, plan);
      while (report.ending !== 'complete') report = await resumePlan(store, report, 'without');
      store.arrive();

      const restored = new Set<string>();
      for (const revision of store.ownRevisions) {
        const [before, after] = [memory.at(revision - 1), memory.at(revision)];
        for (const name of NAMES) if (after.get(`a/${name}`)?.value === name) restored.add(name);
        for (const [key, kv] of before) {
          if (after.get(key) === kv) continue;
          expect([key, restored.has(kv.value)]).toEqual([`b/${kv.value}`, true]);
        }
      }
      if (store.touched.size === 0 && !isFromHistory)
        expect([...memory.at().values()].map(({ key, lease }) => key + lease).sort()).toEqual(
          NAMES.map((name, i) => `a/${name}${leases[i]}`),
        );
    }),
    { numRuns: 300 },
  );
});

/** The store as a user sees it who may read and write only some folders. */
function restricted(store: Store, folders: readonly string[]): Store {
  const readable = folders.map((folder) => rangeOf({ folder }));
  const check = ({ from, end }: KeyRange): void => {
    if (!readable.some((each) => each.from <= from && end !== '\0' && end <= each.end))
      throw new Error('etcdserver: permission denied');
  };
  const mayWrite = (key: string): boolean => folders.some((folder) => key.startsWith(folder));
  return {
    limits: async () => ({ ...(await store.limits()), isRestricted: true, readable, mayWrite }),
    hasLease: (id) => store.hasLease(id),
    write: (transaction) => store.write(transaction),
    async range(from, end, options) {
      check({ from, end });
      return store.range(from, end, options);
    },
    async read(keys, options) {
      for (const key of keys) check(rangeOf({ key }));
      return store.read(keys, options);
    },
    watch(range, first) {
      check(range);
      return store.watch(range, first);
    },
  };
}

const touch = fc.constantFrom('none', 'none', 'edit', 'rewrite', 'delete', 'move on', 'take', 'take and free');
const movedKey = fc.record({
  value: fc.constantFrom('', 'x', 'y', 'z'),
  lease: fc.constantFrom('', '', 'a1'),
  touch,
  isAfterPlan: fc.boolean(),
});
const move = fc.record({
  keys: fc.array(movedKey, { minLength: 1, maxLength: 8 }),
  maxTxnOps: fc.constantFrom(2, 4, 6, 128),
  /** `undefined`: the writes are those of the action. */
  folder: fc.constantFrom(undefined, '', 'r/a/', 'r/b/'),
  role: fc.constantFrom(undefined, ['r/'], ['r/a/', 'r/b/'], ['q/', 'r/', 'r/b/']),
  /** The first run is killed after so many transactions. */
  killedAfter: fc.option(fc.nat(3)),
});

it('an undo of a move takes back exactly the untouched keys, for each user who may write both folders', async () => {
  await fc.assert(
    fc.property(move, async ({ keys, maxTxnOps, folder, role, killedAfter }) => {
      const memory = Object.assign(new MemoryStore(), { maxTxnOps });
      memory.stated = { ...memory.stated, maxTxnOps };
      for (const [i, { value, lease }] of keys.entries()) memory.put([[`r/a/${i}`, value]], lease);
      const plan = await planMove(memory, { kind: 'move', sources: [{ folder: 'r/a/' }], from: 'r/a/', to: 'r/b/' });
      const { doneSteps } = await runPlan(memory, plan);
      const interfere = (isLate: boolean): void => {
        for (const [i, { value, lease, touch, isAfterPlan }] of keys.entries()) {
          if (isAfterPlan !== isLate) continue;
          if (touch === 'edit' || touch === 'rewrite')
            memory.put([[`r/b/${i}`, touch === 'edit' ? 'theirs' : value]], lease);
          if (touch === 'move on') memory.put([[`r/c/${i}`, value]], lease);
          if (touch === 'delete' || touch === 'move on') memory.delete(`r/b/${i}`);
          if (touch === 'take' || touch === 'take and free') memory.put([[`r/a/${i}`, 'theirs']]);
          if (touch === 'take and free') memory.delete(`r/a/${i}`);
        }
      };
      const store = role === undefined ? memory : restricted(memory, role);
      const writes = folder === undefined ? [...writesOf(doneSteps)] : [];
      interfere(false);
      for (const revision of folder === undefined ? [] : new Set(doneSteps.map((each) => each.revision)))
        writes.push(...(await readWrites(store, revision, { folder: folder! })));
      const undo = { writes, recreatesLeased: false, dropsEndedLeases: false };
      const first = await planUndo(store, undo);
      expect(first.copied).toEqual([]);
      interfere(true);

      const expected = new Map(memory.at());
      for (const [i, { touch }] of keys.entries()) {
        if (touch !== 'none') continue;
        expected.set(`r/a/${i}`, expected.get(`r/b/${i}`)!);
        expected.delete(`r/b/${i}`);
      }
      const killedAt = memory.revision + (killedAfter ?? Infinity);
      const write: Store['write'] = (transaction) =>
        memory.revision < killedAt ? store.write(transaction) : Promise.reject(new Error('killed'));
      const killable = Object.assign(restricted(memory, role ?? ['r/']), { write });
      await resumePlan(killable, await runPlan(killable, first), 'without');
      expect(memory.content.size).toBe(expected.size);
      if (killedAfter !== null) await runPlan(store, await planUndo(store, undo));
      const textsOf = (kvs: typeof expected | ReturnType<MemoryStore['at']>): string[] =>
        [...kvs].map(([key, { value, lease }]) => `${key}=${value} ${lease}`).sort();
      expect(textsOf(memory.at())).toEqual(textsOf(expected));
    }),
    { numRuns: 1000 },
  );
});

it('an undo of a chain of moves loses only the values that others have overwritten', async () => {
  const chain = fc.record({ names: fc.shuffledSubarray([...'abcdef'], { minLength: 2 }), touched: fc.nat(5) });
  await fc.assert(
    fc.property(chain, async ({ names, touched }) => {
      const old = names.slice(0, -1);
      const memory = new MemoryStore().put(old.map((name) => [name, `of ${name}`]));
      const puts = old.map((name, i) => ({ type: 'put', key: names[i + 1]!, value: `of ${name}`, lease: '' }) as const);
      const revision = memory.commit({ conditions: [], operations: [{ type: 'delete', key: names[0]! }, ...puts] })!;
      if (touched < names.length) memory.put([[names[touched]!, 'theirs']]);
      const writes = await readWrites(memory, revision);
      await runPlan(memory, await planUndo(memory, { writes, recreatesLeased: false, dropsEndedLeases: false }));
      // They have overwritten a key as it is now, and as it would be without the move.
      const safe = old.filter((_, i) => touched !== i + 1 && (touched !== i || i === 0));
      expect([...memory.content.values()]).toEqual(expect.arrayContaining(safe.map((name) => `of ${name}`)));
    }),
  );
});
