import { systemClock } from '@kontiki/std/node';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SimpleTokens } from './simple-tokens.js';

it('a token is valid with the index at which its digest was issued; the digest is not a token', () => {
  const tokens = new SimpleTokens({ clock: systemClock });
  const { secret, digest } = tokens.createPending();
  tokens.issue('ann', digest, 7);
  expect(tokens.identify(`${secret}.7`, 3)).toEqual({ user: 'ann', revision: 3 });
  for (const forged of [`${secret}.8`, secret, `${digest}.7`, `${digest}`, '.7', '', `${secret}.7 `]) {
    expect(() => tokens.identify(forged, 3), forged).toThrow(expect.objectContaining({ code: 'INVALID_TOKEN' }));
  }
  tokens.withdraw('ann');
  expect(() => tokens.identify(`${secret}.7`, 3)).toThrow();
});

it('a token that a connection has used expires and is revoked like any other', async () => {
  const clock = new ManualClock();
  const tokens = new SimpleTokens({ clock, ttlSeconds: 10 });
  const connection = {};
  const userOf = (token: string): string => tokens.identify(token, 1, connection).user;
  // More than are remembered.
  const users = Array.from({ length: 100 }, (_, i) => `user${i}`);
  for (const user of users) tokens.issue(user, `of-${user}`, 7);
  for (const user of [...users, ...users.toReversed()]) expect(userOf(`of-${user}.7`)).toBe(user);
  expect(() => userOf('of-user0.8')).toThrow('unknown');
  tokens.withdraw('user0');
  expect(() => userOf('of-user0.7')).toThrow('unknown');
  await clock.advance(9_000);
  userOf('of-user1.7');
  await clock.advance(9_000);
  expect(userOf('of-user1.7')).toBe('user1');
  expect(() => userOf('of-user2.7')).toThrow('expired');
  tokens.clear();
  expect(() => userOf('of-user1.7')).toThrow('unknown');
});

it("accepts the secrets that etcd's members write into the log", () => {
  const tokens = new SimpleTokens({ clock: systemClock });
  tokens.issue('bob', 'QWERTYuiopasdfgh', 12);
  expect(tokens.identify('QWERTYuiopasdfgh.12', 5)).toEqual({ user: 'bob', revision: 5 });
  expect(SimpleTokens.logIndexOf('QWERTYuiopasdfgh.12')).toBe(12);
  expect(SimpleTokens.logIndexOf('e30.e30.x')).toBeUndefined();
});

it('the log index is the number of up to 15 digits behind the last dot', () =>
  fc.assert(
    fc.property(fc.stringMatching(/^[a1.]{0,2}[./:]?\d{0,17}[ .]?$/, { size: 'max' }), (token) => {
      const digits = /\.(\d{1,15})$/.exec(token)?.[1];
      expect(SimpleTokens.logIndexOf(token)).toBe(digits === undefined ? undefined : Number(digits));
    }),
    { numRuns: 2000 },
  ));

it('secrets have 192 random bits', () => {
  const tokens = new SimpleTokens({ clock: systemClock });
  const secrets = Array.from({ length: 1000 }, () => tokens.createPending().secret);
  expect(new Set(secrets).size).toBe(1000);
  const bytes = secrets.map((secret) => Buffer.from(secret, 'base64url'));
  expect(bytes.every(({ length }) => length === 24)).toBe(true);
  // Every bit must be set in about half of the tokens.
  for (let bit = 0; bit < 192; bit++) {
    const set = bytes.filter((each) => (each[bit >> 3]! >> (bit & 7)) & 1).length;
    expect(Math.abs(set - 500)).toBeLessThan(120);
  }
});
