import { fromLatin1, toLatin1 } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Row, Table } from './table.js';

const rowsOf = (chunks: Iterable<readonly Row[]>) => [...chunks].flat().map(({ key, value }) => [key, toLatin1(value)]);

/** The reference model: all rows in one array. */
function naiveRows(twin: Map<string, string>, start = '', end?: string) {
  return [...twin]
    .filter(([key]) => key >= start && (end === undefined || key < end))
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

it('has the same rows as a sorted map, and so have its snapshots of earlier states', async () => {
  const character = fc.constantFrom('', 'a', 'b', '\0', '\xff');
  const key = fc.array(character, { maxLength: 4 }).map((parts) => parts.join(''));
  const value = fc.oneof(
    fc.constantFrom('', 'x', '\xff'),
    fc.integer({ min: 0, max: 300 }).map((n) => 'v'.repeat(n)),
  );
  const step = fc.tuple(fc.constantFrom('set', 'set', 'set', 'delete', 'look'), key, value);
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 300 }), (steps) => {
      const table = new Table();
      const twin = new Map<string, string>();
      const snapshots: (readonly [Iterable<readonly Row[]>, [string, string][]])[] = [];
      for (const [kind, rowKey, text] of steps) {
        if (kind === 'set') {
          table.set(rowKey, fromLatin1(text));
          twin.set(rowKey, text);
        } else if (kind === 'delete') {
          table.delete(rowKey);
          twin.delete(rowKey);
        } else snapshots.push([table.rows(rowKey), naiveRows(twin, rowKey)]);
        const found = table.get(rowKey);
        expect(found && toLatin1(found)).toBe(twin.get(rowKey));
        expect(table.size).toBe(twin.size);
      }
      expect(table.bytes).toBe([...twin].flat().join('').length);
      for (const [snapshot, meant] of snapshots) expect(rowsOf(snapshot)).toEqual(meant);
      expect(rowsOf(table.rows('a', 'b'))).toEqual(naiveRows(twin, 'a', 'b'));
    }),
    { numRuns: 500 },
  );
});

it('keeps many rows in order, and large ones', () => {
  const table = new Table();
  const twin = new Map<string, string>();
  for (let i = 0; i < 5000; i++) {
    const rowKey = String((i * 7919) % 5003);
    const text = i % 500 === 0 ? 'large'.repeat(20_000) : String(i);
    table.set(rowKey, fromLatin1(text));
    twin.set(rowKey, text);
    if (i % 3 > 0) continue;
    const gone = String((i * 104_729) % 5003);
    table.delete(gone);
    twin.delete(gone);
  }
  expect(rowsOf(table.rows())).toEqual(naiveRows(twin));
});
