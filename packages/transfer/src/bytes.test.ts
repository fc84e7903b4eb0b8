import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeText, encodeText, endOfPrefix, fromBytes, fromUtf8, parseKey, showKey } from './bytes.js';

const anyKey = fc.uint8Array({ maxLength: 12 }).map(fromBytes);

it('shows every key as text that stands for no other key', async () => {
  const text = fc.string({ unit: 'binary', maxLength: 12 }).map((each) => fromBytes(encodeText(each)));
  await fc.assert(
    fc.property(fc.oneof(anyKey, text), (key) => {
      expect(parseKey(showKey(key))).toBe(key);
    }),
  );
});

it('takes the same bytes for UTF-8 as the decoder does', async () => {
  const text = fc.string({ unit: 'binary' }).map(encodeText);
  await fc.assert(
    fc.property(fc.oneof(fc.uint8Array({ maxLength: 4 }), text), (bytes) => {
      expect(fromUtf8(fromBytes(bytes))).toBe(decodeText(bytes));
    }),
  );
});

it('shows what cannot be seen as bytes', () => {
  expect(showKey(fromBytes(encodeText('größe/名/a b')))).toBe('größe/名/a b');
  expect(showKey('a\n\xff\\')).toBe('a\\x0a\\xff\\\\');
  // It would reverse the text that follows.
  expect(showKey(fromBytes(encodeText('a\u202eb')))).toBe('a\\xe2\\x80\\xaeb');
});

it('takes a backslash that begins no byte as it is', () => {
  expect(parseKey('C:\\dir')).toBe('C:\\dir');
  for (const path of ['C:\\app\\x64', '\\\\host\\share', 'bin\\x64']) expect(parseKey(path)).toBe(path);
});

it('ends a range behind all keys with the prefix', async () => {
  await fc.assert(
    fc.property(anyKey, anyKey, (prefix, key) => {
      const end = endOfPrefix(prefix);
      expect(key >= prefix && (end === '\0' || key < end)).toBe(key.startsWith(prefix));
    }),
  );
  expect([endOfPrefix('a/'), endOfPrefix('a\xff\xff'), endOfPrefix('\xff'), endOfPrefix('')]).toEqual([
    'a0',
    'b',
    '\0',
    '\0',
  ]);
});
