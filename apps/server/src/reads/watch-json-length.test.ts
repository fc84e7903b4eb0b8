import { kv, rpc } from '@kontiki/proto';
import { toJson } from '@kontiki/proto/json';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { WatchJsonLength } from './watch-json-length.js';

const int64 = fc.oneof(fc.constant(0n), fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }));
const count = fc.oneof(fc.constant(0), fc.maxSafeNat());
const entry = fc.record({
  key: fc.uint8Array({ minLength: 1 }),
  createRevision: count,
  modRevision: count,
  version: count,
  value: fc.uint8Array(),
  lease: int64,
});
const event = fc.record({ type: fc.constantFrom(0, 1), kv: entry, prevKv: fc.option(entry, { nil: undefined }) });
const head = fc.record({ header: fc.record({ revision: count }), watchId: int64, fragment: fc.boolean() });

it('computes the length of the JSON of any response with events', () =>
  fc.assert(
    fc.property(head, fc.array(event, { minLength: 1 }), (fields, events) => {
      const length = new WatchJsonLength();
      length.head([rpc.WatchResponse.encode(rpc.WatchResponse.create(fields)).finish()]);
      for (const each of events) {
        const encodedKv = kv.KeyValue.encode(each.kv).finish();
        const encodedPrevKv = each.prevKv && kv.KeyValue.encode(each.prevKv).finish();
        const type = each.type === 0 ? 'put' : 'delete';
        length.event({ type, encodedKv, encodedPrevKv, kvBytes: encodedKv.length, prevKvBytes: encodedPrevKv?.length });
      }
      const whole = rpc.WatchResponse.encode(rpc.WatchResponse.create({ ...fields, events })).finish();
      expect(length.bytes).toBe(JSON.stringify(toJson('etcdserverpb.WatchResponse', whole)).length);
    }),
  ));
