import { ConditionalPutView, PutRequestView, rpc } from '@kontiki/proto';
import { equals } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isCanonicalConditionalPut, isCanonicalPut } from './canonical-form.js';

const varint = (value: number, isPadded: boolean): number[] => {
  if (value >= 0x80) return [(value & 0x7f) | 0x80, ...varint(value >> 7, isPadded)];
  return isPadded ? [value | 0x80, 0] : [value];
};
const rarely = fc.nat(24).map((n) => n === 13);
const number = (tag: number, ...values: number[]) =>
  fc.tuple(fc.constantFrom(...values), rarely).map(([value, isPadded]) => [tag, ...varint(value, isPadded)]);
const nested = (tag: number, content: fc.Arbitrary<number[]>) =>
  fc.tuple(content, rarely).map(([bytes, isPadded]) => [tag, ...varint(bytes.length, isPadded), ...bytes]);
const text = (tag: number, ...lengths: number[]) =>
  nested(tag, fc.constantFrom(...lengths.map((length) => Array<number>(length).fill(0x10))));

/** Mostly the fields in their order. Sometimes they are shuffled, or one is missing or added. */
const message = (fields: fc.Arbitrary<number[]>[], ...others: fc.Arbitrary<number[]>[]) =>
  fc.oneof(
    { weight: 4, arbitrary: fc.tuple(...fields).map((list) => list.flat()) },
    fc
      .tuple(...fields, fc.oneof(...fields, ...others))
      .chain((list) => fc.shuffledSubarray(list, { minLength: Math.max(1, fields.length - 1) }))
      .map((list) => list.flat()),
  );

const put = message([text(0x0a, 1, 2, 130), text(0x12, 0, 1, 1, 120, 300), number(0x18, 0, 1, 1, 300)]);
const compare = message([number(0x10, 2), text(0x1a, 1, 2, 130), number(0x30, 0, 1, 300)], number(0x08, 0));
const txn = message([
  nested(0x0a, compare),
  nested(0x12, nested(0x12, put)),
  nested(0x1a, nested(0x0a, text(0x0a, 1, 130))),
]);

const putView = new PutRequestView();
const txnView = new ConditionalPutView();
const hasKey = ({ keyStart, keyEnd }: PutRequestView | ConditionalPutView): boolean => keyStart < keyEnd;

it.each([
  {
    name: 'put',
    messages: put,
    isSimple: (bytes: Uint8Array) => putView.read(bytes, 0, bytes.length) && hasKey(putView),
    isCanonical: (bytes: Uint8Array) => isCanonicalPut(putView, bytes),
    encodeAgain: (bytes: Uint8Array) => rpc.PutRequest.encode(rpc.PutRequest.decode(bytes)).finish(),
  },
  {
    name: 'conditional put',
    messages: txn,
    isSimple: (bytes: Uint8Array) =>
      txnView.read(bytes, 0, bytes.length) &&
      hasKey(txnView) &&
      hasKey(txnView.put) &&
      rpc.TxnRequest.decode(bytes).compare[0]!.targetUnion !== undefined,
    isCanonical: (bytes: Uint8Array) => isCanonicalConditionalPut(txnView, bytes),
    encodeAgain: (bytes: Uint8Array) => rpc.TxnRequest.encode(rpc.TxnRequest.decode(bytes)).finish(),
  },
])('a simple $name is canonical exactly if the encoder writes its bytes', async (kind) => {
  const seen = new Set<boolean>();
  await fc.assert(
    fc.property(kind.messages, (list) => {
      const bytes = Uint8Array.from(list);
      if (!kind.isSimple(bytes)) return;
      const expected = equals(kind.encodeAgain(bytes), bytes);
      seen.add(expected);
      expect(kind.isCanonical(bytes)).toBe(expected);
    }),
    { numRuns: 3000 },
  );
  expect(seen.size).toBe(2);
});

it('a compare with an explicit default in place of its revision has the canonical length, but not the form', () => {
  const bytes = Uint8Array.of(0x0a, 7, 0x10, 2, 0x1a, 1, 0x61, 0x08, 0, 0x12, 5, 0x12, 3, 0x0a, 1, 0x61);
  expect(txnView.read(bytes, 0, bytes.length)).toBe(true);
  expect(isCanonicalConditionalPut(txnView, bytes)).toBe(false);
});
