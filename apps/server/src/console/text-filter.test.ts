import { expect, it } from 'vitest';
import { createTextFilter } from './text-filter.js';

const utf8 = (text: string): string => Buffer.from(text).toString('latin1');

it.each([
  ['ASCII in any case', 'Cart', 'shop/CART-7', 'shop/card'],
  ['ASCII between other characters', 'e/n', utf8('größe/name'), utf8('größé/name')],
  ['other characters in any case', utf8('GRÖ'), utf8('größe'), utf8('grÃ¶ße')],
  ['bytes that are no text', 'a\xff', 'ba\xff\0', 'bA\xff'],
])('finds %s', (_what, wanted, found, other) => {
  const contains = createTextFilter(wanted);
  expect([contains(found), contains(other)]).toEqual([true, false]);
});
