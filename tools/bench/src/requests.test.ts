import { rpc } from '@kontiki/proto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { KEY_SPACE, keyOf, randomKey, randomValue, VALUE_BYTES } from './key-space.js';
import { get, LIST_KEYS, list, PAGE_KEYS, page, put, serializableGet } from './requests.js';

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1');
const value = randomValue();
const keys = fc.integer({ min: 0, max: KEY_SPACE - 1 });

const all = [put, get, serializableGet, list, page];

describe('the bodies', () => {
  it('are valid gRPC messages', () => {
    const write = rpc.PutRequest.decode(put.body(42, value).subarray(5));
    expect([text(write.key), text(write.value)]).toEqual(['bench/00000042', text(value)]);

    const read = rpc.RangeRequest.decode(get.body(7, value).subarray(5));
    expect([text(read.key), read.rangeEnd.length, read.serializable]).toEqual(['bench/00000007', 0, false]);

    const relaxed = rpc.RangeRequest.decode(serializableGet.body(7, value).subarray(5));
    expect([text(relaxed.key), relaxed.serializable]).toEqual(['bench/00000007', true]);

    const many = rpc.RangeRequest.decode(list.body(0, value).subarray(5));
    expect([text(many.key), text(many.rangeEnd)]).toEqual([text(keyOf(0)), text(keyOf(LIST_KEYS))]);

    const part = rpc.RangeRequest.decode(page.body(1_742, value).subarray(5));
    expect([text(part.key), text(part.rangeEnd), part.limit]).toEqual([
      text(keyOf(1_500)),
      text(keyOf(KEY_SPACE)),
      500,
    ]);
  });

  it('request full pages from any position, also when mixed', () =>
    fc.assert(
      fc.property(keys, keys, fc.nat(), (a, b, cut) => {
        const [first, second] = [a, b].map((key) =>
          text(rpc.RangeRequest.decode(page.body(key, value).subarray(5)).key),
        );
        const at = cut % first!.length;
        const begin = Number((first!.slice(0, at) + second!.slice(at)).slice('bench/'.length));
        expect([begin % PAGE_KEYS, begin + PAGE_KEYS <= KEY_SPACE]).toEqual([0, true]);
      }),
    ));

  it('have the same length, and a mixture of two is valid, since they are changed while they are read', () =>
    fc.assert(
      fc.property(keys, keys, fc.nat(), (a, b, cut) => {
        for (const { body, varies } of all) {
          const [first, second] = [body(a, randomValue()), body(b, randomValue())];
          expect(second.length).toBe(first.length);
          if (!varies) expect(second).toEqual(first);
        }
        const at = cut % keyOf(a).length;
        const torn = text(keyOf(a)).slice(0, at) + text(keyOf(b)).slice(at);
        expect(Number(torn.slice('bench/'.length))).toBeLessThan(KEY_SPACE);
      }),
    ));

  it('have random keys and values', () => {
    const drawn = Array.from({ length: 100 }, randomKey);
    expect(drawn.every((key) => Number.isInteger(key) && key >= 0 && key < KEY_SPACE)).toBe(true);
    expect(new Set(drawn).size).toBeGreaterThan(50);
    expect(randomValue().length).toBe(VALUE_BYTES);
  });
});
