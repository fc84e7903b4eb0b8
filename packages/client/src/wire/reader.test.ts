import { BinaryReader, rpc } from '@kontiki/proto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bytes, type Codec, json, text } from '../typed/codec.js';
import { KeyPrefix } from '../values/key.js';
import { isSkipped, type OnInvalid, Reader } from './reader.js';
import { batchesOf, readEvents, readWatchHead } from './watch-response.js';

const count = fc.nat(2 ** 40);
const kv = fc.record({
  key: fc.uint8Array({ minLength: 1, maxLength: 5 }),
  value: fc.uint8Array({ maxLength: 60 }),
  createRevision: count,
  modRevision: count,
  version: count,
  lease: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
});
const header = fc.record({ clusterId: fc.constant(7n), memberId: fc.constant(8n), revision: count, raftTerm: count });
const plain = new Reader(new KeyPrefix('', 'bytes'), bytes, 'throw');

describe('responses', () => {
  it('are decoded like by the generated code', async () => {
    await fc.assert(
      fc.property(header, fc.array(kv, { maxLength: 4 }), fc.boolean(), count, (head, kvs, more, total) => {
        const message = rpc.RangeResponse.encode({ header: head, kvs, more, count: total }).finish();
        const { revision, ...page } = plain.range(new BinaryReader(message), message.length);
        expect(revision).toBe(head.revision);
        const expected = kvs.map((each) => ({ ...each, lease: each.lease || undefined }));
        expect({ ...page, kvs: page.kvs.map((each) => ({ ...each })) }).toEqual({ kvs: expected, more, count: total });
        expect({ ...plain.first(message) }).toEqual({ ...expected[0] });
      }),
    );
  });

  it('of watches, too, with one batch per revision', async () => {
    const event = fc.record({ type: fc.constantFrom(0 as const, 1 as const), kv, prevKv: fc.constant(undefined) });
    await fc.assert(
      fc.property(header, fc.array(event, { maxLength: 6 }), (head, events) => {
        const message = rpc.WatchResponse.encode(
          rpc.WatchResponse.create({ header: head, watchId: 5n, events, fragment: true }),
        ).finish();
        const hasEvents = events.length > 0;
        expect(readWatchHead(message)).toMatchObject({
          revision: head.revision,
          watchId: 5,
          hasEvents,
          isFragment: true,
        });
        const read: Parameters<typeof readEvents<Uint8Array, Uint8Array>>[2] = [];
        readEvents(message, plain, read);
        const batches = batchesOf(read);
        expect(batches.flatMap(({ events: each }) => each)).toEqual(read);
        expect(read.map(({ key, type, revision }) => [key, type, revision])).toEqual(
          events.map(({ type, kv: { key, modRevision } }) => [key, type === 0 ? 'put' : 'delete', modRevision]),
        );
      }),
    );
  });
});

describe('an invalid value', () => {
  const message = rpc.RangeResponse.encode(
    rpc.RangeResponse.create({ kvs: [{ key: Buffer.from('a/k'), value: Uint8Array.of(0xff), modRevision: 9 }] }),
  ).finish();
  const read = <V>(codec: Codec<V, never>, onInvalid: OnInvalid<V>): Reader<V, string> =>
    new Reader(new KeyPrefix('a/', 'text'), codec, onInvalid);

  it('causes an error with its key, is skipped, or is replaced', () => {
    const refused = { code: 'INVALID_VALUE', key: 'k', modRevision: 9 };
    expect(() => read(text, 'throw').first(message)).toThrow(expect.objectContaining(refused));
    expect(() => read(json(), 'throw').first(message)).toThrow(expect.objectContaining(refused));
    expect(read(text, 'skip').first(message)).toBeUndefined();
    expect(read(text, 'skip').entries(new BinaryReader(message), message.length).kvs.map(isSkipped)).toEqual([true]);
    expect(read(text, (raw) => `${raw.length} bytes`).first(message)?.value).toBe('1 bytes');
  });
});
