import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import * as rpc from '../gen/rpc.js';
import { KeepAliveResponseFields } from './keep-alive-response.js';

const id = fc.oneof(fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }), fc.bigInt({ min: 0n, max: 2n ** 35n }));
const ttl = fc.oneof(fc.nat(300), fc.nat(9_000_000_000));

it('has the same bytes as the generated encoder', () =>
  fc.assert(
    fc.property(id, ttl, fc.nat(9), (ID, TTL, start) => {
      const general = rpc.LeaseKeepAliveResponse.encode({ header: undefined, ID, TTL }).finish();
      const renewal = new KeepAliveResponseFields(ID, TTL);
      const bytes = new Uint8Array(start + renewal.byteLength + 1);
      renewal.writeTo(bytes, start);
      expect([...bytes]).toEqual([...new Uint8Array(start), ...general, 0]);
    }),
  ));
