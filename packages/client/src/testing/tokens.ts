import { AuthError, type Identity } from '@kontiki/auth';
import { TokenTable } from '@kontiki/auth/internal';
import type { TokenStore } from '@kontiki/rules';
import type { Clock } from '@kontiki/std';

/** The default of `--auth-token-ttl`, and at most a day. */
const LIFETIME = { ttlMs: 300_000, maxAgeMs: 86_400_000, maxTokens: 100_000 } as const;

/** Predictable tokens, so that equal histories have equal tokens. */
export class PlainTokens implements TokenStore {
  readonly #clock: Clock;
  readonly #table = new TokenTable(LIFETIME);

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  issue(user: string, secret: string, index: number): void {
    this.#table.add(`${secret}.${index}`, user, this.#clock.monotonic());
  }

  /** @throws AuthError INVALID_TOKEN */
  identify(token: string, revision: number): Identity {
    const user = this.#table.use(token, this.#clock.monotonic());
    if (user === undefined) throw new AuthError('INVALID_TOKEN', 'the token is not known, or not any more');
    return { user, revision };
  }

  withdraw(user: string): void {
    this.#table.withdraw(user);
  }

  clear(): void {
    this.#table.clear();
  }
}
