import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatRoute, parseRoute } from './route.js';

it('reads the links that it writes, whatever a key contains', async () => {
  const params = fc.dictionary(fc.constantFrom('key', 'prefix', 'rev'), fc.string({ unit: 'grapheme', minLength: 1 }));
  await fc.assert(
    fc.property(params, (given) => {
      const route = { page: 'keys', params: { ...given } };
      expect(parseRoute(formatRoute(route))).toEqual(route);
    }),
  );
});

it('leaves out what is empty, and needs nothing', () => {
  expect(formatRoute({ page: 'keys', params: { key: 'a/b', rev: '' } })).toBe('#/keys?key=a%2Fb');
  expect(parseRoute('')).toEqual({ page: '', params: {} });
});
