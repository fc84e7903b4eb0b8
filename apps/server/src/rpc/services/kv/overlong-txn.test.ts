import { rpc } from '@kontiki/proto';
import { checkTxn } from '@kontiki/rules';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { shortenOverlongTxn } from './overlong-txn.js';

const MAX_OPS = 128;
const key = new Uint8Array(700).fill(1);
const txnOf = (list: 'compare' | 'success' | 'failure', count: number, depth: number): rpc.TxnRequest => {
  const item = list === 'compare' ? { key } : { request: { $case: 'requestRange', value: { key } } };
  if (depth === 0) return rpc.TxnRequest.fromPartial({ [list]: Array(count).fill(item) });
  return rpc.TxnRequest.fromPartial({
    failure: [{ request: { $case: 'requestTxn', value: txnOf(list, count, depth - 1) } }],
  });
};

it('of a transaction with too many operations little is decoded, and that is refused too', async () => {
  const lists = fc.constantFrom('compare' as const, 'success' as const, 'failure' as const);
  await fc.assert(
    fc.property(lists, fc.constantFrom(100, MAX_OPS, MAX_OPS + 1, 1000), fc.nat(2), (list, count, depth) => {
      const message = rpc.TxnRequest.encode(txnOf(list, count, depth)).finish();
      const shortened = shortenOverlongTxn(message, MAX_OPS);
      if (count <= MAX_OPS) return void expect(shortened === message).toBe(true);
      const decoded = rpc.TxnRequest.decode(shortened);
      expect(decoded[list].length).toBe(MAX_OPS + 1);
      expect(() => checkTxn(decoded, MAX_OPS)).toThrow('TooManyOps');
    }),
    { numRuns: 40 },
  );
});

it('an invalid message is left to the decoder', () => {
  const message = new Uint8Array(100_000);
  expect(shortenOverlongTxn(message, MAX_OPS) === message).toBe(true);
});
