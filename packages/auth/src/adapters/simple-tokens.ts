import { createHash } from 'node:crypto';
import { type Clock, checkOptionNames, type OptionNames, type Random } from '@kontiki/std';
import { systemRandom } from '@kontiki/std/node';
import { AuthError } from '../errors.js';
import { TokenTable } from '../token-table.js';
import type { Tokens } from '../tokens.js';
import type { Identity } from '../types.js';
import { TokenDigests } from './token-digests.js';

/** 192 bits: too many to guess, also with timing information from look-ups. */
const SECRET_BYTES = 24;
/** Distinguishes digests from the secrets that etcd's members write into the log. */
const DIGEST_PREFIX = 'sha256:';
const MAX_INDEX_DIGITS = 15;
const DOT = 0x2e;
const ZERO = 0x30;

export interface SimpleTokensOptions {
  readonly clock: Clock;
  /** Must be unpredictable, except in simulations. Default: that of the system. */
  readonly random?: Random;
  /** Time after the last use until a token expires. Default 300. */
  readonly ttlSeconds?: number;
  /** Maximum lifetime of a token. Default one day. */
  readonly maxAgeSeconds?: number;
  /** Default 100,000. */
  readonly maxTokens?: number;
}

const OPTION_NAMES: OptionNames<SimpleTokensOptions> = {
  clock: true,
  random: true,
  ttlSeconds: true,
  maxAgeSeconds: true,
  maxTokens: true,
};

/** A token that is not replicated yet. */
export interface PendingToken {
  /** For the caller only, who receives `secret.logIndex`. */
  readonly secret: string;
  /** To be replicated. The secret cannot be derived from it. */
  readonly digest: string;
}

/**
 * Random tokens. One member creates a pending token and proposes its digest, all members issue it with the index of the log entry, and
 * the caller receives `secret.logIndex`. Only digests are stored.
 */
export class SimpleTokens implements Tokens {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #table: TokenTable;
  readonly #digests = new TokenDigests();

  constructor(options: SimpleTokensOptions) {
    checkOptionNames('new SimpleTokens', options, OPTION_NAMES);
    const { clock, random = systemRandom, ttlSeconds = 300, maxAgeSeconds = 86_400, maxTokens = 100_000 } = options;
    this.#clock = clock;
    this.#random = random;
    this.#table = new TokenTable({ ttlMs: ttlSeconds * 1000, maxAgeMs: maxAgeSeconds * 1000, maxTokens });
  }

  createPending(): PendingToken {
    const words = BigUint64Array.from({ length: SECRET_BYTES / 8 }, () => this.#random.bits64());
    const secret = Buffer.from(words.buffer).toString('base64url');
    return { secret, digest: digestOf(secret) };
  }

  /**
   * @param digest of a pending token, or the secret itself, as etcd's members write it into the log
   * @param logIndex index of the log entry with the digest
   */
  issue(user: string, digest: string, logIndex: number): void {
    const isSecret = !digest.startsWith(DIGEST_PREFIX);
    const secretDigest = isSecret ? digestOf(digest) : digest;
    // The token that a member of etcd hands out ends in the index of the entry before.
    for (const index of isSecret ? [logIndex - 1, logIndex] : [logIndex]) {
      this.#table.add(`${secretDigest}.${index}`, user, this.#clock.monotonic());
    }
  }

  identify(token: string, currentRevision: number, connection?: object): Identity {
    const known = this.#digests.get(connection, token);
    const digest = known ?? digestOfToken(token);
    const user = digest === undefined ? undefined : this.#table.use(digest, this.#clock.monotonic());
    if (user === undefined) throw new AuthError('INVALID_TOKEN', 'the token is unknown or has expired');
    if (known === undefined) this.#digests.set(connection, token, digest!);
    return { user, revision: currentRevision };
  }

  /**
   * The index of the log entry that issued a token; undefined if it has another format. A member that has not applied this entry does
   * not know the token yet.
   */
  static logIndexOf(token: string): number | undefined {
    // Runs for every call, where a regular expression takes as long as the check of a permission.
    let logIndex = 0;
    for (let digits = 0, unit = 1; digits <= MAX_INDEX_DIGITS; digits++, unit *= 10) {
      const code = token.charCodeAt(token.length - 1 - digits);
      if (!(code >= ZERO && code <= ZERO + 9)) return code === DOT && digits > 0 ? logIndex : undefined;
      logIndex += (code - ZERO) * unit;
    }
    return undefined;
  }

  /** Revokes all tokens of a user. */
  withdraw(user: string): void {
    this.#table.withdraw(user);
  }

  clear(): void {
    this.#table.clear();
  }
}

/** The form in which the table has a token. */
function digestOfToken(token: string): string | undefined {
  const dot = token.lastIndexOf('.');
  return dot < 0 ? undefined : `${digestOf(token.slice(0, dot))}${token.slice(dot)}`;
}

function digestOf(secret: string): string {
  return DIGEST_PREFIX + createHash('sha256').update(secret).digest('base64url');
}
