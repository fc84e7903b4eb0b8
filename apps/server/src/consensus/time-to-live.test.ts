import { lease, rpc } from '@kontiki/proto';
import { concat, toLatin1 } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { TimeToLiveEncoder } from './time-to-live.js';

it('gives the bytes of the generated encoder, in chunks of any length', async () => {
  const key = fc.uint8Array({ minLength: 1, maxLength: 300, size: 'max' });
  await fc.assert(
    fc.property(fc.array(key), fc.integer({ min: 1, max: 400 }), fc.boolean(), (keys, chunkBytes, isField) => {
      const response = rpc.LeaseTimeToLiveResponse.fromPartial({ ID: -5n, TTL: 3, grantedTTL: 9, keys });
      const expected = isField
        ? lease.LeaseInternalResponse.encode({ LeaseTimeToLiveResponse: response }).finish()
        : rpc.LeaseTimeToLiveResponse.encode(response).finish();
      const texts = keys.map((each) => toLatin1(each));
      const encoder = new TimeToLiveEncoder({ ...response, keys: texts }, isField ? 10 : undefined);
      const chunks = Array.from({ length: Math.ceil(expected.length / chunkBytes) + 1 }, () =>
        encoder.take(chunkBytes),
      );
      expect([encoder.byteLength, toLatin1(concat(chunks))]).toEqual([expected.length, toLatin1(expected)]);
    }),
  );
});
