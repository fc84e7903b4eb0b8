import fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeText, fromBytes } from '../../api/bytes.js';
import type { KeyValue } from '../../api/range-response.js';
import { batchesOf, exportFile, exportLine, parseImport, planImport } from './transfer.js';

it('imports exactly what was exported', () => {
  const bytes = fc.oneof(fc.uint8Array({ minLength: 1, maxLength: 8 }), fc.string({ minLength: 1 }).map(encodeText));
  const entry = fc.record({ key: bytes.map(fromBytes), value: bytes.map((value) => Uint8Array.from(value)) });
  fc.assert(
    fc.property(fc.uniqueArray(entry, { selector: ({ key }) => key }), (entries) => {
      const byKey = (imported: readonly { readonly key: string }[]): readonly object[] =>
        imported.toSorted((a, b) => (a.key < b.key ? -1 : 1));
      expect(byKey(parseImport(exportFile(entries.map(exportLine))))).toEqual(byKey(entries));
    }),
  );
});

it.each([
  ['[]', 'expected {"key"'],
  ['{"": "a"}', 'must not be empty'],
  ['{"a": 1}', 'a: expected a text'],
  ['{"a": null}', 'a: expected a text'],
  ['{"a": {"base64": "?"}}', 'a: expected a text'],
])('rejects %s', (file, problem) => {
  expect(() => parseImport(file)).toThrow(problem);
});

it('plans only what changes something, and only if nothing else changes it first', () => {
  const existing = (key: string, value: string, modRevision: number): [string, KeyValue] => [
    key,
    { key, value: encodeText(value), createRevision: 1, modRevision, version: 1, lease: '' },
  ];
  const plan = planImport(
    parseImport('{"new": "1", "same": "2", "other": "3"}'),
    new Map([existing('same', '2', 7), existing('other', '0', 8)]),
  );
  expect([plan.created.length, plan.changed.length, plan.unchanged]).toEqual([1, 1, 1]);
  expect(plan.writes).toMatchObject([
    { key: 'new', expected: 0 },
    { key: 'other', expected: 8 },
  ]);
});

it('writes no more at once than servers accept', () => {
  const sizesOf = (count: number, bytes: number): readonly number[] =>
    batchesOf(
      Array.from({ length: count }, (_, i) => {
        return { type: 'put', key: `key${i}`, value: new Uint8Array(bytes), expected: 0 } as const;
      }),
    ).map(({ length }) => length);
  expect(sizesOf(0, 10)).toEqual([]);
  expect(sizesOf(250, 10)).toEqual([100, 100, 50]);
  expect(sizesOf(60, 30_000)).toEqual([33, 27]);
  expect(sizesOf(2, 1_400_000)).toEqual([1, 1]);
});
