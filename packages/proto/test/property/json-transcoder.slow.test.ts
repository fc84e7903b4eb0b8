import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { METHODS } from '../../src/gen/schema.js';
import { JsonLength, JsonTranscoder, toJson } from '../../src/json/index.js';
import { arbitraryMessage } from '../support/arbitrary.js';
import { messages } from '../support/schema.js';

const responses = new Set(Object.values(METHODS).map(([, response]) => response));

it.each(messages.filter(({ name }) => responses.has(name)))(
  '$name has the same JSON and length in any chunks',
  ({ name, type, ours }) =>
    fc.assert(
      fc.property(
        arbitraryMessage(type),
        fc.integer({ min: 1, max: 40 }),
        fc.nat(30),
        (fields, chunkBytes, wholeFieldBytes) => {
          const bytes = ours.encode(ours.decode(type.encode(type.create(fields)).finish())).finish();
          const transcoder = new JsonTranscoder(name, bytes.length, { wholeFieldBytes });
          let json = '';
          const length = new JsonLength(name, bytes.length);
          let [start, counted, end] = [0, 0, 0];
          do {
            end = Math.min(bytes.length, end + chunkBytes);
            const { text, usedBytes } = transcoder.convert(bytes.subarray(start, end));
            json += text;
            start += usedBytes;
            counted += length.add(bytes.subarray(counted, end));
          } while (end < bytes.length);
          expect(json).toBe(JSON.stringify(toJson(name, bytes)));
          expect([counted, length.jsonBytes]).toEqual([bytes.length, Buffer.byteLength(json)]);
        },
      ),
      { numRuns: /Txn|Range|Watch/.test(name) ? 100 : 10 },
    ),
);

it('refuses a field that is longer than its message', () => {
  const transcoder = new JsonTranscoder('etcdserverpb.RangeResponse', 4);
  expect(() => transcoder.convert(Uint8Array.of(0x12, 100, 0, 0))).toThrow('beyond the end');
});
