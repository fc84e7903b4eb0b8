import { toLatin1 } from '@kontiki/std';
import { check, checkOptions, type Kind, type KindsOf } from '../../arguments.js';
import { REQUEST_OPTIONS, type RequestOptions } from '../../calls/call-executor.js';
import { summaryOf } from '../../calls/outage.js';
import { mayBeApplied, needsOperator } from '../../error-table.js';
import type { EtcdError } from '../../errors.js';
import type { Namespace } from '../../kv/namespace.js';
import { CODEC, type Codec, text } from '../../typed/codec.js';
import { followState } from '../base/follow-state.js';
import { checkNamed } from '../base/named.js';
import { retryUntilAnswered } from '../base/retry-until-answered.js';
import { type Turn, withTurn } from '../base/turn.js';
import { withWaitLimit } from '../base/wait-limit.js';
import { deleteLatePuts, deleteUncertainPut } from '../sessions/delete-late-puts.js';
import { type AcquireOptions, checkAcquireOptions } from '../sessions/queued-key.js';
import { openSession, type Session } from '../sessions/session.js';
import { type Claim, QueueItem } from './queue-item.js';
import { isItem, priorityPart, QueueOrder } from './queue-order.js';

/** Options of {@link Queue.put}. */
export interface PutElementOptions extends RequestOptions {
  /** 0 to 65,535; smaller ones are taken first. Default 0. */
  readonly priority?: number | undefined;
}

const PRIORITY: Kind = {
  description: 'a whole number from 0 to 65535',
  accepts: (value) => Number.isInteger(value) && (value as number) >= 0 && (value as number) <= 0xffff,
};
const PUT_OPTIONS: KindsOf<PutElementOptions> = { ...REQUEST_OPTIONS, priority: PRIORITY };

/** A consumer that has lost so many items to others looks for the first free one again. */
const MAX_LOST_CLAIMS = 16;

let queues = 0;

/** Stands for the value of an item that the codec rejects. */
class InvalidItem {
  constructor(readonly error: EtcdError) {}
}

/** A queue: items are taken in the order in which they were put, smallest priority first. */
export class Queue<V = string, In = V> {
  readonly name: string;
  readonly #space: Namespace;
  readonly #codec: Codec<V, In>;
  /** All keys below the name: items and claims. As bytes, because a user's own key need not be text. */
  readonly #keys: Namespace<Uint8Array>;
  readonly #items: Namespace<Uint8Array>;
  readonly #order: QueueOrder;
  /** The revisions of the items that the codec has rejected. They are passed over until they change. */
  readonly #invalid: Map<string, number> = new Map();
  /** The items that calls of `take` are trying to claim. */
  readonly #claiming: Set<string> = new Set();
  /** Consumers take turns only with those of the same object, because another codec may accept other items. */
  readonly #id: number = queues++;

  /** @internal */
  constructor(space: Namespace, name: string, codec: Codec<V, In>) {
    this.#space = space;
    this.#keys = space.namespace(`${name}/`, { keys: 'bytes' });
    this.#items = this.#keys.namespace('items/');
    this.#order = QueueOrder.of(this.#keys);
    this.name = name;
    this.#codec = codec;
  }

  /** Adds an item. @throws EtcdError `MAYBE_APPLIED` if the connection was lost and the outcome is unknown */
  async put(value: In, options: PutElementOptions = {}): Promise<void> {
    checkOptions(options, PUT_OPTIONS);
    const { priority = 0, signal, timeout } = options;
    const key = `${this.name}/items/${priorityPart(priority)}/${this.#unique()}`;
    const { format } = this.#space.store({ value: this.#codec });
    const encoded = format.encode(key, value, 'queue(client, name, json()) takes other values');
    await this.#space.put(key, encoded, { signal, timeout });
  }

  /**
   * Takes the next item, and waits for one if necessary. Use a session to take many.
   *
   * @throws EtcdError `DEADLINE_EXCEEDED` if there is none within `wait`
   */
  async take(options: AcquireOptions = {}): Promise<QueueItem<V>> {
    checkAcquireOptions(options);
    const { session: shared, ttl, signal } = options;
    const session = shared ?? (await openSession(this.#space, { ttl, signal }));
    const { calls } = this.#space.connection;
    try {
      const claim = await withWaitLimit(
        calls,
        options,
        this.name,
        (end, onMustWait) => withTurn(this.#space, end, (turn) => this.#next(session, turn, end, onMustWait)),
        session.signal,
      );
      session.signal.throwIfAborted();
      return new QueueItem(this.#space, claim, session, shared === undefined);
    } catch (error) {
      if (shared === undefined) await session.close();
      throw error;
    }
  }

  /** Number of items, including those that are being processed. It reads all their keys. */
  async size(options?: RequestOptions): Promise<number> {
    if (options !== undefined) checkOptions(options, REQUEST_OPTIONS);
    const { signal, timeout } = options ?? {};
    const { kvs } = await this.#items.list({ prefix: '', as: 'none', signal, timeout }).all();
    return kvs.filter(isItem).length;
  }

  async #next(session: Session, turn: Turn, signal: AbortSignal, onMustWait: () => void): Promise<Claim<V>> {
    const limit = (): number => MAX_LOST_CLAIMS + this.#claiming.size;
    for (;;) {
      const { ids: free, revision } = await this.#order.findFree(this.#invalid, limit, signal);
      // The next waiter can claim the next item meanwhile.
      if (free.length > 1) turn.end();
      for (const id of this.#inClaimOrder(free)) {
        this.#claiming.add(id);
        const own = await this.#claim(
          `${this.name}/items/${id}`,
          `${this.name}/taken/${id}`,
          session,
          signal,
          onMustWait,
        ).finally(() => this.#claiming.delete(id));
        if (own === undefined) continue;
        const { value } = own;
        if (!(value instanceof InvalidItem)) return { ...own, value };
        this.#invalid.set(id, value.error.modRevision!);
        await this.#passOver(own, value.error, session);
      }
      // Other consumers have taken all of them. There may be new ones.
      if (free.length > 0) {
        await turn.take(this.name, `claim in ${this.#id}`);
        continue;
      }
      onMustWait();
      // Only the first waiter watches, so that a new item does not make all of them read.
      if (!(await turn.take(this.name, `wait in ${this.#id}`))) await turn.idle(this.#waitForItem(revision, signal));
    }
  }

  /** Passes over the items that concurrent calls are claiming. If no other is left, it competes for the first of them. */
  *#inClaimOrder(free: readonly string[]): Generator<string> {
    let passed: string | undefined;
    for (const id of free) {
      if (this.#claiming.has(id)) passed ??= id;
      else yield id;
    }
    if (passed !== undefined) yield passed;
  }

  /** Resolves when an item may have become free after `revision`. */
  async #waitForItem(revision: number, signal: AbortSignal): Promise<void> {
    const changes = followState(this.#keys, { prefix: '' }, { from: revision + 1, as: 'none', signal });
    for await (const event of changes) {
      if (event.type === 'reset' || (event.type === 'put') === toLatin1(event.key).startsWith('items/')) return;
    }
  }

  /** Takes an item unless another consumer has it. The unique value identifies the claim if the response is lost. */
  async #claim(
    item: string,
    key: string,
    session: Session,
    signal: AbortSignal,
    onMustWait: () => void,
  ): Promise<Claim<V | InvalidItem> | undefined> {
    const id = this.#unique();
    const onInvalid = (_raw: Uint8Array, error: EtcdError): InvalidItem => new InvalidItem(error);
    const read = this.#space.store<V | InvalidItem, In>({ value: this.#codec, onInvalid }).op.get(item);
    const txn = this.#space
      .txn()
      .if((t) => [t.exists(item), t.missing(key)])
      .then((t) => [t.put(key, id, { lease: session.lease }), read])
      .else((t) => [t.get(key), read]);
    const { calls } = this.#space.connection;
    let mayArriveLate = false;
    const taken = await retryUntilAnswered(
      calls,
      session.signal,
      () => txn.commit(),
      (error) => {
        mayArriveLate ||= mayBeApplied(error);
        if (!needsOperator(error)) return;
        // This can take long, so the caller's `wait` and `signal` apply.
        onMustWait();
        if (signal.aborted) throw error;
      },
    ).catch((error: unknown) => {
      // The claim would keep the item from other consumers for as long as the session lasts.
      if (mayArriveLate) void deleteUncertainPut(this.#space, key, session.signal, id);
      throw error;
    });
    const claim = { item, key, id, mayArriveLate, value: taken.results[1].kv?.value as V | InvalidItem };
    if (taken.succeeded) return { ...claim, revision: taken.revision };
    const held = taken.results[0].kv;
    if (held?.value === id) return { ...claim, revision: held.createRevision };
    if (mayArriveLate) void deleteLatePuts(this.#space, key, taken.revision + 1, session.signal, id);
    return undefined;
  }

  /** Reports an item that cannot be decoded, and gives it back: a consumer with another codec may accept it. */
  async #passOver(claim: Claim<unknown>, error: EtcdError, session: Session): Promise<void> {
    const { retries } = this.#space.connection.calls;
    retries.report(error);
    retries.warn(`passes over an item of a queue (${summaryOf(error)}). Correct or delete that key`);
    await new QueueItem(this.#space, claim, session, false)[Symbol.asyncDispose]();
  }

  #unique(): string {
    return this.#space.connection.calls.options.random.bits64().toString(16).padStart(16, '0');
  }
}

/**
 * Returns the queue with this name, without a request.
 *
 * @example
 * const jobs = queue(client, 'jobs', json<Job>());
 * await jobs.put({ resize: 'a.png' }, { priority: 5 });
 * await using job = await jobs.take();
 * await resize(job.value);
 * await job.done();
 */
export function queue(client: Namespace, name: string): Queue<string, string | Uint8Array>;
export function queue<V, In>(client: Namespace, name: string, codec: Codec<V, In>): Queue<V, In>;
export function queue(client: Namespace, name: string, codec: Codec<unknown, never> = text): Queue<unknown, never> {
  // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
  checkNamed(client, name, arguments[3]);
  check('codec', codec, CODEC);
  return new Queue(client, name, codec);
}
