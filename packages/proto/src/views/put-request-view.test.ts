import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import * as rpc from '../gen/rpc.js';
import { PutRequestView } from './put-request-view.js';

const put = fc
  .record({
    key: fc.uint8Array({ maxLength: 200 }),
    value: fc.uint8Array({ maxLength: 200 }),
    lease: fc.oneof(fc.constant(0n), fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n })),
    prevKv: fc.boolean(),
    ignoreValue: fc.boolean(),
    ignoreLease: fc.boolean(),
  })
  .map((fields) => ({ fields, body: rpc.PutRequest.encode(fields).finish() }));

/** Reads a request that is surrounded by other bytes. */
function read(body: Uint8Array): Pick<rpc.PutRequest, 'key' | 'value' | 'lease'> | undefined {
  const data = Uint8Array.from([0x0a, 1, 2, ...body, 0x12, 1, 3]);
  const fields = new PutRequestView();
  if (!fields.read(data, 3, 3 + body.length)) return undefined;
  const { keyStart, keyEnd, valueStart, valueEnd, lease } = fields;
  return { key: data.slice(keyStart, keyEnd), value: data.slice(valueStart, valueEnd), lease };
}

describe('the view of a put', () => {
  it('has the fields of a message with key, value and lease only', () =>
    fc.assert(
      fc.property(put, ({ fields, body }) => {
        const { key, value, lease, ...options } = fields;
        const isPlain = !Object.values(options).includes(true);
        expect(read(body)).toEqual(isPlain ? { key, value, lease } : undefined);
      }),
    ));

  it('never differs from the decoded message, for any bytes', () =>
    fc.assert(
      fc.property(put, fc.nat(), fc.nat(255), ({ body }, place, byte) => {
        if (body.length > 0) body[place % body.length] = byte;
        const found = read(body);
        if (found !== undefined) expect(rpc.PutRequest.decode(body)).toMatchObject(found);
      }),
      { numRuns: 1000 },
    ));
});
