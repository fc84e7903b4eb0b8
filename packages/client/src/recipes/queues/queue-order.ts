import { toLatin1 } from '@kontiki/std';
import { isEtcdError } from '../../errors.js';
import type { Namespace } from '../../kv/namespace.js';
import type { KeyValue } from '../../values/key-value.js';
import { idOfKey, PerClient } from '../base/per-client.js';
import { retryUntilAnswered } from '../base/retry-until-answered.js';

/** An item as it was last read. */
interface Known {
  /** The key below `items/`. */
  readonly id: string;
  readonly priority: number;
  readonly createRevision: number;
  modRevision: number;
  /** It is unlinked when it is next visited, and keeps its `next` for concurrent readers. */
  isGone: boolean;
  next: Known | undefined;
}

/** The result of {@link QueueOrder.findFree}. */
export interface FreeItems {
  /** The first ids that were neither taken nor invalid, in their order. Later ones may be gone. */
  readonly ids: readonly string[];
  /** If there are no ids, no item was free at this revision. */
  readonly revision: number;
}

/** A queue of up to so many items, apart from those that are taken, is read whole. */
const SHORT_QUEUE = 32;
const MIN_PROBES = 8;
/** Half the default of `--max-txn-ops`. */
const MAX_PROBES = 64;
/** Reading a single key costs about as much as so many keys of a range. */
const PROBE_COST = 8;
/** For programs that call `queue` for each job. The order of any further queue lasts as long as its `Queue`. */
const MAX_REMEMBERED_QUEUES = 64;
const ORDERS: PerClient<QueueOrder> = new PerClient();

/**
 * Finds the first free items of a queue, at a cost that does not grow with its length.
 *
 * Items are ordered by priority and create revision, but their keys only by priority, so a server would have to sort
 * them for each request. This class remembers the order instead. For each priority, the known items precede all others,
 * because a later put has a higher revision. So it reads only the more urgent priorities again, and skips the known
 * items that are gone.
 */
export class QueueOrder {
  readonly #items: Namespace<Uint8Array>;
  readonly #claims: Namespace<Uint8Array>;
  readonly #head: { next: Known | undefined } = { next: undefined };
  #claimCount = 0;
  /** The recoveries of the cluster before the items were read. A later one can bring back older items. */
  #recoveries = 0;

  /** @param keys  all keys below the name of the queue */
  static of(keys: Namespace<Uint8Array>): QueueOrder {
    const [orders, id] = [ORDERS.of(keys), idOfKey(keys, '')];
    const order = orders.get(id) ?? new QueueOrder(keys);
    orders.delete(id);
    orders.set(id, order);
    if (orders.size > MAX_REMEMBERED_QUEUES) orders.delete(orders.keys().next().value!);
    return order;
  }

  private constructor(keys: Namespace<Uint8Array>) {
    this.#items = keys.namespace('items/');
    this.#claims = keys.namespace('taken/');
  }

  /**
   * @param invalid  the revisions of items to pass over. Entries are removed when they are found to be outdated
   * @param limit  the maximum number of ids
   * @throws EtcdError
   */
  async findFree(invalid: Map<string, number>, limit: () => number, signal: AbortSignal): Promise<FreeItems> {
    const { calls } = this.#items.connection;
    for (let reach = SHORT_QUEUE + this.#claimCount; ; reach *= 4) {
      const { recoveries } = calls.history;
      if (recoveries !== this.#recoveries) [this.#recoveries, this.#head.next] = [recoveries, undefined];
      // Only the items before this priority are read.
      const bound = this.#known().drop(reach).next().value?.priority;
      const urgent = bound === undefined ? { prefix: '' } : { start: '', end: priorityPart(bound) };
      const read = this.#items
        .txn()
        .then((t) => [t.get(urgent, { as: 'none' }), this.#claims.op.get({ prefix: '' }, { as: 'none' })]);
      const { revision, results } = await retryUntilAnswered(calls, signal, () => read.commit({ signal }));
      if (recoveries !== calls.history.recoveries) continue;
      const items = this.#replace(results[0].kvs, bound);
      const taken = new Set(results[1].kvs.map(({ key }) => toLatin1(key)));
      this.#claimCount = taken.size;
      const isFree = ({ id, modRevision }: Known): boolean => !taken.has(id) && invalid.get(id) !== modRevision;
      if (invalid.size > 0) forgetDeleted(invalid, items, bound);

      let free = items.values().filter(isFree).take(limit()).toArray();
      if (free.length === 0 && bound !== undefined) {
        const untaken = (): IteratorObject<Known> => this.#known(bound).filter(({ id }) => !taken.has(id));
        if (await this.#probe(untaken(), isFree, signal)) free = untaken().filter(isFree).take(limit()).toArray();
        if (free.length === 0) continue;
      }
      return { ids: free.map(({ id }) => id), revision };
    }
  }

  /** The known items in their order, up to those of a priority. */
  *#known(maxPriority: number = Number.POSITIVE_INFINITY): Generator<Known, undefined> {
    for (let before = this.#head; before.next !== undefined && before.next.priority <= maxPriority;) {
      const item = before.next;
      if (item.isGone) before.next = item.next;
      else {
        yield item;
        before = item;
      }
    }
  }

  /** Replaces the known items before the priority `bound`, or all. @returns the new ones, in their order */
  #replace(kvs: readonly KeyValue<undefined, Uint8Array>[], bound: number | undefined): readonly Known[] {
    const items = kvs.filter(isItem).map(({ key, createRevision, modRevision }): Known => {
      const id = toLatin1(key);
      return { id, priority: priorityOf(id), createRevision, modRevision, isGone: false, next: undefined };
    });
    items.sort((a, b) => a.priority - b.priority || a.createRevision - b.createRevision);
    const rest = bound === undefined ? undefined : this.#known().find(({ priority }) => priority >= bound);
    for (const [at, item] of items.entries()) item.next = items[at + 1] ?? rest;
    this.#head.next = items[0] ?? rest;
    return items;
  }

  /**
   * Reads items one by one, until one is free. Forgets all items if reading the whole queue again costs less.
   *
   * @returns whether it has found one
   */
  async #probe(items: IteratorObject<Known>, isFree: (item: Known) => boolean, signal: AbortSignal): Promise<boolean> {
    const { calls } = this.#items.connection;
    for (let size = MIN_PROBES + this.#claimCount, probed = 0; ; size *= 2) {
      const chunk: Known[] = [];
      // `take` would close the iterator.
      for (let next = items.next(); !next.done; next = items.next()) {
        if (chunk.push(next.value) >= Math.min(size, MAX_PROBES)) break;
      }
      if (chunk.length === 0) return false;
      const read = this.#items.txn().then((t) => chunk.map(({ id }) => t.get(id, { as: 'none' })));
      const response = await retryUntilAnswered(calls, signal, () => read.commit({ signal })).catch(
        (error: unknown) => {
          // The server allows fewer operations in a transaction.
          if (!isEtcdError(error, 'INVALID_ARGUMENT')) throw error;
        },
      );
      if (response === undefined) break;
      for (const [at, item] of chunk.entries()) {
        const { kv } = response.results[at]!;
        if (kv?.createRevision === item.createRevision) item.modRevision = kv.modRevision;
        else item.isGone = true;
      }
      if (chunk.some((item) => !item.isGone && isFree(item))) return true;
      probed += chunk.length;
      const rangeLength = probed * PROBE_COST;
      if (probed > MAX_PROBES && this.#known().drop(rangeLength).next().done) break;
    }
    this.#head.next = undefined;
    return false;
  }
}

/** The first part of an item's id, which sorts like the priority. */
export function priorityPart(priority: number): string {
  return `${priority}`.padStart(5, '0');
}

/** Whether a key below `items/` belongs to the queue: `<priority>/<unique id>`. */
export function isItem({ key }: { readonly key: Uint8Array }): boolean {
  return /^\d{5}\/[\da-f]{16}$/.test(toLatin1(key));
}

function priorityOf(id: string): number {
  return Number(id.slice(0, 5));
}

/** @param items  all items before the priority `bound` */
function forgetDeleted(invalid: Map<string, number>, items: readonly Known[], bound = Number.POSITIVE_INFINITY): void {
  const ids = new Set(items.map(({ id }) => id));
  for (const id of invalid.keys()) if (priorityOf(id) < bound && !ids.has(id)) invalid.delete(id);
}
