import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { collectOrdinals } from '../../test/collect-ordinals.js';
import { decodeColumns } from '../column-codec.js';
import { all } from '../range.js';
import { BTree } from './btree.js';
import type { Leaf } from './btree-node.js';
import { IndexDecoder } from './index-decoder.js';
import { KeyIndex } from './key-index.js';
import type { IndexEncoder } from './leaf-codec.js';

interface Change {
  readonly key: string;
  readonly main: number;
  readonly tombstone: boolean;
  readonly createRevision: number;
  readonly version: number;
}

/** An index, and all changes that were made, in the order of their ordinals, from 1 on. */
class Scenario {
  readonly index = new KeyIndex(new BTree(8));
  readonly changes: Change[] = [];
  main = 1;
  compacted = 0;

  change(key: string, dead: boolean): void {
    const main = ++this.main;
    const ordinal = this.changes.length + 1;
    const tombstone = dead && this.index.head(key) !== undefined;
    if (tombstone) this.index.tombstone(key, main, ordinal);
    const { createRevision, version } = tombstone
      ? { createRevision: 0, version: 0 }
      : this.index.put(key, main, ordinal);
    this.changes.push({ key, main, tombstone, createRevision, version });
  }

  compact(revision: number): void {
    if (revision <= this.compacted) return;
    this.compacted = revision;
    compact(this.index, revision);
  }
}

function compact(index: KeyIndex, revision: number): void {
  for (let next: string | null = ''; next !== null;) next = index.compactStep(next, revision, 7, () => {});
}

/** All versions that the index has, and its sums. */
function contentOf(index: KeyIndex, from: number, to: number): unknown {
  const states: number[][] = [];
  for (let revision = from; revision <= to; revision++) {
    states.push(collectOrdinals(index, all(), revision));
  }
  const heads: unknown[] = [];
  index.forEachHead(all(), (key, head) => heads.push([key, head]) > 0);
  return { states, heads, size: index.size, live: index.live, stale: index.stale };
}

const changes = fc.array(fc.tuple(fc.nat(30), fc.nat(3)), { maxLength: 80, size: 'max' });
const sizes = {
  maxOlder: fc.constantFrom(2, 6, 1000),
  partLeaves: fc.constantFrom(1, 2),
  partValues: fc.constantFrom(1, 8, 1000),
};
const name = (key: number): string => (key < 4 ? 'hot' : `k${key}`);

function decode(encoder: IndexEncoder, between: () => void = () => {}): KeyIndex {
  const decoder = KeyIndex.decoder();
  for (let part = encoder.next(); part !== undefined; part = encoder.next()) {
    decoder.add(part, decodeColumns(part));
    between();
  }
  return decoder.finish();
}

describe('an encoded index', () => {
  it('is the same when it is encoded again, whatever was read or written in between', () => {
    const scenario = new Scenario();
    const keys = Array.from({ length: 700 }, (_, i) => `${i}`.repeat(1 + (i % 5)));
    for (const key of keys) scenario.change(key, false);
    const decoded = decode(scenario.index.encoder());
    for (let i = 0; i < keys.length; i += 150) expect(decoded.head(keys[i]!)).toEqual(scenario.index.head(keys[i]!));
    for (const index of [scenario.index, decoded]) index.put(keys[333]!, scenario.main + 1, keys.length + 1);
    const again = decode(decoded.encoder());
    const latest = scenario.main + 1;
    expect(contentOf(again, latest - 2, latest)).toEqual(contentOf(scenario.index, latest - 2, latest));
  });

  it('is the same when it is decoded', () =>
    fc.assert(
      fc.property(changes, fc.record(sizes), (list, options) => {
        const scenario = new Scenario();
        for (const [key, dead] of list) scenario.change(name(key), dead === 0);
        const before = contentOf(scenario.index, 1, scenario.main);
        const decoded = decode(scenario.index.encoder(options));
        expect(contentOf(decoded, 1, scenario.main)).toEqual(before);
        expect(contentOf(scenario.index, 1, scenario.main)).toEqual(before);
      }),
    ));

  it('makes no strings of its keys for gets, updates and compactions, but for a new key in their leaf', () => {
    const tree = new BTree();
    const index = new KeyIndex(tree);
    const keys = Array.from({ length: 1_000 }, (_, i) => `key ${i}`);
    for (const [i, key] of keys.entries()) index.put(key, i + 2, i + 1);
    const packed = (): number => {
      let leaves = 0;
      const visit = (leaf: Leaf): boolean => {
        if (leaf.packed !== undefined) leaves++;
        return true;
      };
      tree.walk('', null, { enter: () => true, visit });
      return leaves;
    };
    expect(packed()).toBe(0);
    decode(index.encoder());
    const afterSaving = packed();
    expect(afterSaving).toBeGreaterThan(10);
    for (const [i, key] of keys.entries()) expect(index.head(key)?.ordinal).toBe(i + 1);
    for (const [i, key] of keys.entries()) index.put(key, i + 2_002, i + 2_001);
    index.compactStep('', 4_000, Number.POSITIVE_INFINITY, () => {});
    expect([index.stale, index.head('key 5 and a half'), packed()]).toEqual([0, undefined, afterSaving]);
    index.put('key 5 and a half', 4_001, 4_000);
    expect(packed()).toBe(afterSaving - 1);
  });

  it('has parts of a limited size, however many versions the keys of a leaf have', () => {
    const scenario = new Scenario();
    for (let version = 0; version < 100; version++) for (const key of 'abcd') scenario.change(key, false);
    const encoder = scenario.index.encoder({ partValues: 100 });
    const lengths: number[] = [];
    for (let part = encoder.next(); part !== undefined; part = encoder.next()) {
      lengths.push(decodeColumns(part).numbers.length);
    }
    expect(lengths).toHaveLength(4);
    expect(Math.max(...lengths)).toBeLessThan(250);
  });

  it('that changes meanwhile is the same after later changes and compactions are repeated', async () => {
    let parts = 0;
    await fc.assert(
      fc.property(
        changes,
        fc.array(fc.tuple(changes, fc.option(fc.nat(20))), { maxLength: 30, size: 'max' }),
        fc.record(sizes),
        (list, later, options) => {
          const scenario = new Scenario();
          for (const [key, dead] of list) scenario.change(name(key), dead === 0);
          const from = scenario.changes.length + 1;
          const steps = later.values();
          const decoded = decode(scenario.index.encoder(options), () => {
            parts++;
            const [more, compacted] = steps.next().value ?? [[], null];
            for (const [key, dead] of more) scenario.change(name(key), dead === 0);
            if (compacted !== null) scenario.compact(scenario.main - compacted);
          });
          // As in a log without the versions that were removed, except for tombstones.
          for (let ordinal = from; ordinal <= scenario.changes.length; ordinal++) {
            const { key, main, tombstone, createRevision, version } = scenario.changes[ordinal - 1]!;
            const stays = main > scenario.compacted || scenario.index.at(key, scenario.compacted)?.ordinal === ordinal;
            if (stays || tombstone) decoded.restore(key, main, ordinal, tombstone, createRevision, version);
          }
          compact(decoded, scenario.compacted);
          const revisions = [Math.max(1, scenario.compacted), scenario.main] as const;
          expect(contentOf(decoded, ...revisions)).toEqual(contentOf(scenario.index, ...revisions));
        },
      ),
      { numRuns: 300 },
    );
    expect(parts).toBeGreaterThan(300);
  });
});

describe('leaves that stay in their parts', () => {
  const load = (index: KeyIndex) => {
    const decoder = new IndexDecoder();
    const encoder = index.encoder({ partLeaves: 4 });
    const kept = new Set<ArrayBufferLike>();
    for (let next = encoder.next(); next !== undefined; next = encoder.next()) {
      const part = next;
      decoder.add(part, decodeColumns(part), () => void kept.add(part.buffer));
      if (!kept.has(part.buffer)) part.fill(0xff);
    }
    const tree = BTree.fromLeaves(decoder.leaves, decoder.rows);
    const inParts = () =>
      decoder.leaves.filter(
        ({ rows, packed }) => kept.has(rows.buffer) || kept.has(packed?.text.buffer as ArrayBuffer),
      );
    return { index: new KeyIndex(tree), kept, inParts };
  };
  const filled = (): Scenario => {
    const scenario = new Scenario();
    for (let i = 0; i < 600; i++) scenario.change(`k${1000 + ((i * 7) % 600) * 2}`, false);
    return scenario;
  };

  it('stay there if each has a few older versions', () => {
    const scenario = filled();
    const leaves = load(scenario.index).inParts().length;
    for (let i = 0; i < 600; i += 10) scenario.change(`k${1000 + i * 2}`, false);
    const { index, inParts } = load(scenario.index);
    expect(inParts().length).toBe(leaves);
    expect(contentOf(index, 600, scenario.main)).toEqual(contentOf(scenario.index, 600, scenario.main));
  });

  it('change like those that were never saved', async () => {
    const runs = fc.array(fc.tuple(fc.nat(1200), fc.nat(150), fc.boolean()), { maxLength: 8 });
    const apply = (scenario: Scenario, list: [number, number, boolean][]): void => {
      for (const [from, count, dead] of list) {
        for (let i = from; i < from + count; i += dead ? 2 : 1) scenario.change(`k${1000 + (dead ? i & ~1 : i)}`, dead);
        if (dead) scenario.compact(scenario.main);
      }
    };
    await fc.assert(
      fc.property(runs, runs, (before, after) => {
        const [twin, saved] = [filled(), filled()];
        for (const scenario of [twin, saved]) apply(scenario, before);
        Object.assign(saved, { index: load(saved.index).index });
        for (const scenario of [twin, saved]) apply(scenario, after);
        const revisions = [Math.max(twin.compacted, twin.main - 3), twin.main] as const;
        expect(contentOf(saved.index, ...revisions)).toEqual(contentOf(twin.index, ...revisions));
      }),
    );
  });

  it('stay there when they are read and saved again', () => {
    const { index, inParts } = load(filled().index);
    const leaves = inParts().length;
    expect(leaves).toBeGreaterThan(8);
    index.forEachHead(all(), () => true);
    decode(index.encoder());
    expect(inParts().length).toBe(leaves);
  });

  it('are copied if most of a part is history', () => {
    const scenario = filled();
    for (let i = 0; i < 600; i++) scenario.change(`k${1000 + i * 2}`, false);
    expect(load(scenario.index).kept.size).toBe(0);
  });
});

it('saving packs the keys of a large index, and leaves them where they are the next time', () => {
  const tree = new BTree();
  const index = new KeyIndex(tree);
  for (let i = 1; i <= 20_000; i++) index.put(`key/${100_000 + i}`, i, i);
  const texts = (): (Uint8Array | undefined)[] => {
    const found: (Uint8Array | undefined)[] = [];
    tree.walk('', null, { enter: () => true, visit: (leaf) => found.push(leaf.packed?.text) > 0 });
    return found;
  };
  decode(index.encoder());
  const before = new Set(texts());
  const decoded = decode(index.encoder());
  expect(texts().filter((text) => text !== undefined && before.has(text)).length).toBeGreaterThan(0.9 * texts().length);
  expect(contentOf(decoded, 20_000, 20_000)).toEqual(contentOf(index, 20_000, 20_000));
});
