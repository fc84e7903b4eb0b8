import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitraryMessage } from '../support/arbitrary.js';
import { messages, plain } from '../support/schema.js';

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

/**
 * Messages of proto3 that we write with zeros, like etcd's members; protobufjs omits them, also when it encodes ours
 * again.
 */
const ZEROS = ['etcdserverpb.Metadata', 'etcdserverpb.Request', 'etcdserverpb.InternalRaftRequest'];

describe('what protobufjs writes', () => {
  it.each(messages)('$name is decoded equally, and encoded to the same bytes', async ({ name, type, ours }) => {
    await fc.assert(
      fc.property(arbitraryMessage(type), (fields) => {
        const bytes = Uint8Array.from(type.encode(type.create(fields)).finish());
        const message = ours.decode(bytes);
        expect(message).toEqual(plain(type.decode(bytes)));
        const again = ours.encode(message).finish();
        expect(hex(ZEROS.includes(name) ? type.encode(type.decode(again)).finish() : again)).toBe(hex(bytes));
      }),
      { numRuns: 30 },
    );
  });
});
