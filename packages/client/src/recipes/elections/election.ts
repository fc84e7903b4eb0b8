import { equals } from '@kontiki/std';
import { BYTES, check, checkOptions, refuseSurplus, SIGNAL } from '../../arguments.js';
import { interruptible } from '../../async/interruptible.js';
import type { RequestOptions } from '../../calls/call-executor.js';
import { EtcdError } from '../../errors.js';
import type { Namespace } from '../../kv/namespace.js';
import { openReplica } from '../../kv/open-replica.js';
import { toBytes } from '../../values/key.js';
import type { KeyValue } from '../../values/key-value.js';
import { checkNamed } from '../base/named.js';
import { retryUntilAnswered } from '../base/retry-until-answered.js';
import { Candidates } from '../sessions/candidates.js';
import { HeldKey } from '../sessions/held-key.js';
import { type AcquireOptions, acquireInOrder, type QueuedKey } from '../sessions/queued-key.js';
import { SESSION, type Session } from '../sessions/session.js';

/** The leadership from winning an election until it is resigned or lost. */
export class Leadership extends HeldKey {
  readonly #space: Namespace;
  /** Last known revision of the value. */
  #valueRevision: number;

  /** @internal */
  constructor(queuedKey: QueuedKey, space: Namespace) {
    super(queuedKey);
    this.#space = space;
    this.#valueRevision = queuedKey.createRevision;
  }

  /** Changes the value that observers receive. @throws EtcdError `LEASE_LOST` if the leadership was lost */
  async proclaim(value: string | Uint8Array): Promise<void> {
    check('value', value, BYTES);
    // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
    refuseSurplus(arguments[1], 'proclaim takes only a value, and retries while the leadership lasts');
    const { key, createRevision, session, signal } = this.queuedKey;
    for (;;) {
      // Requires the previous revision, so that a late attempt cannot overwrite a newer value.
      const txn = this.#space
        .txn()
        .if((t) => [this.guard, t.mod(key).eq(this.#valueRevision)])
        .then((t) => [t.put(key, value, { lease: session.lease })])
        .else((t) => [t.get(key, { as: 'bytes' })]);
      const result = await retryUntilAnswered(this.#space.connection.calls, signal, () => txn.commit({ signal })).catch(
        (error: unknown) => {
          throw signal.aborted ? signal.reason : error;
        },
      );
      const kv = result.succeeded ? undefined : result.results[0].kv;
      if (!result.succeeded && kv?.createRevision !== createRevision) {
        throw new EtcdError('LEASE_LOST', `${key} is gone: another candidate leads`);
      }
      this.#valueRevision = kv?.modRevision ?? result.revision;
      if (kv === undefined || equals(kv.value, toBytes(value))) return;
    }
  }

  /**
   * Deletes the key, so that the next candidate becomes leader. Never throws, and takes at most 3 s: without a server,
   * the leadership ends with its lease. Idempotent.
   */
  resign(): Promise<void> {
    return this.queuedKey.release();
  }
}

/**
 * An election: the oldest candidate leads until it resigns or its lease expires, then the next one. Compatible with
 * etcd's client and `etcdctl elect`.
 */
export class Election {
  readonly name: string;
  readonly #space: Namespace;
  readonly #candidates: Candidates;

  /** @internal */
  constructor(space: Namespace, name: string) {
    this.#space = space;
    this.name = name;
    this.#candidates = new Candidates(space, name);
  }

  /**
   * Resolves when this candidate is elected.
   *
   * @param value  received by observers; for example, an address
   * @throws EtcdError `DEADLINE_EXCEEDED` if another candidate still leads after `wait`, `LEASE_LOST` if the session
   * ended
   */
  async campaign(value: string | Uint8Array, options: AcquireOptions = {}): Promise<Leadership> {
    check('value', value, BYTES);
    const queuedKey = await acquireInOrder(this.#space, { name: this.name, value }, options);
    const leadership = new Leadership(queuedKey, this.#space);
    // The key exists since before a restart of this process, and may have another value.
    if (queuedKey.existedBefore) await leadership.proclaim(value);
    return leadership;
  }

  /** Returns the leadership of a session after a restart of its process; `undefined` if it does not lead. */
  async resume(session: Session, options?: RequestOptions): Promise<Leadership | undefined> {
    check('session', session, SESSION);
    const leader = await this.leader(options);
    if (leader?.lease !== session.lease.id) return undefined;
    return this.campaign(leader.value, { session, signal: options?.signal, wait: 0 });
  }

  /** The key and value of the leader; `undefined` if there is none. */
  async leader(options?: RequestOptions): Promise<KeyValue | undefined> {
    const { store } = this.#candidates;
    const { candidate } = await this.#candidates.first(async (limit) => {
      const look = store.txn().then((t) => [t.get({ prefix: '' }, { limit, sort: ['create', 'asc'] })]);
      return (await look.commit(options)).results[0];
    });
    return candidate && this.#candidates.toText(candidate);
  }

  /**
   * Yields the leader and each change: another leader, a new value, or no leader. Slow readers receive only the latest
   * state, which may be outdated. To act as the leader, a process must hold the {@link Leadership}.
   */
  observe(
    options: { readonly signal?: AbortSignal | undefined } = {},
  ): AsyncGenerator<KeyValue | undefined, void, undefined> {
    checkOptions(options, { signal: SIGNAL });
    const end = new AbortController();
    return interruptible(this.#observe(options.signal, end.signal), () => end.abort());
  }

  async *#observe(
    signal: AbortSignal | undefined,
    end: AbortSignal,
  ): AsyncGenerator<KeyValue | undefined, void, undefined> {
    await using keys = await openReplica(
      this.#candidates.store,
      { prefix: '' },
      { recover: false, signal },
      { stateOnly: true },
    );
    if (end.aborted) return;
    end.addEventListener('abort', () => void keys.close(), { once: true });
    const changes = keys.changes();
    // Compared by identity: in a new history, another leader can have the same revision.
    let seen: object | undefined = {};
    for (;;) {
      // Requested before the state is read, so that no change is missed.
      const change = changes.next();
      // Errors are handled below, when the reader continues.
      change.catch(() => undefined);
      const leader = oldest([...keys.values()].filter((kv) => this.#candidates.has(kv)));
      if (leader !== seen) {
        seen = leader;
        yield leader && this.#candidates.toText(leader);
      }
      if ((await change).done) return;
    }
  }
}

/** Returns the election with this name, without a request. */
export function election(client: Namespace, name: string): Election {
  // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
  checkNamed(client, name, arguments[2]);
  return new Election(client, name);
}

function oldest<Candidate extends { readonly createRevision: number }>(
  candidates: readonly Candidate[],
): Candidate | undefined {
  let first: Candidate | undefined;
  for (const candidate of candidates) {
    if (first === undefined || candidate.createRevision < first.createRevision) first = candidate;
  }
  return first;
}
