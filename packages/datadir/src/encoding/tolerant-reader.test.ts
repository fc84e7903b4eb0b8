import { internal } from '@kontiki/proto';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeRequest } from '../log/request.js';
import { decodeNestedRequest as tolerantly } from './nested-txn.js';

const { InternalRaftRequest } = internal;
const entry = encodeRequest(
  InternalRaftRequest.create({
    header: { ID: 5n, username: 'ann', authRevision: 300 },
    txn: {
      compare: [{ key: Uint8Array.of(3) }],
      success: [{ request: { $case: 'requestPut', value: { key: Uint8Array.of(1, 2), lease: -1n } } }],
      failure: [{ request: { $case: 'requestTxn', value: { failure: [{}] } } }],
    },
  }),
);

it('reads what the strict reader accepts in the same way', async () => {
  let accepted = 0;
  await fc.assert(
    fc.property(fc.nat(entry.length - 1), fc.nat(255), (at, byte) => {
      const bytes = entry.with(at, byte);
      let strict: unknown;
      try {
        strict = InternalRaftRequest.decode(bytes);
      } catch {
        return;
      }
      accepted++;
      expect(tolerantly(bytes)).toEqual(strict);
    }),
    { numRuns: 2000 },
  );
  expect(accepted).toBeGreaterThan(100);
});

it('reads an auth revision beyond the safe integers as the largest one', () => {
  const header = Uint8Array.of(0xa2, 0x06, 10, 0x18, ...Array(8).fill(0xff), 0x7f);
  expect(tolerantly(header).header?.authRevision).toBe(Number.MAX_SAFE_INTEGER);
});

it.each([
  ['a truncated entry', entry.subarray(0, -1)],
  ['a field with the number 0', Uint8Array.of(0, 0)],
  ['a group without an end', Uint8Array.of(0x7b, 0x08, 1)],
  ['the end of a group without a start', Uint8Array.of(0x7c)],
])('still refuses %s, as etcd does', (_, bytes) => {
  expect(() => tolerantly(bytes)).toThrow();
});
