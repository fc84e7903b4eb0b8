import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { TxnResponse } from '../gen/rpc.js';
import { SucceededPutFields } from './txn-response.js';

it('has the same bytes as the generated encoder', () =>
  fc.assert(
    fc.property(fc.nat(52), fc.nat(9), (bits, start) => {
      const revision = 2 ** bits;
      const response = { $case: 'responsePut', value: { header: { revision } } } as const;
      const general = TxnResponse.encode(TxnResponse.create({ succeeded: true, responses: [{ response }] })).finish();
      const fields = new SucceededPutFields(revision);
      const bytes = new Uint8Array(start + fields.byteLength + 1);
      fields.writeTo(bytes, start);
      expect([...bytes]).toEqual([...new Uint8Array(start), ...general, 0]);
    }),
  ));
