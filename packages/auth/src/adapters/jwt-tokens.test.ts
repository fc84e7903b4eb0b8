import { createHmac, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { systemClock } from '@kontiki/std/node';
import { describe, expect, it } from 'vitest';
import { type JwtAlgorithm, JwtTokens, type JwtTokensOptions } from './jwt-tokens.js';

const rsa = generateKeyPairSync('rsa', { modulusLength: 2048 });
const curve = (namedCurve: string): KeyPair => generateKeyPairSync('ec', { namedCurve });
interface KeyPair {
  readonly publicKey: KeyObject;
  readonly privateKey: KeyObject;
}
const pairs: readonly (readonly [JwtAlgorithm, KeyPair])[] = [
  ['RS256', rsa],
  ['PS384', rsa],
  ['ES256', curve('P-256')],
  ['ES384', curve('P-384')],
  ['EdDSA', generateKeyPairSync('ed25519')],
];
const publicPem = ({ publicKey }: KeyPair): string => publicKey.export({ type: 'spki', format: 'pem' }) as string;
const privatePem = ({ privateKey }: KeyPair): string => privateKey.export({ type: 'pkcs8', format: 'pem' }) as string;

const clock = systemClock;
const INVALID = expect.objectContaining({ code: 'INVALID_TOKEN' });
const identified = async (tokens: JwtTokens, token: string): Promise<unknown> => tokens.identify(token);

/** A token with any header and claims, signed with a secret. */
function forge(header: object, claims: object, secret: string | Uint8Array = 'secret'): string {
  const text = [header, claims].map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
  return `${text}.${createHmac('sha256', secret).update(text).digest('base64url')}`;
}

describe.each(pairs)('%s', (algorithm, pair) => {
  const signing = new JwtTokens({ clock, algorithm, privateKey: privatePem(pair) });
  const verifying = new JwtTokens({ clock, algorithm, publicKey: publicPem(pair) });

  it('a member with the public key verifies tokens of one with the private key', async () => {
    const token = await signing.issue({ user: 'ann', revision: 9 });
    for (const tokens of [signing, verifying, verifying]) {
      expect(await identified(tokens, token)).toMatchObject({ user: 'ann', revision: 9 });
    }
    await expect(verifying.issue({ user: 'ann', revision: 9 })).rejects.toThrow('requires a private key');
  });

  it('a changed byte invalidates a token', async () => {
    const token = await signing.issue({ user: 'ann', revision: 9 });
    const [head, claims, signature] = token.split('.') as [string, string, string];
    const other = Buffer.from(claims, 'base64url').toString().replace('ann', 'bob');
    await expect(
      identified(verifying, `${head}.${Buffer.from(other).toString('base64url')}.${signature}`),
    ).rejects.toEqual(INVALID);
    await expect(identified(verifying, `${head}.${claims}.`)).rejects.toEqual(INVALID);
  });
});

describe('HS256', () => {
  const options: JwtTokensOptions = { clock, algorithm: 'HS256', privateKey: 'secret' };
  const tokens = new JwtTokens(options);
  const inAnHour = Math.floor(Date.now() / 1000) + 3600;
  const good = { username: 'ann', revision: 2, exp: inAnHour };
  const head = { alg: 'HS256' };

  it('accepts a valid token', async () => {
    expect(await identified(tokens, forge(head, good))).toMatchObject({ user: 'ann', revision: 2 });
  });

  it.each([
    ['no algorithm', { alg: 'none' }, good],
    ['another algorithm', { alg: 'HS512' }, good],
    ['a key that it names itself', { alg: 'RS256', jwk: { kty: 'oct', k: 'AAAA' } }, good],
    ['an extension it must understand', { alg: 'HS256', crit: ['x'], x: 1 }, good],
    ['no end', head, { username: 'ann', revision: 2 }],
    ['the past', head, { ...good, exp: 1 }],
    ['the future', head, { ...good, nbf: inAnHour }],
    ['no user', head, { revision: 2, exp: inAnHour }],
    ['an empty user', head, { ...good, username: '' }],
    ['a user that is no text', head, { ...good, username: { toString: 'root' } }],
    ['no revision', head, { username: 'ann', exp: inAnHour }],
    ['a revision that is no number', head, { ...good, revision: '2' }],
    ['a revision below the first', head, { ...good, revision: 0 }],
    ['a revision with a fraction', head, { ...good, revision: 2.5 }],
  ])('rejects %s', async (_, header, claims) => {
    await expect(identified(tokens, forge(header, claims))).rejects.toEqual(INVALID);
  });

  it.each(['', '.', '..', 'a.b.c', '\0', 'e30.e30.e30'])('rejects %j', async (token) => {
    await expect(identified(tokens, token)).rejects.toEqual(INVALID);
  });

  it('rejects very long tokens without verification', async () => {
    await expect(identified(tokens, forge(head, { ...good, more: 'x'.repeat(10_000) }))).rejects.toEqual(INVALID);
  });

  it('a cached token expires in time', async () => {
    let now = Date.now();
    const there = new JwtTokens({ ...options, clock: { ...clock, now: () => now }, ttlSeconds: 60 });
    const token = await there.issue({ user: 'ann', revision: 1 });
    await identified(there, token);
    now += 61_000;
    await expect(identified(there, token)).rejects.toEqual(INVALID);
  });

  it('tokens that a connection has used are identified synchronously, until they expire', async () => {
    let now = Date.now();
    const there = new JwtTokens({ ...options, clock: { ...clock, now: () => now }, ttlSeconds: 60 });
    const connection = {};
    const issued = await Promise.all(['ann', 'bob'].map((user) => there.issue({ user, revision: 1 })));
    const identifyAll = () => issued.map((token) => there.identify(token, 1, connection));
    await Promise.all(identifyAll());
    for (let i = 0; i < 2; i++) expect(identifyAll()).toMatchObject([{ user: 'ann' }, { user: 'bob' }]);
    now += 61_000;
    expect(identifyAll).toThrow(INVALID);
  });
});

it('a public key is not accepted as a secret for HS256', async () => {
  const tokens = new JwtTokens({ clock, algorithm: 'RS256', publicKey: publicPem({ ...rsa }) });
  const claims = { username: 'root', revision: 2, exp: Math.floor(Date.now() / 1000) + 60 };
  await expect(identified(tokens, forge({ alg: 'HS256' }, claims, publicPem(rsa)))).rejects.toEqual(INVALID);
});

it('unsuitable keys are rejected by the constructor', () => {
  const pem = publicPem(curve('P-256'));
  expect(() => new JwtTokens({ clock, algorithm: 'RS256', publicKey: pem })).toThrow('does not support');
  expect(() => new JwtTokens({ clock, algorithm: 'RS256' })).toThrow('needs a public or a private key');
  expect(() => new JwtTokens({ clock, algorithm: 'HS256' })).toThrow('needs a secret');
  const other = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const options = { clock, algorithm: 'RS256', publicKey: publicPem(rsa), privateKey: privatePem(other) } as const;
  expect(() => new JwtTokens(options)).toThrow('does not match the private key');
});

it('keys are tried when they are loaded, so that no login is the first to fail', async () => {
  const short = generateKeyPairSync('rsa', { modulusLength: 1024 });
  const load = async (algorithm: JwtAlgorithm, keys: object) => new JwtTokens({ clock, algorithm, ...keys }).loaded();
  for (const keysOf of [
    (pair: KeyPair) => ({ privateKey: privatePem(pair) }),
    (pair: KeyPair) => ({ publicKey: publicPem(pair) }),
  ]) {
    await expect(load('RS256', keysOf(short))).rejects.toThrow('2048 bits');
    await expect(load('ES256', keysOf(curve('P-384')))).rejects.toThrow('ES256 cannot use this key');
    for (const [algorithm, pair] of pairs) await load(algorithm, keysOf(pair));
  }
  await load('HS512', { privateKey: 's' });
});
