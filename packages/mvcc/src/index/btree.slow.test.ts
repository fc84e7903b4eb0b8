import { assert } from '@kontiki/std';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { BTree } from './btree.js';
import { type Branch, type Leaf, MAX_WIDTH, type Node } from './btree-node.js';
import { CODE, CREATED, codeOf, isTombstoneCode, MAIN, ROW, VERSION } from './generations.js';
import { replaceOldest } from './older-versions.js';

/** An entry of the reference model: its versions as [main, code], the head last, and the other columns of the head. */
interface Entry {
  versions: [number, number][];
  created: number;
  version: number;
}

interface Sums {
  live: number;
  stale: number;
  newest: number;
}

/** Checks all invariants. @returns the content of the tree */
function read(tree: BTree): Map<string, Entry> {
  const found = new Map<string, Entry>();
  const depths = new Set<number>();
  const visit = (
    node: Node,
    depth: number,
    low: string | undefined,
    high: string | undefined,
    isRoot: boolean,
  ): Sums => {
    const sums: Sums = { live: 0, stale: 0, newest: 0 };
    if ('rows' in node) {
      depths.add(depth);
      readLeaf(node, sums, low, high, found);
      assert(isRoot || node.keys.length > 0, 'no leaf is empty');
    } else {
      assert(node.children.length === node.bounds.length + 1, 'a bound between any two children');
      assert(node.children.length <= MAX_WIDTH, 'no branch is too wide');
      assert(!isRoot || node.children.length > 1, 'the root branches');
      for (const [i, child] of node.children.entries()) {
        const sub = visit(child, depth + 1, node.bounds[i - 1] ?? low, node.bounds[i] ?? high, false);
        sums.live += sub.live;
        sums.stale += sub.stale;
        sums.newest = Math.max(sums.newest, sub.newest);
      }
    }
    assert(node.live === sums.live && node.stale === sums.stale, 'a node knows what is below it');
    assert(node.newest >= sums.newest, 'nothing below is newer');
    return { ...sums, newest: node.newest };
  };
  visit(tree.root as Leaf | Branch, 0, undefined, undefined, true);
  expect(depths.size).toBe(1);
  expect(tree.size).toBe(found.size);
  return found;
}

function readLeaf(
  leaf: Leaf,
  sums: Sums,
  low: string | undefined,
  high: string | undefined,
  into: Map<string, Entry>,
): void {
  assert(leaf.keys.length <= MAX_WIDTH, 'no leaf is too wide');
  for (const [at, key] of leaf.keys.entries()) {
    assert(at === 0 || key > leaf.keys[at - 1]!, 'keys ascend');
    assert(low === undefined || key >= low, 'keys are not below the bound');
    assert(high === undefined || key < high, 'keys are below the next bound');
    const row = leaf.rows.subarray(at * ROW, (at + 1) * ROW);
    const older = leaf.history?.get(at) ?? [];
    const versions: [number, number][] = [];
    for (let i = 0; i < older.length; i += 2) versions.push([older.at(i)!, older.at(i + 1)!]);
    versions.push([row[MAIN]!, row[CODE]!]);
    into.set(key, { versions, created: row[CREATED]!, version: row[VERSION]! });
    sums.stale += older.length / 2 + (isTombstoneCode(row[CODE]!) ? 1 : 0);
    sums.live += isTombstoneCode(row[CODE]!) ? 0 : 1;
    sums.newest = Math.max(sums.newest, row[MAIN]!);
  }
}

type Step = { kind: 'change'; key: number; dead: boolean } | { kind: 'remove' | 'pop' | 'shrink'; key: number };

const steps = (keys: number): fc.Arbitrary<Step> =>
  fc.oneof(
    {
      weight: 6,
      arbitrary: fc.record({ kind: fc.constant('change' as const), key: fc.nat(keys), dead: fc.boolean() }),
    },
    { weight: 3, arbitrary: fc.record({ kind: fc.constant('remove' as const), key: fc.nat(keys) }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('pop' as const), key: fc.nat(keys) }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('shrink' as const), key: fc.nat(keys) }) },
  );

const name = (n: number): string => `k${String(n).padStart(5, '0')}`;

/** Applies a step to the tree and the model. */
function apply(tree: BTree, model: Map<string, Entry>, step: Step, main: number): void {
  const key = name(step.key);
  const entry = model.get(key);
  assert(tree.find(key) === (entry !== undefined), 'the tree finds what the model has');
  if (step.kind === 'change') {
    const code = codeOf(main % 3, step.dead);
    if (entry === undefined) {
      tree.insert(key, main, code, main + 1, main + 2);
      model.set(key, { versions: [[main, code]], created: main + 1, version: main + 2 });
    } else {
      tree.push(main, code, main + 1, main + 2);
      entry.versions.push([main, code]);
      entry.created = main + 1;
      entry.version = main + 2;
    }
  } else if (entry === undefined) return;
  else if (step.kind === 'remove') {
    tree.remove();
    model.delete(key);
  } else if (step.kind === 'pop') {
    if (entry.versions.length < 2) return;
    tree.pop(7, 8);
    entry.versions.pop();
    entry.created = 7;
    entry.version = 8;
  } else {
    const older = tree.leaf.history?.get(tree.at);
    if (older === undefined) return;
    tree.compact(replaceOldest(older, 2, []), 1);
    entry.versions.shift();
  }
}

describe('BTree', () => {
  it('has the same content as the reference model', () =>
    fc.assert(
      fc.property(
        fc.array(steps(40), { maxLength: 200, size: 'max' }),
        fc.constantFrom(2, 8, undefined),
        (list, chunk) => {
          const tree = new BTree(chunk);
          const model = new Map<string, Entry>();
          for (const [i, step] of list.entries()) apply(tree, model, step, i + 2);
          expect(read(tree)).toEqual(new Map([...model].toSorted(([a], [b]) => (a < b ? -1 : 1))));
        },
      ),
      { numRuns: 50 },
    ));

  it('grows to three levels and shrinks to one, in any order', () => {
    const COUNT = 5000;
    const orders: ((i: number) => number)[] = [(i) => i, (i) => COUNT - 1 - i, (i) => (i * 2741) % COUNT];
    for (const insertion of orders) {
      for (const removal of orders) {
        const tree = new BTree();
        const model = new Map<string, Entry>();
        for (let i = 0; i < COUNT; i++)
          apply(tree, model, { kind: 'change', key: insertion(i), dead: i % 5 === 0 }, i + 2);
        expect(read(tree).size).toBe(COUNT);
        for (let i = 0; i < COUNT; i++) {
          apply(tree, model, { kind: 'remove', key: removal(i) }, 0);
          if (i % 997 === 0) expect([...read(tree).keys()]).toEqual([...model.keys()].toSorted());
        }
        expect(read(tree).size).toBe(0);
      }
    }
  });

  it('keeps no more keys as strings than its limit and a few leaves, whatever is added and removed', async () => {
    const keyOf = fc.nat(3000);
    const many = fc.array(fc.record({ from: keyOf, stride: fc.constantFrom(1, 7, 131), removes: fc.boolean() }), {
      minLength: 20,
      maxLength: 20,
    });
    await fc.assert(
      fc.property(many, fc.constantFrom(0, 10_000), (runs, maxBytes) => {
        const tree = new BTree();
        tree.strings.maxBytes = maxBytes;
        const model = new Map<string, Entry>();
        for (const { from, stride, removes } of runs) {
          for (let i = 0; i < 700; i++) {
            const key = (from + i * stride) % 3000;
            apply(tree, model, removes ? { kind: 'remove', key } : { kind: 'change', key, dead: false }, 2);
          }
          let strings = 0;
          const visit = (leaf: Leaf): boolean => {
            if (leaf.packed === undefined) strings += leaf.width;
            return true;
          };
          tree.walk('', null, { enter: () => true, visit });
          // Each has at least 30 bytes.
          expect(strings).toBeLessThanOrEqual(maxBytes / 30 + 3 * MAX_WIDTH);
        }
        expect(read(tree)).toEqual(new Map([...model].toSorted(([a], [b]) => (a < b ? -1 : 1))));
      }),
      { numRuns: 10 },
    );
  });

  it('finds keys again after they have moved, and not after they are removed', async () => {
    const keys = 6_000;
    await fc.assert(
      fc.property(fc.array(steps(2 * keys), { minLength: 2_000, maxLength: 2_000 }), fc.nat(keys), (all, gap) => {
        const tree = new BTree();
        const model = new Map<string, Entry>();
        let main = 0;
        const changeAll = (): void => {
          for (let key = 0; key < 2 * keys; key += 2) apply(tree, model, { kind: 'change', key, dead: false }, ++main);
        };
        changeAll();
        changeAll();
        for (const step of all) apply(tree, model, step, ++main);
        for (let key = gap; key < gap + keys / 4; key++) apply(tree, model, { kind: 'remove', key }, ++main);
        changeAll();
        expect(read(tree)).toEqual(model);
      }),
      { numRuns: 3, endOnFailure: true },
    );
  });

  it('tells keys apart that have the same hash', () => {
    const tree = new BTree();
    const keys = Array.from({ length: 6_000 }, (_, i) => name(i) + 'x'.repeat(100));
    for (const key of keys) if (!tree.find(key)) tree.insert(key, 1, 0, 1, 1);
    for (const key of keys) expect(tree.find(key) && tree.leaf.keys[tree.at]).toBe(key);
    expect(tree.find(name(6_000) + 'x'.repeat(100))).toBe(false);
  });

  it('finds the next key like any other', () =>
    fc.assert(
      fc.property(fc.array(fc.array(fc.nat(2000), { maxLength: 400, size: 'max' }), { maxLength: 6 }), (batches) => {
        const tree = new BTree();
        const counts = new Map<string, number>();
        for (const batch of batches) {
          for (const key of batch.map((number) => String(number).padStart(4, '0')).sort()) {
            const known = counts.get(key) ?? 0;
            expect(tree.findNext(key)).toBe(known > 0);
            if (known > 0) tree.push(1, codeOf(known, false), 1, 1);
            else tree.insert(key, 1, codeOf(known, false), 1, 1);
            counts.set(key, known + 1);
          }
        }
        const found = [...read(tree)].map(([key, { versions }]) => [key, versions.length]);
        expect(found).toEqual([...counts].sort(([a], [b]) => (a < b ? -1 : 1)));
      }),
    ));

  it('keeps leaves full if keys are inserted in order', () => {
    const tree = new BTree();
    for (let i = 0; i < 64 * 100; i++) apply(tree, new Map(), { kind: 'change', key: i, dead: false }, i + 2);
    let leaves = 0;
    const visit = (): boolean => {
      leaves++;
      return true;
    };
    tree.walk('', null, { enter: () => true, visit });
    expect(leaves).toBeLessThan(105);
  });

  it('merges leaves when keys are removed', () => {
    const tree = new BTree();
    const model = new Map<string, Entry>();
    for (let key = 0; key < 5000; key++) apply(tree, model, { kind: 'change', key, dead: false }, key + 2);
    // In descending order, so that leaves are mostly merged with their left neighbour.
    for (let key = 4999; key >= 0; key--) if (key % 16 !== 0) apply(tree, model, { kind: 'remove', key }, 0);
    let leaves = 0;
    const visit = (): boolean => ++leaves > 0;
    tree.walk('', null, { enter: () => true, visit });
    expect(read(tree).size).toBe(313);
    expect(leaves).toBeLessThan(20);
  });

  it('walks a range in both directions, and skips nodes', () =>
    fc.assert(
      fc.property(
        fc.uniqueArray(fc.nat(999), { maxLength: 400, size: 'max' }),
        fc.nat(999),
        fc.option(fc.nat(1100)),
        fc.boolean(),
        (keys, start, end, backwards) => {
          const tree = new BTree();
          const model = new Map<string, Entry>();
          for (const [i, key] of keys.entries()) apply(tree, model, { kind: 'change', key, dead: false }, i + 2);
          const seen: string[] = [];
          const visit = (leaf: Leaf, from: number, to: number): boolean => {
            expect(from).toBeLessThan(to);
            const part = leaf.keys.slice(from, to);
            seen.push(...(backwards ? part.toReversed() : part));
            return true;
          };
          tree.walk(name(start), end === null ? null : name(end), { enter: () => true, visit }, backwards);
          const expected = keys
            .filter((key) => key >= start && (end === null || key < end))
            .map(name)
            .toSorted();
          expect(seen).toEqual(backwards ? expected.toReversed() : expected);

          let passedOver = 0;
          let visited = 0;
          tree.walk(name(start), end === null ? null : name(end), {
            enter: (node) => {
              passedOver += node.live;
              return false;
            },
            visit: (_leaf, from, to) => {
              visited += to - from;
              return true;
            },
          });
          expect(passedOver + visited).toBe(expected.length);
        },
      ),
    ));

  it('finds all keys with stale versions, and no others', () =>
    fc.assert(
      fc.property(fc.array(steps(300), { maxLength: 600, size: 'max' }), fc.nat(300), (list, start) => {
        const tree = new BTree();
        const model = new Map<string, Entry>();
        for (const [i, step] of list.entries()) apply(tree, model, step, i + 2);
        const stale = [...model]
          .filter(
            ([key, { versions }]) => key >= name(start) && (versions.length > 1 || isTombstoneCode(versions[0]![1])),
          )
          .map(([key]) => key)
          .toSorted();
        const found: string[] = [];
        for (let isFound = tree.findStale(name(start)); isFound; isFound = tree.findNextStale())
          found.push(tree.leaf.keys[tree.at]!);
        expect(found).toEqual(stale);
      }),
      { numRuns: 50 },
    ));

  it('goes on to the stale keys of other branches, and compacts them there', async () => {
    const keys = 3 * MAX_WIDTH ** 2;
    await fc.assert(
      fc.property(fc.uniqueArray(fc.nat(keys - 1), { minLength: 2, maxLength: 30 }), (changed) => {
        const tree = new BTree();
        const model = new Map<string, Entry>();
        for (const [i, key] of [...Array(keys).keys(), ...changed].entries())
          apply(tree, model, { kind: 'change', key, dead: false }, i + 2);
        const found: string[] = [];
        for (let isFound = tree.findStale(''); isFound; isFound = tree.findNextStale()) {
          found.push(tree.leaf.keys[tree.at]!);
          tree.compact(undefined, 1);
        }
        expect(found).toEqual(changed.map(name).toSorted());
        expect([...read(tree).values()].filter(({ versions }) => versions.length > 1)).toEqual([]);
      }),
      { numRuns: 10 },
    );
  });

  it('releases the history of a leaf with its last older version', () => {
    const tree = new BTree();
    const model = new Map<string, Entry>();
    apply(tree, model, { kind: 'change', key: 1, dead: false }, 2);
    expect(tree.leaf.history).toBeUndefined();
    apply(tree, model, { kind: 'change', key: 1, dead: false }, 3);
    expect(tree.leaf.history?.get(0)).toEqual([2, codeOf(2, false)]);
    apply(tree, model, { kind: 'shrink', key: 1 }, 0);
    expect(tree.leaf.history).toBeUndefined();
  });
});
