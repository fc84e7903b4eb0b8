import { raft } from '@kontiki/proto';
import type { Entry, EntryKind } from '@kontiki/raft';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { ENTRY_KINDS, entrySize, readEntry, writeEntry } from './entry-bytes.js';

const number = fc.oneof(
  fc.nat({ max: 300 }),
  fc.maxSafeNat(),
  fc.nat({ max: 53 }).map((n) => 2 ** n - 1),
);

it('writes the same bytes as the generated code', () =>
  fc.assert(
    fc.property(
      fc.constantFrom<EntryKind>('normal', 'change', 'changeV2'),
      number,
      number,
      fc.uint8Array({ maxLength: 300 }),
      fc.nat({ max: 3 }),
      (kind, term, index, data, start) => {
        const entry: Entry = { index, term, kind, data };
        const Type = ENTRY_KINDS.indexOf(kind) as raft.EntryType;
        const expected = raft.Entry.encode({ Type, Term: term, Index: index, Data: data }).finish();
        expect(entrySize(entry)).toBe(expected.length);
        const target = new Uint8Array(start + expected.length + 1).fill(0xee);
        expect(writeEntry(target, start, entry)).toBe(start + expected.length);
        expect(Buffer.compare(target.subarray(start, -1), expected)).toBe(0);
        expect(target.at(-1)).toBe(0xee);
        const long = Math.max(term, index) >= 2 ** 49;
        expect(readEntry(target, start, target.length - 1)).toEqual(long ? undefined : entry);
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
        const { Type, Term, Index, Data } = raft.Entry.decode(bytes.subarray(0, end));
        expect(entry).toEqual({ kind: ENTRY_KINDS[Type], term: Term, index: Index, data: Data });
      },
    ),
    { numRuns: 2000 },
  ));
