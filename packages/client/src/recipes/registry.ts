import { type AsyncClosable, assert, messageOf } from '@kontiki/std';
import {
  CALLBACK,
  CHECKED,
  checkOptions,
  isObject,
  type KindsOf,
  NAME,
  required,
  unknownOption,
} from '../arguments.js';
import { unlessAborted } from '../async/cancellation.js';
import { LinkedAbortController } from '../async/linked-abort-controller.js';
import { Outage } from '../calls/outage.js';
import { isRepairable, isTransient } from '../error-table.js';
import { EtcdError, isEtcdError } from '../errors.js';
import type { Namespace } from '../kv/namespace.js';
import type { Op } from '../txn/op.js';
import { DURATION, type Duration, INTERVAL, toMs } from '../values/duration.js';
import { toBytes } from '../values/key.js';
import { repeatCheck } from './health-check.js';
import { type Instance, instances } from './instance.js';
import { checkNamed } from './named.js';
import { followKey } from './own-key.js';
import { retryUntilAnswered } from './retry-until-answered.js';
import { openSession, type Session } from './session.js';

/** Options of {@link register}. */
export interface RegisterOptions {
  /** Time until an instance that has crashed is removed. Default 15 s. */
  readonly ttl?: Duration | undefined;
  /** Health check. It fails if it throws, or returns `false`, `null`, 0, `''` or a `Response` that is not `ok`. */
  readonly check?: (() => unknown) | undefined;
  /** Interval of the health check. Default 5 s. */
  readonly every?: Duration | undefined;
}

const REGISTER_OPTIONS: KindsOf<RegisterOptions> = { ttl: DURATION, check: CALLBACK, every: INTERVAL };
/** Limits the writes if another program keeps deleting or replacing the key. */
const RELIST_DELAY_MS = 100;

/**
 * Keeps an instance listed while it is healthy. If a lease is lost, it is replaced.
 *
 * Workers with the same address share one key, which belongs to the one whose lease it has. Each session replaces the
 * key once, because it may be left by a crashed process. After that, it only creates an absent key or deletes its own.
 * A key without a lease, or with a value that is not this instance, belongs to no worker, so each treats it as its own.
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
    // Until `register` has returned, its caller receives the error.
    const isRetried = (error: unknown): error is EtcdError => (hasReturned ? isRepairable(error) : isTransient(error));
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
      const isHealthy = this.#isHealthy;
      const isOwn = kv?.lease === session.lease.id;
      const lacksLease = kv !== undefined && kv.lease === undefined;
      const isValid = kv?.value?.address === this.#instance.address;
      const wasDeleted = isHealthy && kv === undefined && this.#listedIn !== undefined;
      hasWritten ||= isOwn;
      this.#listedIn = isValid && (isHealthy || isOwn) ? session : undefined;
      const wasReplaced = kv !== undefined && !isValid;
      const needsRepair: boolean = isHealthy
        ? hasWritten && (lacksLease || wasReplaced)
        : lacksLease && isHealthy === false;
      if (needsRepair || (isHealthy ? kv === undefined || !hasWritten : isOwn)) {
        if (wasDeleted) await calls.sleep(RELIST_DELAY_MS, signal);
        const { lease } = session;
        const put = (): Op =>
          needsRepair && isValid ? keys.op.touch(key, { lease }) : keys.op.put(key, this.#instance, { lease });
        // Requires the revision that was read, so that a late attempt cannot replace or delete another worker's key.
        const change = this.#space
          .txn()
          .if(() => [keys.when.mod(key).eq(kv?.modRevision ?? 0)])
          .then(() => [isHealthy ? put() : keys.op.delete(toBytes(key))]);
        const { succeeded } = await retryUntilAnswered(calls, signal, () => change.commit({ signal }));
        hasWritten ||= succeeded;
        if (!isHealthy) this.#listedIn = undefined;
        // After the repair, because `close` does not remove a key without a lease.
        if (succeeded && needsRepair) await calls.sleep(RELIST_DELAY_MS, signal);
        continue;
      }
      // Not before the first write, whose event would cause another read.
      if (!isFollowing) void followKey(this.#space, { key, revision, signal }, onChange);
      isFollowing = true;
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
  checkInstance(instance);
  checkOptions(options, REGISTER_OPTIONS);
  // A copy, so that a later change of the metadata cannot make it impossible to list the instance again.
  const { format } = client.store({ value: instances });
  const listed = instances.decode(toBytes(format.encode(`${service}/${instance.address}`, instance)));
  let registration: Registration | undefined;
  await new Promise<void>((resolve, reject) => {
    let hasReturned = false;
    registration = new Registration(client, service, listed, options, (error) => {
      const isClosed = isEtcdError(error, 'CLOSED', 'CANCELED');
      assert(!hasReturned || !error || isClosed, `a registration has ended by itself: ${messageOf(error)}`);
      hasReturned = true;
      if (error) reject(error);
      else resolve();
    });
  });
  return registration!;
}

/** What a template makes of a host or port that is not set. */
const MISSING_PART = /(?:^|\/\/)(?:undefined|null)(?:[:/]|$)|:(?:undefined|null|NaN)(?:\/|$)|\[object \w+\]/;

function checkInstance(instance: Instance): void {
  for (const name of Object.keys(REGISTER_OPTIONS)) {
    if (!isObject(instance) || instance[name] === undefined) continue;
    const remedy = `pass it as the fourth argument, as in register(client, service, { address }, { ${name} })`;
    throw unknownOption(`instance.${name}`, remedy);
  }
  checkOptions<Instance>(instance, { address: required(NAME), metadata: CHECKED }, 'instance');
  if (!MISSING_PART.test(instance.address)) return;
  const problem = `instance.address ${JSON.stringify(instance.address)} lacks its host or port`;
  throw new EtcdError('INVALID_ARGUMENT', `${problem}: set the variable that it is made of`);
}
