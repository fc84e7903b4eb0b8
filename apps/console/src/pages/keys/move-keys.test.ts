import { fromBytes, type Key, toBytes } from '@kontiki/transfer';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Write } from '../../api/key-store.js';
import type { KeyValue } from '../../api/range-response.js';
import { Rights } from '../../api/rights.js';
import { type Move, type MovePorts, planMove } from './move-keys.js';

/** Keys whose values and leases are made of their first names. */
function storeOf(names: readonly Key[], maxOps = 128, maxBytes = 1e6) {
  const kvOf = (key: Key, value: Uint8Array, lease = ''): KeyValue => ({
    ...{ key, value: new Uint8Array(value), lease },
    ...{ createRevision: 2, modRevision: 2, version: 1 },
  });
  const kvs = new Map(names.map((key) => [key, kvOf(key, toBytes(key), key.length % 2 === 0 ? 'ab' : '')]));
  const ports: MovePorts = {
    rights: Rights.ALL,
    limits: { maxOps, maxBytes },
    keys: {
      async range(from, end, { limit } = {}) {
        const found = [...kvs.keys()].filter((key) => key >= from && (end === '\0' || key < end)).sort();
        return { kvs: found.slice(0, limit).map((key) => kvs.get(key)!), count: found.length, revision: 2 };
      },
      getTogether: async (keys) => keys.flatMap((key) => kvs.get(key) ?? []),
    },
  };
  const apply = (writes: readonly Write[]): void => {
    expect(writes.length).toBeLessThanOrEqual(maxOps);
    for (const { key, expected } of writes) expect(kvs.get(key)?.modRevision ?? 0).toBe(expected);
    for (const write of writes) {
      if (write.type === 'delete') kvs.delete(write.key);
      else kvs.set(write.key, kvOf(write.key, write.value, write.lease));
    }
  };
  const content = (): Record<Key, string> =>
    Object.fromEntries([...kvs].map(([key, kv]) => [key, `${fromBytes(kv.value)} ${kv.lease}`]));
  return { ports, apply, content };
}

const folder = (from: Key, to: Key, kind: Move['kind'] = 'move'): Move => ({
  kind,
  sources: [{ folder: from }],
  from,
  to,
});

it('gives each key its new name and overwrites none, also if it is interrupted and repeated', async () => {
  const key = fc.string({ unit: fc.constantFrom('a', 'b', '/', '\xff'), minLength: 1, maxLength: 4 });
  const move = fc.tuple(
    fc.constantFrom('a', 'a/', '\xff'),
    fc.constantFrom('', 'b/', 'c/', 'a/c/'),
    fc.constantFrom('move', 'duplicate'),
  );
  let completed = 0;
  await fc.assert(
    fc.asyncProperty(
      fc.uniqueArray(key, { maxLength: 30, size: 'max' }),
      move,
      fc.integer({ min: 2, max: 9 }),
      fc.nat(3),
      async (names, [from, to, kind], maxOps, cut) => {
        const { ports, apply, content } = storeOf(names, maxOps);
        const before = content();
        const moved = names
          .filter((name) => name.startsWith(from))
          .map((name) => [name, to + name.slice(from.length)] as const);
        const plan = await planMove(ports, folder(from, to, kind)).catch(() => undefined);
        const isPossible = moved.length > 0 && moved.every(([, name]) => name !== '' && !(name in before));
        if (plan === undefined)
          return void expect(isPossible && !moved.some(([, name]) => name.startsWith(from))).toBe(false);
        expect(isPossible).toBe(true);
        for (const writes of plan.transactions.slice(0, cut)) apply(writes);
        if (cut < plan.transactions.length)
          for (const writes of (await planMove(ports, folder(from, to, kind))).transactions) apply(writes);
        const kept = Object.entries(before).filter(([name]) => kind === 'duplicate' || !name.startsWith(from));
        expect(content()).toEqual(Object.fromEntries([...kept, ...moved.map(([old, name]) => [name, before[old]])]));
        completed++;
      },
    ),
    { numRuns: 300 },
  );
  expect(completed).toBeGreaterThan(30);
});

it('is one transaction as long as that fits', async () => {
  const names = Array.from({ length: 65 }, (_, i) => `a/${i}`);
  const countFor = async ({ ports }: { readonly ports: MovePorts }): Promise<number> =>
    (await planMove(ports, folder('a/', 'b/'))).transactions.length;
  expect(await countFor(storeOf(names.slice(1)))).toBe(1);
  expect(await countFor(storeOf(names))).toBe(2);
  expect(await countFor(storeOf(names.slice(0, 4), 128, 300))).toBe(2);
});

it('refuses before the first write what would fail later', async () => {
  const { ports } = storeOf(['a/1', 'a/2', `a/${'3'.repeat(99)}`], 128, 300);
  await expect(planMove(ports, folder('a/', 'b/'))).rejects.toThrow('too large');
  const rights = new Rights([{ canRead: true, canWrite: true, key: 'a/', end: 'b/2' }]);
  await expect(planMove({ ...ports, rights }, folder('a/', 'b/'))).rejects.toThrow('may not write b/2');
  const many = storeOf(Array.from({ length: 10_001 }, (_, i) => `a/${i}`));
  await expect(planMove(many.ports, folder('a/', 'b/'))).rejects.toThrow('export');
});
