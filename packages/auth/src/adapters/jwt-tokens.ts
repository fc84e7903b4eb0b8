import { createHash, createPrivateKey, createPublicKey, createSecretKey, type KeyObject } from 'node:crypto';
import { type Clock, checkOptionNames, messageOf, type OptionNames } from '@kontiki/std';
import { AuthError, withReason } from '../errors.js';
import type { Tokens } from '../tokens.js';
import type { Identity } from '../types.js';
import { TokenDigests } from './token-digests.js';

/** Supported signature algorithms. */
export const JWT_ALGORITHMS = [
  'RS256',
  'RS384',
  'RS512',
  'PS256',
  'PS384',
  'PS512',
  'ES256',
  'ES384',
  'ES512',
  'EdDSA',
  'HS256',
  'HS384',
  'HS512',
] as const;
export type JwtAlgorithm = (typeof JWT_ALGORITHMS)[number];

/** Longer tokens are rejected without verification. */
const MAX_TOKEN_LENGTH = 8192;
/** Maximum number of verified tokens in the cache. */
const MAX_CACHED_TOKENS = 10_000;

export interface JwtTokensOptions {
  readonly clock: Clock;
  /** The only algorithm with which tokens are signed and accepted. */
  readonly algorithm: JwtAlgorithm;
  /** PEM. Sufficient for verification. Not for HS algorithms. */
  readonly publicKey?: string | Uint8Array;
  /** PEM, or the shared secret for HS algorithms. Required for issuing tokens. */
  readonly privateKey?: string | Uint8Array;
  /** Default 300. */
  readonly ttlSeconds?: number;
}

const OPTION_NAMES: OptionNames<JwtTokensOptions> = {
  clock: true,
  algorithm: true,
  publicKey: true,
  privateKey: true,
  ttlSeconds: true,
};

/**
 * Signed tokens, which every member can verify without storing them. They contain the auth revision, so every change of users or
 * roles makes them outdated. The claims are those of etcd: `username`, `revision`, `exp`.
 */
export class JwtTokens implements Tokens {
  readonly #clock: Clock;
  readonly #algorithm: JwtAlgorithm;
  readonly #ttlSeconds: number;
  readonly #signing: KeyObject | undefined;
  readonly #verifying: KeyObject;
  readonly #verified = new Map<string, Identity & { readonly endMs: number }>();
  readonly #digests = new TokenDigests();
  /** Loaded on demand, because it takes a significant part of the start time and few members use signed tokens. */
  readonly #jose = import('jose');

  /** @throws TypeError if a key is missing, invalid, or not suitable for the algorithm */
  constructor(options: JwtTokensOptions) {
    checkOptionNames('new JwtTokens', options, OPTION_NAMES);
    const { clock, algorithm, publicKey, privateKey, ttlSeconds = 300 } = options;
    this.#clock = clock;
    this.#algorithm = algorithm;
    this.#ttlSeconds = ttlSeconds;
    if (algorithm.startsWith('HS')) {
      if (privateKey === undefined || privateKey.length === 0) throw new TypeError(`${algorithm} needs a secret`);
      this.#signing = createSecretKey(Buffer.from(privateKey as Uint8Array));
      this.#verifying = this.#signing;
      return;
    }
    this.#signing = privateKey === undefined ? undefined : createPrivateKey(Buffer.from(privateKey as Uint8Array));
    const verifying = publicKey === undefined ? this.#signing : Buffer.from(publicKey as Uint8Array);
    if (verifying === undefined) throw new TypeError(`${algorithm} needs a public or a private key`);
    this.#verifying = createPublicKey(verifying as KeyObject);
    for (const key of [this.#signing, this.#verifying]) if (key !== undefined) checkKeyType(key, algorithm);
    if (this.#signing !== undefined && !createPublicKey(this.#signing).equals(this.#verifying)) {
      throw new TypeError('the public key does not match the private key');
    }
  }

  /**
   * Resolves when all modules are loaded and the keys were tried. Installed files are not read afterwards.
   * @throws TypeError if the algorithm cannot use the keys, for example an RSA key of less than 2048 bits
   */
  async loaded(): Promise<void> {
    const { compactVerify, errors } = await this.#jose;
    const header = Buffer.from(JSON.stringify({ alg: this.#algorithm })).toString('base64url');
    try {
      if (this.#signing !== undefined) await this.issue({ user: 'trial', revision: 1 });
      // A key that can be used gets as far as rejecting the signature.
      await compactVerify(`${header}..AA`, this.#verifying);
    } catch (cause) {
      if (cause instanceof errors.JWSSignatureVerificationFailed) return;
      const remedy = 'make a new key, or choose the algorithm that it was made for';
      throw new TypeError(`${this.#algorithm} cannot use this key (${messageOf(cause)}): ${remedy}`, { cause });
    }
  }

  /** @throws AuthError NOT_ENABLED if there is only a public key */
  async issue({ user, revision }: Identity): Promise<string> {
    if (this.#signing === undefined)
      throw withReason('no-private-key', new AuthError('NOT_ENABLED', 'issuing tokens requires a private key'));
    const { SignJWT } = await this.#jose;
    const nowSeconds = Math.floor(this.#clock.now() / 1000);
    return new SignJWT({ username: user, revision })
      .setProtectedHeader({ alg: this.#algorithm, typ: 'JWT' })
      .setExpirationTime(nowSeconds + this.#ttlSeconds)
      .sign(this.#signing);
  }

  identify(token: string, _currentRevision?: number, connection?: object): Identity | Promise<Identity> {
    if (token.length > MAX_TOKEN_LENGTH) throw invalid('it is too long');
    const knownDigest = this.#digests.get(connection, token);
    const digest = knownDigest ?? createHash('sha256').update(token).digest('base64');
    const known = this.#verified.get(digest);
    if (known === undefined) return this.#verify(token, digest);
    if (knownDigest === undefined) this.#digests.set(connection, token, digest);
    if (known.endMs > this.#clock.now()) return known;
    this.#verified.delete(digest);
    throw invalid('it has expired');
  }

  async #verify(token: string, digest: string): Promise<Identity> {
    const { errors, jwtVerify } = await this.#jose;
    const { payload } = await jwtVerify(token, this.#verifying, {
      algorithms: [this.#algorithm],
      requiredClaims: ['exp', 'username', 'revision'],
      currentDate: new Date(this.#clock.now()),
    }).catch((error: unknown) => {
      if (!(error instanceof errors.JOSEError)) throw invalid('it is malformed');
      const refusal = invalid(error.message);
      if (error instanceof errors.JWSSignatureVerificationFailed) throw withReason('other-signing-key', refusal);
      throw error instanceof errors.JOSEAlgNotAllowed ? withReason('other-sign-method', refusal) : refusal;
    });
    const { username: user, revision } = payload;
    if (typeof user !== 'string' || user === '') throw invalid('it has no user');
    if (typeof revision !== 'number' || !Number.isSafeInteger(revision) || revision < 1) {
      throw invalid('it has no revision');
    }
    const identity = { user, revision, endMs: payload.exp! * 1000 };
    this.#verified.set(digest, identity);
    if (this.#verified.size > MAX_CACHED_TOKENS) this.#verified.delete(this.#verified.keys().next().value!);
    return identity;
  }
}

const KEY_TYPES: Readonly<Record<string, readonly string[]>> = {
  RS: ['rsa'],
  PS: ['rsa', 'rsa-pss'],
  ES: ['ec'],
  Ed: ['ed25519'],
};

function checkKeyType(key: KeyObject, algorithm: JwtAlgorithm): void {
  if (!KEY_TYPES[algorithm.slice(0, 2)]!.includes(key.asymmetricKeyType!)) {
    throw new TypeError(`${algorithm} does not support keys of type ${key.asymmetricKeyType}`);
  }
}

function invalid(reason: string): AuthError {
  return new AuthError('INVALID_TOKEN', `the token is invalid: ${reason}`);
}
