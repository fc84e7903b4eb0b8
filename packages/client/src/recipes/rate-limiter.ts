import { checkOptions, type Kind, type KindsOf, POSITIVE, required } from '../arguments.js';
import { backOff } from '../calls/outage.js';
import type { Namespace } from '../kv/namespace.js';
import { DURATION, type Duration, toMs } from '../values/duration.js';
import { checkNamed } from './named.js';
import { retryUntilAnswered } from './retry-until-answered.js';
import { WAIT_OPTIONS, type WaitOptions, withWaitLimit } from './wait-limit.js';
import { waitUntilFewerThan } from './wait-strategy.js';

/** Options of {@link rateLimiter}. Must be the same for all clients. */
export interface RateLimit {
  /** Maximum number of permits per time window. */
  readonly limit: number;
  /** Length of the time window, in whole seconds. */
  readonly per: Duration;
}

const SECONDS: Kind = {
  description: "whole seconds, as milliseconds or text such as '15s'",
  accepts: (value) => {
    const ms = DURATION.accepts(value) ? toMs(value as Duration, 'per') : 0;
    return ms >= 1_000 && ms % 1_000 === 0;
  },
};
const RATE: KindsOf<RateLimit> = { limit: required(POSITIVE), per: required(SECONDS) };

/**
 * A rate limit shared by all processes. The first permit of a time window creates a key, whose lease ends the window.
 * Only the server's clock matters. Around the end of a window, up to twice the limit can be used in a short time.
 */
export class RateLimiter {
  readonly name: string;
  readonly #space: Namespace;
  readonly #limit: number;
  readonly #perMs: number;

  /** @internal */
  constructor(space: Namespace, name: string, options: RateLimit) {
    checkOptions(options, RATE);
    const { limit, per } = options;
    this.name = name;
    this.#space = space;
    this.#limit = limit;
    this.#perMs = toMs(per, 'per');
  }

  /** Resolves when a permit is available. @throws EtcdError `DEADLINE_EXCEEDED` if there is none within `wait` */
  async take(options: WaitOptions = {}): Promise<void> {
    checkOptions(options, WAIT_OPTIONS);
    const { name } = this;
    const space = this.#space;
    const { calls } = space.connection;
    return withWaitLimit(calls, options, name, async (signal, onMustWait) => {
      let hasWaited = false;
      // A repeated write can waste a permit, but never exceeds the limit.
      const request = <T>(call: () => Promise<T>): Promise<T> =>
        hasWaited ? retryUntilAnswered(calls, signal, call) : call();
      for (let failures = 0; ; failures++) {
        if (failures > 0) await backOff(calls, { baseMs: 4, maxMs: 500 }, failures, signal);
        const read = space.txn().then((t) => [t.get(name)]);
        const { revision, results } = await request(() => read.commit({ signal }));
        const { kv } = results[0];
        if (kv === undefined) {
          const { ok } = await request(() => space.create(name, '1', { ttl: `${this.#perMs}ms`, signal }));
          if (ok) return;
          // Another value than a number blocks the limiter.
        } else if (!(Number(kv.value) < this.#limit)) {
          onMustWait();
          hasWaited = true;
          await waitUntilFewerThan(
            space,
            { start: name, end: `${name}\0` },
            { keys: [name], revision, fewerThan: 1 },
            signal,
          );
          failures = 0;
        } else {
          const value = `${Number(kv.value) + 1}`;
          const { ok } = await request(() =>
            space.update(name, value, { ifModRevision: kv.modRevision, lease: 'keep', signal }),
          );
          if (ok) return;
        }
      }
    });
  }
}

/** Returns the limiter with this name, without a request. @throws EtcdError `INVALID_ARGUMENT` */
export function rateLimiter(client: Namespace, name: string, limit: RateLimit): RateLimiter {
  // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
  checkNamed(client, name, arguments[3]);
  return new RateLimiter(client, name, limit);
}
