import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fromJson } from './from-json.js';
import { jsonValues } from './parse.js';

const TXN = 'etcdserverpb.TxnRequest';
const parse = (text: string): unknown[] => [...jsonValues(new TextEncoder().encode(text))];

function outcome(json: unknown): string {
  try {
    return Buffer.from(fromJson(TXN, json)).toString('hex');
  } catch (error) {
    return (error as Error).message;
  }
}

it('a message with very many parts is encoded, or refused, like the result of JSON.parse', async () => {
  const op = fc.constantFrom<unknown>({}, { requestPut: { key: 'YQ==', lease: '7' } }, { other: ['a\\"', [null]] });
  const ops = fc.tuple(op, fc.constantFrom(0, 3, 6000)).map(([each, count]) => Array<unknown>(count).fill(each));
  const last = fc.oneof(
    op,
    ops.map((failure) => ({ requestTxn: { failure } })),
    ops.map((key) => ({ requestPut: { key } })),
    ops,
  );
  await fc.assert(
    fc.property(ops, last, ops, fc.nat(1), (first, then, unknown, indent) => {
      const message = { unknown, failure: first, success: [...first, then], compare: [] };
      const [value, next] = parse(`${JSON.stringify(message, undefined, indent)} true`);
      expect(outcome(value)).toBe(outcome(message));
      expect(next).toBe(true);
    }),
    { numRuns: 20 },
  );
});

it('a syntax error after very many parts is found before any is used', () => {
  expect(() => parse(`{"success":[${'{},'.repeat(20_000)}}`)).toThrow("invalid character '}'");
});

it('very many parts are not in memory at once', () => {
  const text = new TextEncoder().encode(`{"success":[${'{},'.repeat(500_000)}{}]}`);
  const heapBytes = (): number => {
    globalThis.gc!();
    return process.memoryUsage().heapUsed;
  };
  const before = heapBytes();
  const { value } = jsonValues(text).next();
  expect(heapBytes() - before).toBeLessThan(text.length);
  expect(value).toBeDefined();
});
