import { expect, it } from 'vitest';
import { authToken } from './auth-token.js';

it('accepts the syntax of etcd', () => {
  expect(authToken('simple')).toEqual({ value: undefined });
  expect(authToken('jwt,pub-key=a.pem,priv-key=b.pem,sign-method=RS256,ttl=10m')).toEqual({
    value: { algorithm: 'RS256', publicKeyFile: 'a.pem', privateKeyFile: 'b.pem', ttlSeconds: 600 },
  });
  expect(authToken('jwt,pub-key=a.pem,sign-method=EdDSA')).toEqual({
    value: { algorithm: 'EdDSA', publicKeyFile: 'a.pem', privateKeyFile: undefined, ttlSeconds: 300 },
  });
});

it.each([
  ['simple,ttl', 'expected name=value, not "ttl"'],
  ['jwt', 'sign-method must be one of'],
  ['jwt,sign-method=none,priv-key=a', 'sign-method must be one of'],
  ['jwt,sign-method=HS256,pub-key=a', 'HS256 needs priv-key'],
  ['jwt,sign-method=RS256', 'one of pub-key and priv-key is needed'],
  ['jwt,sign-method=RS256,pub-key=a,pub-key=b', 'pub-key is given twice'],
  ['jwt,sign-method=RS256,pub-key=a,ttl=5', 'ttl must be a duration'],
])('refuses %j', (text, why) => {
  expect(authToken(text)).toEqual({ problem: expect.stringContaining(why) });
});
