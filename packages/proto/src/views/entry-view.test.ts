import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import * as raft from '../gen/raft.js';
import { entrySize, writeEntry } from '../preencoded/entry.js';
import { EntryView } from './entry-view.js';

function readEntry(bytes: Uint8Array, start: number, end: number): raft.Entry | undefined {
  const view = new EntryView();
  if (!view.read(bytes, start, end)) return undefined;
  return { Type: view.type, Term: view.term, Index: view.index, Data: bytes.subarray(view.dataStart, end) };
}

const number = fc.oneof(
  fc.nat({ max: 300 }),
  fc.maxSafeNat(),
  fc.nat({ max: 53 }).map((n) => 2 ** n - 1),
);

it('writes the same bytes as the generated code, and reads them', () =>
  fc.assert(
    fc.property(
      fc.constantFrom(...Object.values(raft.EntryType)),
      number,
      number,
      fc.uint8Array({ maxLength: 300 }),
      fc.nat({ max: 3 }),
      (Type, term, index, data, start) => {
        const entry = { Type, Term: term, Index: index, Data: data };
        const expected = raft.Entry.encode(entry).finish();
        expect(entrySize({ term, index, data })).toBe(expected.length);
        const target = new Uint8Array(start + expected.length + 1).fill(0xee);
        expect(writeEntry(target, start, Type, { term, index, data })).toBe(start + expected.length);
        expect(Buffer.compare(target.subarray(start, -1), expected)).toBe(0);
        expect(target.at(-1)).toBe(0xee);
        expect(readEntry(target, start, target.length - 1)).toEqual(entry);
      },
    ),
  ));

it('reads the same entry as the generated code, or returns undefined', () =>
  fc.assert(
    fc.property(
      fc.record({ term: number, index: number, data: fc.uint8Array({ maxLength: 9 }) }),
      fc.array(fc.tuple(fc.nat({ max: 30 }), fc.constantFrom(0, 1, 0x18, 0x22, 0x80, 0x98, 0xa2, 0xff)), {
        maxLength: 4,
      }),
      fc.nat({ max: 12 }),
      fc.uint8Array({ maxLength: 12 }),
      ({ term, index, data }, damage, missing, behind) => {
        const bytes = raft.Entry.encode({ Type: 0, Term: term, Index: index, Data: data }).finish().slice();
        for (const [at, byte] of damage) if (at < bytes.length) bytes[at] = byte;
        const end = Math.max(0, bytes.length - missing);
        const entry = readEntry(Uint8Array.from([...bytes.subarray(0, end), ...behind]), 0, end);
        if (entry === undefined) return;
        expect(entry).toEqual(raft.Entry.decode(bytes.subarray(0, end)));
      },
    ),
    { numRuns: 2000 },
  ));
