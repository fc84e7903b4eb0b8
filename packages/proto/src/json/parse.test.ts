import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { JsonNumber, JsonObject, jsonValues } from './parse.js';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const read = (text: string): unknown[] => [...jsonValues(bytes(text))];

/** The result of `JSON.parse`. */
function plain(value: unknown): unknown {
  if (value instanceof JsonNumber) return Number(value.text);
  if (Array.isArray(value)) return value.map(plain);
  return value instanceof JsonObject
    ? Object.fromEntries(value.entries.map(([name, inner]) => [name, plain(inner)]))
    : value;
}

describe('jsonValues', () => {
  it('reads consecutive values with any whitespace', () =>
    fc.assert(
      fc.property(
        fc.array(fc.dictionary(fc.string(), fc.jsonValue()), { maxLength: 4 }),
        fc.constantFrom('', ' ', '\n', '\r\n\t'),
        (values, between) => {
          const wanted = values.map((value) => JSON.parse(JSON.stringify(value)) as unknown);
          const text = values.map((value) => JSON.stringify(value)).join(between);
          expect(read(between + text + between).map(plain)).toEqual(wanted);
        },
      ),
    ));

  it('accepts and rejects the same input as JSON.parse', async () => {
    const pieces = [
      '{',
      '}',
      '[',
      ']',
      ',',
      ':',
      '"',
      '\\',
      'n',
      'null',
      'true',
      '0',
      '-',
      '.',
      'e',
      '7',
      ' ',
      '\u0001',
    ];
    await fc.assert(
      fc.property(
        fc.jsonValue(),
        fc.array(fc.tuple(fc.nat(60), fc.nat(2), fc.constantFrom(...pieces)), { maxLength: 2 }),
        (value, edits) => {
          let text = JSON.stringify(value);
          for (const [at, removed, added] of edits) text = text.slice(0, at) + added + text.slice(at + removed);
          let wanted: readonly unknown[] | undefined;
          try {
            wanted = [JSON.parse(text)];
          } catch {}
          let got: readonly unknown[] | undefined;
          try {
            const found = read(text).map(plain);
            // Text after the first value is a further value here, and an error there.
            if (found.length === 1) got = found;
          } catch {}
          expect(got).toEqual(wanted);
        },
      ),
      { numRuns: 1000 },
    );
  });

  it('keeps all digits of numbers, and duplicate names', () => {
    const [value] = read('{"a":9007199254740993.0, "a":[-9223372036854775808,1E+2]}') as [JsonObject];
    expect(value.entries).toEqual([
      ['a', new JsonNumber('9007199254740993.0')],
      ['a', [new JsonNumber('-9223372036854775808'), new JsonNumber('1E+2')]],
    ]);
  });

  it('returns the complete values before it throws', () => {
    const values = jsonValues(bytes('{"a":1} {"b":'));
    expect(plain(values.next().value)).toEqual({ a: 1 });
    expect(() => values.next()).toThrow('unexpected EOF');
  });

  it('searches each byte of a string once, however many escapes it has', () => {
    const text = bytes(`"${'a\\/\\u002B'.repeat(1000)}"`);
    let searchedBytes = 0;
    text.indexOf = (byte, from = 0) => {
      const found = Uint8Array.prototype.indexOf.call(text, byte, from);
      searchedBytes += (found < 0 ? text.length : found) - from;
      return found;
    };
    expect([...jsonValues(text)]).toEqual(['a/+'.repeat(1000)]);
    expect(searchedBytes).toBeGreaterThan(0);
    expect(searchedBytes).toBeLessThanOrEqual(2 * text.length);
  });

  it('has the same depth limit as Go', () => {
    const deep = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth);
    expect(read(deep(10_000))).toHaveLength(1);
    expect(() => read(deep(10_001))).toThrow('nested deeper');
  });

  it.each<[text: string | Uint8Array, message: string]>([
    ['nonsense', "invalid character 'o' in literal null (expecting 'u')"],
    ['hello', "invalid character 'h' looking for beginning of value"],
    ['{"a":1,}', "invalid character '}' looking for beginning of object key string"],
    ['{a:1}', "invalid character 'a' looking for beginning of object key string"],
    ['{"a" 1}', "invalid character '1' after object key"],
    ['{"a":1 "b":2}', `invalid character '"' after object key:value pair`],
    ['[1 2]', "invalid character '2' after array element"],
    ['{"a":01}', "invalid character '1' after object key:value pair"],
    ['{"a":-}', "invalid character '}' in numeric literal"],
    ['{"a":1.}', "invalid character '}' in numeric literal"],
    ['{"a":1e}', "invalid character '}' in numeric literal"],
    ['{"a":"\n"}', "invalid character '\\n' in string"],
    ['{"a":"\\x"}', 'invalid escape sequence `\\x` in string'],
    ['{"a":"\\u00g0"}', 'invalid escape sequence `\\u00g0` in string'],
    ['\ufeff{}', "invalid character '\\ufeff' looking for beginning of value"],
    ['{"a":é}', "invalid character 'é' looking for beginning of value"],
    [Uint8Array.of(0xff), "invalid character '\\xff' looking for beginning of value"],
    ["'a'", "invalid character '\\'' looking for beginning of value"],
    ['{"a":"\\ud800"}', 'invalid escape code in string'],
    [Uint8Array.of(0x22, 0xff, 0x22), 'invalid UTF-8 in string'],
    ['{"a', 'unexpected EOF'],
    ['{"a":"\\"', 'unexpected EOF'],
    ['tru', 'unexpected EOF'],
  ])('refuses %j', (text, message) => {
    expect(() => [...jsonValues(typeof text === 'string' ? bytes(text) : text)]).toThrow(new Error(message));
  });
});
