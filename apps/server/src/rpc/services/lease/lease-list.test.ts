import { rpc } from '@kontiki/proto';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeLeaseList } from './lease-list.js';

const id = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }).filter((value) => value !== 0n);

it('has the bytes of the generated encoder', () =>
  fc.assert(
    fc.property(fc.array(id), (ids) => {
      const header = rpc.ResponseHeader.fromPartial({ revision: 7 });
      const expected = rpc.LeaseLeasesResponse.encode({ header, leases: ids.map((ID) => ({ ID })) }).finish();
      expect([...encodeLeaseList(header, BigInt64Array.from(ids))]).toEqual([...expected]);
    }),
  ));
