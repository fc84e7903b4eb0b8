import { checkOptions, type Kind, type KindsOf, POSITIVE, required } from '../../arguments.js';
import { LinkedAbortController } from '../../async/linked-abort-controller.js';
import type { Namespace } from '../../kv/namespace.js';
import { type DurationWithUnit, MAX_TTL_MS, toMs, withUnit } from '../../values/duration.js';
import { checkNamed } from '../base/named.js';
import { retryUntilAnswered } from '../base/retry-until-answered.js';
import { type Turn, withTurn } from '../base/turn.js';
import { WAIT_OPTIONS, type WaitOptions, withWaitLimit } from '../base/wait-limit.js';
import { waitUntilFewerThan } from '../sessions/wait-strategy.js';
import { WindowAge } from './window-age.js';

/** Options of {@link rateLimiter}. Must be the same for all clients. */
export interface RateLimit {
  /** Maximum number of permits per time window. */
  readonly limit: number;
  /** Length of the time window, in whole seconds. */
  readonly per: DurationWithUnit;
}

const SECONDS: Kind = withUnit('from 1 to 9e9 whole seconds', (ms) => ms % 1_000 === 0 && ms <= MAX_TTL_MS);
const RATE: KindsOf<RateLimit> = { limit: required(POSITIVE), per: required(SECONDS) };

/**
 * A rate limit shared by all processes. The first permit of a time window creates a key. A caller that finds the
 * window full and over deletes it, and otherwise its lease does. Around the end of a window, up to twice the limit can be used in a short time.
 */
export class RateLimiter {
  readonly name: string;
  readonly #space: Namespace;
  readonly #limit: number;
  readonly #perMs: number;
  readonly #age: WindowAge;

  /** @internal */
  constructor(space: Namespace, name: string, options: RateLimit) {
    checkOptions(options, RATE);
    const { limit, per } = options;
    this.name = name;
    this.#space = space;
    this.#limit = limit;
    this.#perMs = toMs(per, 'per');
    this.#age = new WindowAge(space.connection, this.#perMs);
  }

  /** Resolves when a permit is available. @throws EtcdError `DEADLINE_EXCEEDED` if there is none within `wait` */
  async take(options: WaitOptions = {}): Promise<void> {
    checkOptions(options, WAIT_OPTIONS);
    const space = this.#space;
    return withWaitLimit(space.connection.calls, options, this.name, (signal, onMustWait) =>
      withTurn(space, signal, (turn) => this.#take(turn, signal, onMustWait)),
    );
  }

  async #take(turn: Turn, signal: AbortSignal, onMustWait: () => void): Promise<void> {
    const { name } = this;
    const space = this.#space;
    const { calls } = space.connection;
    let hasWaited = false;
    // A repeated write can waste a permit, but never exceeds the limit.
    const request = <T>(call: () => Promise<T>): Promise<T> =>
      hasWaited ? retryUntilAnswered(calls, signal, call) : call();
    for (;;) {
      const read = space.txn().then((t) => [t.get(name)]);
      const { revision, results } = await request(() => read.commit({ signal }));
      const { kv } = results[0];
      const window = kv?.lease === undefined ? undefined : { createRevision: kv.createRevision, lease: kv.lease };
      if (window !== undefined) this.#age.seen(window);
      if (kv === undefined) {
        const { ok } = await request(() => space.create(name, '1', { ttl: `${this.#perMs}ms`, signal }));
        if (ok) return;
        // Another value than a number blocks the limiter.
      } else if (!(Number(kv.value) < this.#limit)) {
        // A key that no limiter has written blocks until it is deleted.
        const isWindow = window !== undefined && Number(kv.value) >= this.#limit;
        const leftMs = isWindow ? await this.#age.leftMs(window, signal) : undefined;
        if (leftMs !== undefined && leftMs <= 0) {
          const end = space
            .txn()
            .if((t) => [t.mod(name).eq(kv.modRevision)])
            .then((t) => [t.delete(name)]);
          // A repetition has no effect.
          await retryUntilAnswered(calls, signal, () => end.commit({ signal }));
        } else {
          onMustWait();
          hasWaited = true;
          signal.throwIfAborted();
          // Only the first waiter of a client watches the window, so that its end does not make all of them read.
          const isOutdated = await turn.take(name, `window ${this.#limit} ${this.#perMs}`);
          if (!isOutdated) await turn.idle(this.#waitForEnd(revision, leftMs, signal));
        }
        turn.resetBackoff();
        continue;
      } else {
        const value = `${Number(kv.value) + 1}`;
        const { ok } = await request(() =>
          space.update(name, value, { ifModRevision: kv.modRevision, lease: 'keep', signal }),
        );
        if (ok) return;
      }
      // A caller that has waited for a window keeps its place.
      await (hasWaited ? turn.backOff() : turn.afterConflict(name));
    }
  }

  /** Resolves when the key is deleted after `revision`, or after `leftMs`. */
  async #waitForEnd(revision: number, leftMs: number | undefined, signal: AbortSignal): Promise<void> {
    const { name } = this;
    const waiting = new LinkedAbortController(signal);
    const keys = { keys: [name], revision, fewerThan: 1 };
    try {
      await Promise.race([
        waitUntilFewerThan(this.#space, { start: name, end: `${name}\0` }, keys, waiting.signal),
        ...(leftMs === undefined ? [] : [this.#space.connection.calls.sleep(Math.ceil(leftMs), waiting.signal)]),
      ]);
    } finally {
      waiting.abort(undefined);
    }
  }
}

/** Returns the limiter with this name, without a request. @throws EtcdError `INVALID_ARGUMENT` */
export function rateLimiter(client: Namespace, name: string, limit: RateLimit): RateLimiter {
  // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
  checkNamed(client, name, arguments[3]);
  return new RateLimiter(client, name, limit);
}
