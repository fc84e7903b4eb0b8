import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Event, type Event_EventType, KeyValue } from '../gen/kv.js';
import { RangeResponse, type ResponseHeader, WatchResponse } from '../gen/rpc.js';
import { PreencodedRangeResponse } from './range-response.js';
import { encodeEventField, encodeWatchResponse } from './watch-response.js';

const count = fc.oneof(fc.maxSafeNat(), fc.constantFrom(0, 1, 127, 128));
const kv: fc.Arbitrary<KeyValue> = fc.record({
  key: fc.uint8Array({ maxLength: 20 }),
  createRevision: count,
  modRevision: count,
  version: count,
  // Sizes around the values where the length needs another byte.
  value: fc.oneof(
    fc.uint8Array({ maxLength: 20 }),
    fc.constantFrom(90, 110, 130, 16_370, 16_384).map((length) => new Uint8Array(length)),
  ),
  lease: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
});
const header: fc.Arbitrary<ResponseHeader | undefined> = fc.option(
  fc.record({
    clusterId: fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
    memberId: fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
    revision: count,
    raftTerm: count,
  }),
  { nil: undefined },
);
const event: fc.Arbitrary<Event> = fc.record({
  type: fc.constantFrom<Event_EventType>(0, 1),
  kv,
  prevKv: fc.option(kv, { nil: undefined }),
});

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const stored = (value: KeyValue): Uint8Array => KeyValue.encode(value).finish();

describe('responses from stored bytes', () => {
  it('a range has the same bytes as from the generated code', async () => {
    await fc.assert(
      fc.property(header, fc.array(kv, { maxLength: 5 }), fc.boolean(), count, (head, kvs, more, total) => {
        const field = RangeResponse.encode({ header: head, kvs: [], more: false, count: 0 }).finish();
        const ours = new PreencodedRangeResponse(field, { kvs: kvs.map(stored), more, count: total });
        const into = new Uint8Array(3 + ours.byteLength);
        ours.writeTo(into, 3);
        expect(hex(into.subarray(3))).toBe(
          hex(RangeResponse.encode({ header: head, kvs, more, count: total }).finish()),
        );
      }),
    );
  });

  it('a range in several chunks has the same bytes, however it is divided', async () => {
    const sizes = fc.array(fc.oneof(fc.integer({ min: 1, max: 200 }), fc.constant(16_384)), {
      minLength: 1,
      maxLength: 5,
    });
    const groups = fc.array(fc.oneof(kv, fc.array(kv, { minLength: 1, maxLength: 4 })), { maxLength: 5 });
    const head = fc.constantFrom(Uint8Array.of(1, 2, 3), new Uint8Array(0));
    let taken = 0;
    await fc.assert(
      fc.property(head, groups, fc.boolean(), count, sizes, fc.boolean(), (header, groups, more, total, cuts, asks) => {
        const kvs = groups.flat();
        const inRow = (group: KeyValue[]) => RangeResponse.encode(RangeResponse.create({ kvs: group })).finish();
        const parts = groups.map((one) => (Array.isArray(one) ? { fields: inRow(one) } : stored(one)));
        const response = new PreencodedRangeResponse(header, { kvs: parts, more, count: total });
        const into = new Uint8Array(response.byteLength);
        const pieces = response.pieces();
        for (let at = 0, i = 0; at < into.length; i++) {
          const max = Math.min(cuts[i % cuts.length]!, into.length - at);
          const next = asks ? pieces.next(max) : max;
          if (typeof next === 'number') {
            expect(next > 0 && next <= max).toBe(true);
            pieces.writeNext(into, at, next);
            at += next;
          } else {
            taken++;
            expect(next.length > 0 && next.length <= max).toBe(true);
            into.set(next, at);
            at += next.length;
          }
        }
        const expected = RangeResponse.encode({ header: undefined, kvs, more, count: total }).finish();
        expect(hex(into)).toBe(hex(header) + hex(expected));
      }),
      { numRuns: 300 },
    );
    expect(taken).toBeGreaterThan(100);
  });

  it('an event has the same bytes as from the generated code', async () => {
    await fc.assert(
      fc.property(event, (each) => {
        const ours = encodeEventField(each.type, stored(each.kv!), each.prevKv && stored(each.prevKv));
        expect(hex(ours)).toBe(hex(WatchResponse.encode(WatchResponse.create({ events: [each] })).finish()));
      }),
    );
  });

  it('a watch response has the same bytes as from the generated code', async () => {
    const rest = fc.record({
      header,
      watchId: fc.bigInt({ min: -1n, max: 2n ** 63n - 1n }),
      created: fc.boolean(),
      canceled: fc.boolean(),
      compactRevision: count,
      cancelReason: fc.string({ maxLength: 10 }),
      fragment: fc.boolean(),
    });
    await fc.assert(
      fc.property(rest, fc.array(event, { maxLength: 5 }), (fields, events) => {
        const ours = encodeWatchResponse({ ...fields, events: events.map((each) => Event.encode(each).finish()) });
        expect(hex(ours)).toBe(hex(WatchResponse.encode({ ...fields, events }).finish()));
      }),
    );
  });
});
