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
} from '../../arguments.js';
import { unlessAborted } from '../../async/cancellation.js';
import { LinkedAbortController } from '../../async/linked-abort-controller.js';
import { Outage } from '../../calls/outage.js';
import { isRepairable, isTransient } from '../../error-table.js';
import { EtcdError, isEtcdError } from '../../errors.js';
import type { Namespace } from '../../kv/namespace.js';
import type { Store } from '../../kv/store.js';
import { leaseStatus } from '../../lease/lease.js';
import type { Op } from '../../txn/op.js';
import { DELAY, type Duration, type DurationWithUnit, TTL, toMs } from '../../values/duration.js';
import type { LeaseId } from '../../values/ids.js';
import { toBytes } from '../../values/key.js';
import { followState } from '../base/follow-state.js';
import { checkNamed } from '../base/named.js';
import { retryUntilAnswered } from '../base/retry-until-answered.js';
import { type Wait, withWaitLimit } from '../base/wait-limit.js';
import { followKey } from '../sessions/own-key.js';
import { openSession, type Session } from '../sessions/session.js';
import { repeatCheck } from './health-check.js';
import { type Instance, instances, type Listing, listings } from './instance.js';

/** Options of {@link register}. */
export interface RegisterOptions {
  /** Time until an instance that has crashed is removed. Default 15 s. */
  readonly ttl?: DurationWithUnit | undefined;
  /** Health check. It fails if it throws, or returns `false`, `null`, 0, `''` or a `Response` that is not `ok`. */
  readonly check?: (() => unknown) | undefined;
  /** Interval of the health check. Default 5 s. */
  readonly every?: Duration | undefined;
}

const REGISTER_OPTIONS: KindsOf<RegisterOptions> = { ttl: TTL, check: CALLBACK, every: DELAY };
/** Limits the writes if another program keeps deleting or replacing the key. */
const RELIST_DELAY_MS = 100;
/** How long a worker that leaves waits for another one to take the key. */
const HANDOVER_MS = 1_000;

/**
 * Keeps an instance listed while it is healthy. If a lease is lost, it is replaced.
 *
 * Workers with the same address share one key, which belongs to the one whose lease it has, and names the others as
 * standbys. A healthy worker that it does not name replaces it, because it may be left by a crashed process. Before a
 * worker removes its key, it lets a standby take it over.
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
  readonly #keys: Store<Listing | undefined, Listing>;
  /** The session that has last found the instance listed. */
  #listedIn: Session | undefined;
  /** Of the key, while it may belong to this worker. */
  #standbys: readonly LeaseId[] = [];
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
    this.#keys = space.store<Listing | undefined, Listing>({ value: listings, onInvalid: () => undefined });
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
      if (end.aborted) await this.#handOver(session);
    }
  }

  /** Lets a standby take the key, if it belongs to this session. Never throws. */
  async #handOver({ lease, signal: lost }: Session): Promise<void> {
    if (this.#standbys.length === 0) return;
    const [key, keys] = [this.#key, this.#keys];
    const offer: Wait<void> = async (signal, startLimit) => {
      startLimit();
      const standbys = await this.#unexpired(this.#standbys, signal);
      if (standbys.length === 0) return;
      const { succeeded, revision } = await keys
        .txn()
        .if((t) => [t.lease(key).eq(lease.id)])
        .then((t) => [t.put(key, { ...this.#instance, standbys, isLeaving: true }, { lease })])
        .commit({ signal });
      if (!succeeded) return;
      for await (const event of followState(keys, key, { from: revision + 1, as: 'none', signal })) {
        if (event.type !== 'reset' || event.kvs[0]?.modRevision !== revision) return;
      }
    };
    // Without a successor in time, the key is removed, and a standby creates it again.
    await withWaitLimit(this.#space.connection.calls, { wait: HANDOVER_MS }, key, offer, lost).catch(() => {});
  }

  /** The leases that are not known to have ended. */
  async #unexpired(leases: readonly LeaseId[], signal: AbortSignal): Promise<readonly LeaseId[]> {
    const { calls } = this.#space.connection;
    const mayRun = (id: LeaseId): Promise<boolean> =>
      leaseStatus(calls, id, { signal }).then(Boolean, (error: unknown) => !isEtcdError(error, 'LEASE_NOT_FOUND'));
    const results = await Promise.all(leases.map(mayRun));
    return leases.filter((_, at) => results[at]);
  }

  /** Lists the instance while it is healthy, until the signal aborts. */
  async #runSession(session: Session, signal: AbortSignal, onSettled: () => void): Promise<void> {
    const { calls } = this.#space.connection;
    const [key, keys] = [this.#key, this.#keys];
    const read = () => keys.list({ start: key, end: `${key}\0`, signal }).all();
    const onChange = (): void => this.#wake();
    let isFollowing = false;
    let hasWritten = false;
    let relistedMs = Number.NEGATIVE_INFINITY;
    let hasHandedOver = false;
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
      const workers = kv?.lease !== undefined && isValid ? [kv.lease, ...(kv.value?.standbys ?? [])] : [];
      const others = workers.filter((id) => id !== session.lease.id);
      this.#standbys = isOwn ? others : [];
      hasWritten ||= isOwn;
      const wasDeleted = isHealthy && kv === undefined && this.#listedIn !== undefined;
      this.#listedIn = isValid && (isHealthy || isOwn) ? session : undefined;
      hasHandedOver &&= isOwn && !isHealthy;
      if (isOwn && !isHealthy && !hasHandedOver) {
        await this.#handOver(session);
        hasHandedOver = true;
        continue;
      }
      const needsRepair: boolean = isHealthy
        ? hasWritten && kv !== undefined && (lacksLease || !isValid)
        : lacksLease && isHealthy === false;
      const mustTakeOver = !workers.includes(session.lease.id) || kv?.value?.isLeaving === true;
      if (needsRepair || (isHealthy ? mustTakeOver : isOwn)) {
        if (wasDeleted) {
          const waitMs = relistedMs + RELIST_DELAY_MS - calls.options.clock.monotonic();
          if (waitMs > 0) await calls.sleep(waitMs, signal);
          relistedMs = calls.options.clock.monotonic();
        }
        const { lease } = session;
        const standbys = isHealthy ? await this.#unexpired(others, signal) : [];
        this.#standbys = standbys;
        const put = (): Op =>
          needsRepair && isValid
            ? keys.op.touch(key, { lease })
            : keys.op.put(key, { ...this.#instance, standbys }, { lease });
        // Requires the revision that was read, so that a late attempt cannot replace or delete another worker's key.
        const change = this.#space
          .txn()
          .if(() => [keys.when.mod(key).eq(kv?.modRevision ?? 0)])
          .then(() => [isHealthy ? put() : keys.op.delete(key)]);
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

function checkInstance(instance: Instance): void {
  for (const name of Object.keys(REGISTER_OPTIONS)) {
    if (!isObject(instance) || instance[name] === undefined) continue;
    const remedy = `pass it as the fourth argument, as in register(client, service, { address }, { ${name} })`;
    throw unknownOption(`instance.${name}`, remedy);
  }
  checkOptions<Instance>(instance, { address: required(NAME), metadata: CHECKED }, 'instance');
}
