import { encodeText } from '@kontiki/transfer';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { detectFormat, editableText, FORMATS, formatsOf, indentJson, parseValue, showValue } from './formats.js';

it('keeps every byte of a value that is saved as it was opened', async () => {
  const value = fc.oneof(fc.uint8Array({ maxLength: 50 }), fc.string().map(encodeText), fc.json().map(encodeText));
  await fc.assert(
    fc.property(value, fc.constantFrom(...FORMATS), (bytes, format) => {
      if (!formatsOf(bytes).includes(format)) return;
      expect(parseValue(editableText(bytes, format), format)).toEqual(Uint8Array.from(bytes));
    }),
  );
});

describe('the format of a value', () => {
  it.each([
    ['json', 'a', '{"a": 1}'],
    ['text', 'a', '{not JSON'],
    ['text', 'a', '12'],
    ['yaml', 'config.yml', 'a: 1'],
    ['hex', 'a', 'k8\0'],
    ['kubernetes', 'a', 'k8s\0'],
  ])('is %s for %s = %j', (format, key, value) => {
    expect(detectFormat(key, encodeText(value))).toBe(format);
    expect(formatsOf(encodeText(value))).toContain(format);
  });
});

describe('indented JSON', () => {
  it('has the same tokens and the layout of JSON.stringify', async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ stringUnit: 'binary' }), (value) => {
        const text = JSON.stringify(value);
        expect(indentJson(text)).toBe(JSON.stringify(JSON.parse(text), null, 2));
      }),
    );
  });

  it('keeps long numbers and duplicate names', () => {
    expect(indentJson('{"a":12345678901234567890,"a":1.0}')).toBe('{\n  "a": 12345678901234567890,\n  "a": 1.0\n}');
  });
});

it('shows bytes with offsets and characters', () => {
  const line = `00000000  ${'6b 38 73 00 ff'.padEnd(48)} k8s..`;
  expect(showValue(Uint8Array.of(0x6b, 0x38, 0x73, 0, 0xff), 'text')).toBe(line);
});

it('rejects hex with an odd number of digits or other characters', () => {
  expect([parseValue('0', 'hex'), parseValue('0g', 'hex')]).toEqual([undefined, undefined]);
  expect(parseValue('00 FF\n', 'hex')).toEqual(Uint8Array.of(0, 255));
});

it('indents deeply nested JSON to a text that is not much longer', () => {
  const deep = `${'['.repeat(30_000)}1${']'.repeat(30_000)}`;
  const indented = indentJson(deep);
  expect(indented.length).toBeLessThan(2 * deep.length);
  expect(indented.replace(/\s/g, '')).toBe(deep);
});
