import { type AsyncClosable, messageOf, warnOnce } from '@kontiki/std';
import {
  CALLBACK,
  checkOptions,
  checkProperties,
  FLAG,
  type KindsOf,
  NAME,
  required,
  SIGNAL,
  warnOfIgnored,
} from '../arguments.js';
import { unlessAborted } from '../async/cancellation.js';
import { LinkedAbortController } from '../async/linked-abort-controller.js';
import { Outage } from '../calls/outage.js';
import { isRepairable, isTransient } from '../error-table.js';
import { EtcdError, isEtcdError } from '../errors.js';
import type { Namespace } from '../kv/namespace.js';
import type { Op } from '../txn/op.js';
import { type Codec, json } from '../typed/codec.js';
import { DURATION, type Duration, toMs } from '../values/duration.js';
import type { KeyValue } from '../values/key-value.js';
import type { RangeCache } from '../watch/range-cache.js';
import { repeatCheck } from './health-check.js';
import { checkNamed } from './named.js';
import { followKey } from './own-key.js';
import { retryUntilAnswered } from './retry-until-answered.js';
import { openSession, type Session } from './session.js';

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
  /** Health check. While it throws or returns `false`, the instance is not listed. */
  readonly check?: (() => unknown) | undefined;
  /** Interval of the health check. Default 5 s. */
  readonly every?: Duration | undefined;
}

const REGISTER_OPTIONS: KindsOf<RegisterOptions> = { ttl: DURATION, check: CALLBACK, every: DURATION };
/** Limits the writes if another program keeps deleting or replacing the key. */
const RELIST_DELAY_MS = 100;
const KEY_WARNING = 'KONTIKI_REGISTRATION_CHANGED';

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

/**
 * Keeps an instance listed while it is healthy. If a lease is lost, it is replaced.
 *
 * Workers with the same address share one key, which belongs to the one whose lease it has. Each session replaces the
 * key once, because it may be left by a crashed process. After that, it only creates an absent key or deletes its own.
 * A key without a lease belongs to no worker and would never expire, so each worker treats it as its own.
 */
export class Registration implements AsyncClosable {
  readonly #space: Namespace;
  readonly #service: string;
  readonly #instance: Instance;
  readonly #options: RegisterOptions;
  readonly #end: LinkedAbortController = new LinkedAbortController();
  readonly #running: Promise<void>;
  readonly #key: string;
  /** The session that has last found the instance listed. */
  #listedIn: Session | undefined;
  /** `undefined` until the first check has ended. */
  #isHealthy: boolean | undefined;
  /** Lets the session compare the key with the health again. */
  #wake: () => void = () => {};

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
    this.#key = `${service}/${instance.address}`;
    this.#running = this.#run(onSettled)
      .catch(onSettled)
      .finally(() => this.#end.abort(undefined));
  }

  /** Whether the instance is healthy and listed, as far as the client knows. */
  get isListed(): boolean {
    return this.#listedIn?.signal.aborted === false;
  }

  /** Removes the instance, unless another worker lists it. Does not wait for a check. Never throws. Idempotent. */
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
    this.#startChecks();
    while (!end.aborted) await outage.retry(end, () => this.#withNewSession(onChecked), isRetried);
  }

  #startChecks(): void {
    const { check, every = '5s' } = this.#options;
    const onResult = (isHealthy: boolean): void => {
      if (isHealthy !== this.#isHealthy) this.#wake();
      this.#isHealthy = isHealthy;
    };
    if (check === undefined) return onResult(true);
    const health = { subject: this.#key, check, everyMs: toMs(every, 'every') };
    void repeatCheck(this.#space.connection.calls, health, this.#end.signal, onResult);
  }

  /** Resolves when the session is lost or the registration is closed. */
  async #withNewSession(onSettled: () => void): Promise<void> {
    const end = this.#end.signal;
    await using session = await openSession(this.#space, { ttl: this.#options.ttl, signal: end });
    const sessionSignal = new LinkedAbortController(end, session.signal);
    try {
      await this.#runSession(session, sessionSignal.signal, onSettled);
    } catch (error) {
      // The server may report the end of the lease before a renewal does.
      if (isEtcdError(error, 'LEASE_NOT_FOUND')) this.#space.connection.calls.retries.report(error);
      else if (!sessionSignal.signal.aborted) throw error;
    } finally {
      this.#listedIn = undefined;
      sessionSignal.abort(undefined);
    }
  }

  /** Lists the instance while it is healthy, until the signal aborts. */
  async #runSession(session: Session, signal: AbortSignal, onSettled: () => void): Promise<void> {
    const { calls } = this.#space.connection;
    const key = this.#key;
    const keys = this.#space.store<Instance | undefined, Instance>({ value: instances, onInvalid: () => undefined });
    const read = () => keys.list({ start: key, end: `${key}\0`, signal }).all();
    const onChange = (): void => this.#wake();
    let isFollowing = false;
    let hasWritten = false;
    for (;;) {
      const changed = new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
      const {
        kvs: [kv],
        revision,
      } = await retryUntilAnswered(calls, signal, read);
      if (!isFollowing) void followKey(this.#space, { key, revision, signal }, onChange);
      isFollowing = true;
      const isHealthy = this.#isHealthy;
      const isOwn = kv?.lease === session.lease.id;
      const lacksLease = kv !== undefined && kv.lease === undefined;
      const isValid = kv?.value?.address === this.#instance.address;
      const wasDeleted = isHealthy && kv === undefined && this.#listedIn !== undefined;
      hasWritten ||= isOwn;
      this.#listedIn = isValid && (isHealthy || isOwn) ? session : undefined;
      const needsRepair: boolean = lacksLease && (isHealthy ? hasWritten : isHealthy === false);
      if (needsRepair || (isHealthy ? kv === undefined || !hasWritten : isOwn)) {
        if (wasDeleted) await calls.sleep(RELIST_DELAY_MS, signal);
        const { lease } = session;
        const put = (): Op =>
          needsRepair && isValid ? keys.op.touch(key, { lease }) : keys.op.put(key, this.#instance, { lease });
        // Requires the revision that was read, so that a late attempt cannot replace or delete another worker's key.
        const change = this.#space
          .txn()
          .if(() => [keys.when.mod(key).eq(kv?.modRevision ?? 0)])
          .then(() => [isHealthy ? put() : keys.op.delete(key)]);
        const { succeeded } = await retryUntilAnswered(calls, signal, () => change.commit({ signal }));
        hasWritten ||= succeeded;
        if (!isHealthy) this.#listedIn = undefined;
        if (succeeded && wasDeleted) warnOfDeletion(key);
        if (succeeded && needsRepair) {
          warnOfMissingLease(key);
          // After the repair, because `close` does not remove a key without a lease.
          await calls.sleep(RELIST_DELAY_MS, signal);
        }
        continue;
      }
      if (isHealthy && !isValid)
        warnOnce(KEY_WARNING, `${key} is not listed, because its value was replaced: delete that key`);
      if (isHealthy !== undefined) onSettled();
      await unlessAborted(changed, signal);
    }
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
  warnOfMisplacedOptions(instance, options);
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
  return listed.replica({ prefix: '' }, { includes, recover, stateOnly: true, signal });
}

/** Other properties cause no warning, because an instance may be an object that also serves other purposes. */
function warnOfMisplacedOptions(instance: Instance, options: RegisterOptions): void {
  for (const name of Object.keys(instance)) {
    if (!Object.hasOwn(REGISTER_OPTIONS, name) || name in options) continue;
    const remedy = `pass it as the fourth argument, as in register(client, service, { address }, { ${name} })`;
    warnOfIgnored(`instance.${name}`, remedy);
  }
}

function warnOfMissingLease(key: string): void {
  const problem = `${key} was written without a lease, so its registration has taken it over`;
  warnOnce(KEY_WARNING, `${problem}. To edit the key, keep its lease, as with put --ignore-lease`);
}

function warnOfDeletion(key: string): void {
  const problem = `${key} was created again: it was deleted, or another worker with this address has stopped`;
  warnOnce(KEY_WARNING, `${problem}. To remove the instance, close all its registrations`);
}
