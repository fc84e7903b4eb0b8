import type { Clock } from '../ports/clock.js';
import type { LogFields, Logger } from '../ports/logger.js';
import { messageOf } from '../text/message-of.js';
import { Deferred } from './deferred.js';

export interface HostAddress {
  readonly address: string;
  readonly family: number;
}

/** The options of `dns.lookup` that affect which addresses are found. */
export interface HostQuery {
  readonly family?: number | 'IPv4' | 'IPv6' | undefined;
  readonly hints?: number | undefined;
}

export interface HostResolverOptions {
  /** Must return at least one address, or reject. Must not throw. */
  lookup(host: string, query: HostQuery): Promise<readonly HostAddress[]>;
  /** Finds the names of an address. Must not occupy one of the `maxLookups`. */
  reverse(address: string): Promise<readonly string[]>;
  /** How many lookups the system runs at once. */
  readonly maxLookups: number;
  readonly clock: Clock;
}

type LookupCallback = (error: Error | null, address: string | HostAddress[], family?: number) => void;

interface Lookup {
  readonly host: string;
  readonly query: HostQuery;
  readonly result: Deferred<readonly HostAddress[]>;
  readonly requestedMs: number;
}

/** A lookup is timed in ticks, so that a blocked event loop does not make a name slow. */
const TICK_MS = 100;
const SLOW_TICKS = 5;
/** How long a name counts as slow if it is not looked up again. */
const REMEMBER_SLOW_MS = 600_000;
/** How long the answer of a slow lookup is kept for callers that have timed out and will try again. */
const KEEP_ANSWER_MS = 3000;
const WARNING_INTERVAL_MS = 60_000;

/**
 * Schedules host name lookups so that slow names do not starve the others. Node runs only a few calls of `getaddrinfo`
 * at once and cannot cancel them, so each abandoned connection attempt would otherwise leave one in the queue.
 *
 * - A name has at most one lookup running, and callers with the same query share it.
 * - Names whose last lookup was slow take turns, and leave one slot to the other names.
 * - Failures and fast answers are not cached.
 */
export class HostResolver {
  readonly #options: HostResolverOptions;
  /** Waiting and running lookups by query, oldest first. */
  readonly #lookups = new Map<string, Lookup>();
  readonly #runningHosts = new Set<string>();
  readonly #reverseLookups = new Map<string, Promise<readonly string[]>>();
  readonly #slowHosts = new Map<string, { readonly untilMs: number }>();
  readonly #warnedHosts = new Map<string, { readonly untilMs: number }>();
  readonly #slowAnswers = new Map<string, { readonly untilMs: number; readonly found: readonly HostAddress[] }>();
  readonly #subscribers = new Set<{ readonly logger: Logger }>();

  constructor(options: HostResolverOptions) {
    this.#options = options;
  }

  /** All addresses of a name, at least one. Rejects with the error of the system. */
  readonly addresses = (host: string, { family = 0, hints = 0 }: HostQuery = {}): Promise<readonly HostAddress[]> => {
    this.#expire();
    const key = `${host} ${family} ${hints}`;
    const answer = this.#slowAnswers.get(key);
    if (answer !== undefined) return Promise.resolve(answer.found);
    let lookup = this.#lookups.get(key);
    if (lookup === undefined) {
      lookup = { host, query: { family, hints }, result: new Deferred(), requestedMs: this.#options.clock.monotonic() };
      this.#lookups.set(key, lookup);
      this.#startWaiting();
    }
    return lookup.result.promise;
  };

  /** The first address of a name. */
  readonly address = async (host: string): Promise<HostAddress> => (await this.addresses(host))[0]!;

  /** The `lookup` option for `net.connect`, `tls.connect` and HTTP requests. */
  readonly lookup = (
    host: string,
    options: HostQuery & { readonly all?: boolean | undefined },
    done: LookupCallback,
  ): void => {
    this.addresses(host, options).then(
      (found) => (options.all === true ? done(null, [...found]) : done(null, found[0]!.address, found[0]!.family)),
      (error: Error) => done(error, []),
    );
  };

  /** The names of an IP address. Concurrent callers share one query. */
  reverse(address: string): Promise<readonly string[]> {
    const names =
      this.#reverseLookups.get(address) ??
      this.#options.reverse(address).finally(() => this.#reverseLookups.delete(address));
    this.#reverseLookups.set(address, names);
    return names;
  }

  /** A reason for the message of a timeout. @returns `undefined` unless a lookup of the name is overdue */
  explainDelay(host: string): string | undefined {
    const latestMs = this.#options.clock.monotonic() - TICK_MS;
    const isOverdue = [...this.#lookups.values()].some((each) => each.host === host && each.requestedMs <= latestMs);
    return isOverdue ? `the DNS lookup of ${host} has not finished` : undefined;
  }

  /** Logs slow and failed lookups, once a minute for each name. @returns a function that stops the logging */
  logTo(logger: Logger): () => void {
    const subscriber = { logger };
    this.#subscribers.add(subscriber);
    return () => void this.#subscribers.delete(subscriber);
  }

  /** Lookups wait here and not in the system's queue, where the wait would count as their own duration. */
  #startWaiting(): void {
    const { maxLookups } = this.#options;
    for (const [key, lookup] of this.#lookups) {
      if (this.#runningHosts.size >= maxLookups) return;
      if (this.#runningHosts.has(lookup.host)) continue;
      const runningSlow = [...this.#runningHosts].filter((host) => this.#slowHosts.has(host)).length;
      if (this.#slowHosts.has(lookup.host) && runningSlow >= Math.max(1, maxLookups - 1)) continue;
      void this.#run(key, lookup);
    }
  }

  async #run(key: string, { host, query, result }: Lookup): Promise<void> {
    const { clock } = this.#options;
    this.#runningHosts.add(host);
    let ticks = 0;
    const timer = clock.every(TICK_MS, () => {
      if (++ticks < SLOW_TICKS) return;
      timer.cancel();
      this.#slowHosts.set(host, { untilMs: Number.POSITIVE_INFINITY });
      this.#warn('DNS lookup is slow; check the name and the name servers', host);
    });
    try {
      const found = await this.#options.lookup(host, query);
      if (ticks >= SLOW_TICKS) this.#slowAnswers.set(key, { found, untilMs: clock.monotonic() + KEEP_ANSWER_MS });
      result.resolve(found);
    } catch (error) {
      result.reject(error);
      this.#warn('DNS lookup failed; check the name and the name servers', host, { error: messageOf(error) });
    } finally {
      timer.cancel();
      if (ticks >= SLOW_TICKS) this.#slowHosts.set(host, { untilMs: clock.monotonic() + REMEMBER_SLOW_MS });
      else this.#slowHosts.delete(host);
      this.#runningHosts.delete(host);
      this.#lookups.delete(key);
      this.#startWaiting();
    }
  }

  #warn(message: string, host: string, fields?: LogFields): void {
    if (this.#subscribers.size === 0 || this.#warnedHosts.has(host)) return;
    this.#warnedHosts.set(host, { untilMs: this.#options.clock.monotonic() + WARNING_INTERVAL_MS });
    for (const { logger } of this.#subscribers) logger.warn(message, { host, ...fields });
  }

  #expire(): void {
    const nowMs = this.#options.clock.monotonic();
    for (const entries of [this.#slowHosts, this.#warnedHosts, this.#slowAnswers]) {
      for (const [key, { untilMs }] of entries) if (untilMs <= nowMs) entries.delete(key);
    }
  }
}
