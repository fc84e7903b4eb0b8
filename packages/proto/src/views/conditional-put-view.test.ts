import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import * as rpc from '../gen/rpc.js';
import { ConditionalPutView } from './conditional-put-view.js';

const bytes = fc.uint8Array({ maxLength: 200 });
const put = fc.record({ key: bytes, value: bytes, lease: fc.bigInt({ min: 0n, max: 2n ** 63n - 1n }) });
const read = fc
  .uint8Array({ minLength: 1, maxLength: 200 })
  .map((key) => ({ request: { $case: 'requestRange' as const, value: { key } } }));
const update = fc.record({
  key: bytes,
  revision: fc.oneof(fc.nat(), fc.maxSafeNat()),
  put,
  failure: fc.array(read, { maxLength: 1 }),
});

/** A transaction: if the key has the mod revision, put; else read. */
function encode({ key, revision, put: value, failure }: typeof update extends fc.Arbitrary<infer T> ? T : never) {
  const txn = rpc.TxnRequest.fromPartial({
    compare: [{ key, result: 0, target: 2, targetUnion: { $case: 'modRevision', value: revision } }],
    success: [{ request: { $case: 'requestPut', value } }],
    failure,
  });
  return rpc.TxnRequest.encode(txn).finish();
}

/** Reads a request that is surrounded by other bytes, and converts the view back to a request. */
function found(body: Uint8Array) {
  const data = Uint8Array.from([0x0a, 1, 2, ...body, 0x12, 1, 3]);
  const fields = new ConditionalPutView();
  if (!fields.read(data, 3, 3 + body.length)) return undefined;
  const { keyStart, keyEnd, valueStart, valueEnd, lease } = fields.put;
  return {
    key: data.slice(fields.keyStart, fields.keyEnd),
    revision: fields.revision,
    put: { key: data.slice(keyStart, keyEnd), value: data.slice(valueStart, valueEnd), lease },
  };
}

describe('the view of a conditional put', () => {
  it('has the fields of the message', () =>
    fc.assert(
      fc.property(update, (one) => {
        const { failure: _, ...expected } = one;
        expect(found(encode(one))).toEqual(expected);
      }),
    ));

  it('never differs from the decoded message, for any bytes', () =>
    fc.assert(
      fc.property(update, fc.nat(), fc.nat(255), (one, place, byte) => {
        // The view does not contain the read of the failure branch.
        const body = encode({ ...one, failure: [] });
        body[place % body.length] = byte;
        const fields = found(body);
        if (fields === undefined) return;
        const { compare, success } = rpc.TxnRequest.decode(body);
        const { key, revision, put: wanted } = fields;
        // A message without a revision has revision 0.
        const expected = compare.map(({ targetUnion = { $case: 'modRevision', value: 0 }, ...rest }) => [
          rest,
          targetUnion,
        ]);
        const value = { $case: 'modRevision', value: revision };
        expect(expected).toEqual([[{ key, result: 0, target: 2, rangeEnd: new Uint8Array(0) }, value]]);
        expect(success).toEqual([{ request: { $case: 'requestPut', value: expect.objectContaining(wanted) } }]);
      }),
      { numRuns: 2000 },
    ));
});
