import { type AsyncClosable, messageOf, warnOnce } from '@kontiki/std';
import { CALLBACK, checkOptions, checkProperties, FLAG, type KindsOf, NAME, required, SIGNAL } from '../arguments.js';
import { DURATION, type Duration, toMs } from '../duration.js';
import { isRepairable, isTransient } from '../error-table.js';
import { EtcdError, isEtcdError } from '../errors.js';
import type { KeyValue } from '../key-value.js';
import type { Namespace } from '../kv/namespace.js';
import { LinkedAbortController } from '../linked-abort-controller.js';
import { Outage } from '../outage.js';
import { type Codec, json } from '../typed/codec.js';
import type { RangeCache } from '../watch/range-cache.js';
import { checkNamed } from './named.js';
import { retryUntilAnswered } from './retry-until-answered.js';
import { openSession } from './session.js';

/** An instance of a service. */
export interface Instance {
  /** `10.0.0.1:8080`, `[::1]:8080` */
  readonly address: string;
  /** Additional information for clients. Must be valid JSON. */
  readonly metadata?: unknown;
}

/** Options of {@link register}. */
export interface RegisterOptions {
  /** Time until an instance that has crashed is removed. Default 15 s. */
  readonly ttl?: Duration | undefined;
  /** Health check. While it throws, the instance is not listed. */
  readonly check?: (() => unknown) | undefined;
  /** Interval of the health check. Default 5 s. */
  readonly every?: Duration | undefined;
}

const REGISTER_OPTIONS: KindsOf<RegisterOptions> = { ttl: DURATION, check: CALLBACK, every: DURATION };

/** The format of etcd's client, so that its resolver can be used, too. */
const instances: Codec<Instance> = /* @__PURE__ */ (() => {
  const endpoints = json<{ readonly Op: number; readonly Addr: string; readonly Metadata: unknown }>();
  return {
    encode: ({ address, metadata = null }) => endpoints.encode({ Op: 0, Addr: address, Metadata: metadata }),
    decode: (value) => {
      const { Addr: address, Metadata: metadata } = endpoints.decode(value);
      if (typeof address !== 'string') throw new TypeError('an instance has an address');
      return { address, metadata: metadata ?? undefined };
    },
  };
})();

/** Keeps an instance listed while it is healthy. If a lease is lost, it is replaced. */
export class Registration implements AsyncClosable {
  readonly #space: Namespace;
  readonly #service: string;
  readonly #instance: Instance;
  readonly #options: RegisterOptions;
  readonly #end: LinkedAbortController = new LinkedAbortController();
  readonly #running: Promise<void>;
  #isListed = false;

  /** @internal */
  constructor(
    space: Namespace,
    service: string,
    instance: Instance,
    options: RegisterOptions,
    onSettled: (error?: unknown) => void,
  ) {
    this.#space = space;
    this.#service = service;
    this.#instance = instance;
    this.#options = options;
    this.#running = this.#run(onSettled).catch(onSettled);
  }

  /** Whether the instance is listed, as far as the client knows. */
  get isListed(): boolean {
    return this.#isListed;
  }

  /** Removes the instance. Never throws. Idempotent. */
  async close(): Promise<void> {
    this.#end.abort(new EtcdError('CLOSED', 'the registration is closed'));
    await this.#running;
  }

  /** Like {@link close}. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Opens one session after another until the registration is closed. */
  async #run(onSettled: () => void): Promise<void> {
    const { calls } = this.#space.connection;
    const end = this.#end.signal;
    const outage = new Outage(calls, `list ${this.#instance.address} in ${this.#service}`);
    let hasReturned = false;
    const onChecked = (): void => {
      hasReturned = true;
      outage.end();
      onSettled();
    };
    // Until `register` has returned, its caller receives the error. No operator can repair invalid metadata.
    const isRetried = (error: unknown): error is EtcdError =>
      hasReturned ? isRepairable(error) && error.code !== 'INVALID_VALUE' : isTransient(error);
    while (!end.aborted) await outage.retry(end, () => this.#withNewSession(onChecked), isRetried);
  }

  /** Resolves when the session is lost or the registration is closed. */
  async #withNewSession(onSettled: () => void): Promise<void> {
    const end = this.#end.signal;
    await using session = await openSession(this.#space, { ttl: this.#options.ttl, signal: end });
    const sessionSignal = new LinkedAbortController(end, session.signal);
    try {
      await this.#runSession(session.lease.id, sessionSignal.signal, onSettled);
    } catch (error) {
      // The server may report the end of the lease before a renewal does.
      if (isEtcdError(error, 'LEASE_NOT_FOUND')) this.#space.connection.calls.retries.report(error);
      else if (!sessionSignal.signal.aborted) throw error;
    } finally {
      this.#isListed = false;
      sessionSignal.unlink();
    }
  }

  /** Lists the instance while it is healthy, until the signal aborts. */
  async #runSession(lease: bigint, signal: AbortSignal, onSettled: () => void): Promise<void> {
    const { calls } = this.#space.connection;
    const { check, every = '5s' } = this.#options;
    for (;;) {
      const isHealthy = check === undefined || (await isCheckPassing(check));
      if (isHealthy !== this.#isListed) {
        while (!(await retryUntilAnswered(calls, signal, () => this.#setListed(isHealthy, lease, signal))));
        this.#isListed = isHealthy;
      }
      onSettled();
      if (check === undefined) return await untilAborted(signal);
      await calls.sleep(toMs(every, 'every'), signal);
    }
  }

  /**
   * Adds or removes the instance. Requires the current revision, so that a late attempt has no effect.
   *
   * @returns false if the key was changed concurrently
   */
  async #setListed(isHealthy: boolean, lease: bigint, signal: AbortSignal): Promise<boolean> {
    const store = this.#space.store({ value: instances });
    const key = `${this.#service}/${this.#instance.address}`;
    const before = await store.get(key, { as: 'none', signal });
    const change = this.#space
      .txn()
      .if(() => [store.when.mod(key).eq(before?.modRevision ?? 0)])
      .then(() => [isHealthy ? store.op.put(key, this.#instance, { lease }) : store.op.delete(key)]);
    return (await change.commit({ signal })).succeeded;
  }
}

/**
 * Registers an instance of a service, and registers it again if its lease is lost. Compatible with the resolver of
 * etcd's Go client.
 *
 * @returns once the instance is listed, or its health check has failed
 * @throws EtcdError
 */
export async function register(
  client: Namespace,
  service: string,
  instance: Instance,
  options: RegisterOptions = {},
): Promise<Registration> {
  checkNamed(client, service);
  checkProperties<{ readonly address: string }>(instance, { address: required(NAME) }, 'instance');
  checkOptions(options, REGISTER_OPTIONS);
  let registration: Registration | undefined;
  await new Promise<void>((resolve, reject) => {
    let hasReturned = false;
    registration = new Registration(client, service, instance, options, (error) => {
      if (hasReturned && error && !isEtcdError(error, 'CLOSED', 'CANCELED')) {
        const problem = `${instance.address} is no longer listed in ${service}: ${messageOf(error)}`;
        warnOnce('KONTIKI_REGISTRATION_ENDED', `${problem}. Correct that, and register it again`);
      }
      hasReturned = true;
      if (error) reject(error);
      else resolve();
    });
  });
  return registration!;
}

/**
 * The listed instances of a service, kept up to date: `values()`, `changes()`.
 *
 * @param options  as for `replica`. With `recover`, the list survives a changed password or a revoked permission
 * @throws EtcdError
 */
export async function discover(
  client: Namespace,
  service: string,
  options: { readonly recover?: boolean | undefined; readonly signal?: AbortSignal | undefined } = {},
): Promise<RangeCache<Instance>> {
  checkNamed(client, service);
  checkOptions(options, { recover: FLAG, signal: SIGNAL });
  const { recover, signal } = options;
  const listed = client.namespace(`${service}/`).store({ value: instances, onInvalid: 'skip' });
  // Another service may have the name of this one and a slash as its prefix. Addresses may contain slashes, too.
  const includes = ({ key, value }: KeyValue<Instance>): boolean => !key.includes('/') || key === value.address;
  return listed.replica({ prefix: '' }, { includes, recover, signal });
}

async function isCheckPassing(check: () => unknown): Promise<boolean> {
  try {
    await check();
    return true;
  } catch {
    // Unhealthy.
    return false;
  }
}

function untilAborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener('abort', () => resolve(), { once: true });
  });
}
