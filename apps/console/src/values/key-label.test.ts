import { parseKey } from '@kontiki/transfer';
import { expect, it } from 'vitest';
import { keyLabel } from './key-label.js';

it.each([
  ['a b/c', 'a b/c'],
  ['port ', 'port␣'],
  [' a /b  c', '␣a␣/b␣␣c'],
  ['a\u00a0b\u3000', 'a<U+00A0>b<U+3000>'],
])('shows the spaces of %j', (name, label) => expect(keyLabel(parseKey(name))).toBe(label));
