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

it.each([
  ['in any order', ' cart  SHOP ', 'shop/cart', 'shop/card'],
  ['of any script', utf8('仓库\u3000GRÖ'), utf8('größe/仓库'), utf8('größe/仓')],
  ['whose bytes include that of a no-break space', utf8('à x'), utf8('x/À'), utf8('x/é')],
  ['of a long text', 'a b c d e f g h i j k l m n o p q  r', 'a b c d e f g h i j k l m n o p q  r', 'abcdefghijklmno'],
  ['or else a space', ' ', 'a b', 'ab'],
])('finds all words %s', (_what, wanted, found, other) => {
  const contains = createTextFilter(wanted);
  expect([contains(found), contains(other)]).toEqual([true, false]);
});

it('reads the second text only for the words that the first one lacks', () => {
  const contains = createTextFilter('cart red');
  expect([contains('cart', () => 'RED'), contains('cart', () => 'blue')]).toEqual([true, false]);
  expect(contains('red/cart', () => expect.unreachable())).toBe(true);
});
