import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { collectOrdinals } from '../../test/collect-ordinals.js';
import { all, between, contains, from, single } from '../range.js';
import type { KeyRange } from '../types.js';
import { BTree } from './btree.js';
import { KeyIndex, type Undo } from './key-index.js';

interface Version {
  readonly key: string;
  readonly main: number;
  readonly ordinal: number;
  readonly tombstone: boolean;
}

/** The reference model: a list of all changes. */
class ReferenceModel {
  changes: Version[] = [];

  at(key: string, revision: number): Version | undefined {
    const newest = this.changes.findLast((change) => change.key === key && change.main <= revision);
    return newest?.tombstone === false ? newest : undefined;
  }

  shown(range: KeyRange, revision: number): Version[] {
    const keys = [...new Set(this.changes.map(({ key }) => key))].filter((key) => contains(range, key)).toSorted();
    return keys.map((key) => this.at(key, revision)).filter((version) => version !== undefined);
  }

  /** Of the current generation. */
  life(key: string): { createRevision: number; version: number } {
    const own = this.changes.filter((change) => change.key === key);
    const life = own.slice(own.findLastIndex(({ tombstone }) => tombstone) + 1);
    return { createRevision: life[0]!.main, version: life.length };
  }
}

const name = (n: number): string => `k${String(n).padStart(3, '0')}`;
const MANY = 400;

const ranges: fc.Arbitrary<KeyRange> = fc.oneof(
  fc.constant(all()),
  fc.nat(MANY).map((n) => single(name(n))),
  fc.nat(MANY).map((n) => from(name(n))),
  fc.tuple(fc.nat(MANY), fc.nat(MANY)).map(([a, b]) => between(name(a), name(b))),
);

/** Changes of some keys. Several changes may have the same main revision. */
const histories = fc.array(fc.record({ key: fc.nat(MANY), dead: fc.nat(3), next: fc.boolean() }), {
  maxLength: 600,
  size: 'max',
});

function build(
  list: readonly { key: number; dead: number; next: boolean }[],
  chunkLength?: number,
): {
  index: KeyIndex;
  model: ReferenceModel;
  undos: Undo[];
} {
  const index = new KeyIndex(new BTree(chunkLength));
  const model = new ReferenceModel();
  const undos: Undo[] = [];
  let main = 2;
  for (const step of list) {
    if (step.next) main++;
    const ordinal = undos.length + 1;
    const key = name(step.key);
    const tombstone = step.dead === 0 && model.at(key, main) !== undefined;
    model.changes.push({ key, main, ordinal, tombstone });
    if (tombstone) undos.push(index.tombstone(key, main, ordinal)!);
    else {
      const put = index.put(key, main, ordinal);
      undos.push(put.undo);
      expect({ createRevision: put.createRevision, version: put.version }).toEqual(model.life(key));
    }
  }
  return { index, model, undos };
}

function agree(index: KeyIndex, model: ReferenceModel, range: KeyRange, revision: number): void {
  const shown = model.shown(range, revision);
  expect(index.count(range, revision)).toBe(shown.length);
  for (const backwards of [false, true]) {
    const hits = collectOrdinals(index, range, revision, { backwards });
    expect(hits).toEqual((backwards ? shown.toReversed() : shown).map(({ ordinal }) => ordinal));
    expect(collectOrdinals(index, range, revision, { backwards, inSteps: true })).toEqual(hits);
  }
  let counted = 0;
  let rest: KeyRange | null = range;
  while (rest !== null) {
    const step: { count: number; rest: KeyRange | null } = index.countStep(rest, revision, 30);
    counted += step.count;
    rest = step.rest;
  }
  expect(counted).toBe(shown.length);
}

describe('KeyIndex', () => {
  it('has the same states as the reference model', () =>
    fc.assert(
      fc.property(histories, ranges, fc.integer({ min: 0, max: 400 }), (list, range, revision) => {
        const { index, model } = build(list);
        agree(index, model, range, revision);
        agree(index, model, range, Number.POSITIVE_INFINITY);
        expect(index.live).toBe(model.shown(all(), Number.POSITIVE_INFINITY).length);
        for (const key of [name(0), name(7), range.start]) {
          const version = model.at(key, revision);
          expect(index.at(key, revision)).toEqual(version && { main: version.main, ordinal: version.ordinal });
          const head = model.at(key, Number.POSITIVE_INFINITY);
          expect(index.head(key)).toEqual(head && { main: head.main, ordinal: head.ordinal, ...model.life(key) });
        }
        const heads: string[] = [];
        index.forEachHead(range, (key) => heads.push(key) < 5);
        const live = model.shown(range, Number.POSITIVE_INFINITY).map(({ key }) => key);
        expect(heads).toEqual(live.slice(0, 5));
      }),
      { numRuns: 60 },
    ));

  it('deletes the entries of a walk like the reference model, and reverts that', () =>
    fc.assert(
      fc.property(histories, ranges, ranges, (list, deleted, range) => {
        const { index, model, undos } = build(list);
        const before = build(list);
        const main = list.length + 3;
        const changes = model.shown(deleted, main).map(({ key }, i) => ({ key, ordinal: undos.length + 1 + i }));
        model.changes.push(...changes.map((change) => ({ ...change, main, tombstone: true })));
        index.walk(deleted.single ? between(deleted.start, `${deleted.start}\0`) : deleted, {
          enter: (node) => node.live > 0,
          visit(leaf, first, end) {
            for (let at = first; at < end; at++) {
              const undo = index.tombstoneAt(leaf, at, main, undos.length + 1);
              if (undo !== undefined) undos.push(undo);
            }
            return true;
          },
        });
        for (const revision of [main - 1, main]) agree(index, model, range, revision);
        expect(index.live).toBe(model.shown(all(), main).length);
        while (undos.length > before.undos.length) index.revert(undos.pop()!);
        agree(index, before.model, range, main);
      }),
      { numRuns: 40 },
    ));

  it('reverts changes in reverse order', () =>
    fc.assert(
      fc.property(histories, fc.nat(600), ranges, (list, keep, range) => {
        const { index, undos } = build(list);
        const before = build(list.slice(0, keep));
        while (undos.length > before.undos.length) index.revert(undos.pop()!);
        agree(index, before.model, range, Number.POSITIVE_INFINITY);
        expect(index.size).toBe(before.index.size);
        expect(index.stale).toBe(before.index.stale);
        for (let n = 0; n < MANY; n += 10) expect(index.head(name(n))).toEqual(before.index.head(name(n)));
      }),
      { numRuns: 40 },
    ));

  it('is compacted in steps, and still has all states that can be read', () =>
    fc.assert(
      fc.property(histories, ranges, fc.integer({ min: 0, max: 400 }), fc.nat(50), (list, range, compacted, later) => {
        const { index, model } = build(list, 4);
        const dropped: Version[] = [];
        let next: string | null = '';
        let steps = 0;
        while (next !== null) {
          next = index.compactStep(next, compacted, 25, (ordinal) => dropped.push(model.changes[ordinal - 1]!));
          steps++;
        }
        expect(steps).toBeGreaterThanOrEqual(Math.floor(dropped.length / 600));
        for (const revision of [compacted, compacted + later]) agree(index, model, range, revision);

        const text = (version: Version): string => JSON.stringify(version);
        const left = new Set(model.changes.map(text));
        for (const version of dropped) expect(left.delete(text(version))).toBe(true);
        const stays = (version: Version): boolean => {
          if (version.main > compacted) return true;
          if (version.tombstone) return version.main === compacted;
          return model.at(version.key, compacted) === version;
        };
        expect([...left]).toEqual(model.changes.filter(stays).map(text));

        // An index that is restored from the remaining versions is the same.
        const restored = new KeyIndex();
        for (const { key, main, ordinal, tombstone } of model.changes.filter(stays)) {
          restored.restore(
            key,
            main,
            ordinal,
            tombstone,
            index.head(key)?.createRevision ?? 0,
            index.head(key)?.version ?? 0,
          );
        }
        expect({ size: restored.size, live: restored.live, stale: restored.stale }).toEqual({
          size: index.size,
          live: index.live,
          stale: index.stale,
        });
        for (const revision of [compacted, compacted + later]) agree(restored, model, range, revision);
      }),
      { numRuns: 60 },
    ));

  it('finds ranges that were deleted later, or not created yet', () => {
    const { index, model } = build([
      ...Array.from({ length: 300 }, (_, key) => ({ key, dead: 1, next: true })),
      ...Array.from({ length: 300 }, (_, key) => ({ key, dead: 0, next: true })),
    ]);
    for (const revision of [2, 150, 301, 302, 303, 450, 602, 603]) agree(index, model, all(), revision);
  });

  it('removes no more versions per step if all are of one key', () => {
    const index = new KeyIndex(new BTree(64));
    for (let main = 2; main <= 5001; main++) index.put('counter', main, main - 1);
    index.put('other', 5002, 5001);
    const steps: number[] = [];
    let dropped = 0;
    for (let next: string | null = ''; next !== null;) {
      next = index.compactStep(next, 4001, 100, () => dropped++);
      steps.push(dropped);
      dropped = 0;
      for (const revision of [4001, 4500, 5002]) {
        const shown = index.at('counter', revision);
        expect(shown?.main).toBe(Math.min(revision, 5001));
      }
    }
    expect(steps.reduce((sum, count) => sum + count)).toBe(3999);
    expect(Math.max(...steps)).toBeLessThanOrEqual(100);
    expect(index.stale).toBe(1000);
  });

  it('does not visit keys without versions to compact', () => {
    const index = new KeyIndex();
    for (let n = 0; n < 300; n++) index.put(name(n), n + 2, n + 1);
    index.put(name(7), 1000, 301);
    let steps = 0;
    let dropped = 0;
    for (let next: string | null = ''; next !== null; steps++) next = index.compactStep(next, 1000, 1, () => dropped++);
    expect({ steps, dropped }).toEqual({ steps: 1, dropped: 1 });
  });
});
