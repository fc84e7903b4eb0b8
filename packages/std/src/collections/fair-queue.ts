import { Heap } from './heap.js';

/** Every eighth item is the one that has waited longest, so that none waits forever behind those of new clients. */
const OLDEST_EVERY = 8;

/** In the list of its client and in the list of all. */
interface Entry<C, T> {
  readonly item: T;
  readonly queue: ClientQueue<C, T>;
  nextOfClient: Entry<C, T> | undefined;
  older: Entry<C, T> | undefined;
  newer: Entry<C, T> | undefined;
}

interface ClientQueue<C, T> {
  readonly client: C;
  /** Start of its next item in the virtual time of the queue, which is measured in cost. */
  dueAt: number;
  first: Entry<C, T> | undefined;
  last: Entry<C, T> | undefined;
}

/**
 * A queue that serves clients by the cost of their work: the next item is from the client that has been served least. A
 * client that was idle counts as one that has been served a little less than the least served one, whatever it used
 * before. This is start-time fair queueing.
 *
 * The cost of an item is reported after it was taken. Items of one client keep their order. All methods are
 * O(log clients). The caller limits the number of items.
 *
 * Invariants: the heap has the clients of the map, those with items by `dueAt`, and the others by the time at which
 * they are forgotten. All are removed with the last item.
 */
export class FairQueue<C, T> {
  readonly #burst: number;
  readonly #clients = new Map<C, ClientQueue<C, T>>();
  readonly #order = new Heap<ClientQueue<C, T>>();
  /** The latest time at which a client was due that has been served. */
  #now = 0;
  #oldest: Entry<C, T> | undefined;
  #newest: Entry<C, T> | undefined;
  #size = 0;
  #taken = 0;

  /** @param burst  cost that a client may cause in a row after it was idle, before it has to share */
  constructor(burst: number) {
    this.#burst = burst;
  }

  get size(): number {
    return this.#size;
  }

  /** @param client  compared like the key of a Map */
  add(client: C, item: T): void {
    const queue = this.#queueOf(client);
    const entry = { item, queue, nextOfClient: undefined, older: this.#newest, newer: undefined };
    if (queue.last === undefined) {
      queue.first = entry;
      queue.dueAt = Math.max(queue.dueAt, this.#now - this.#burst);
      this.#place(queue);
    } else queue.last.nextOfClient = entry;
    queue.last = entry;
    if (this.#newest === undefined) this.#oldest = entry;
    else this.#newest.newer = entry;
    this.#newest = entry;
    this.#size++;
  }

  /** Removes and returns the next item; `undefined` if there is none. */
  take(): T | undefined {
    if (this.#oldest === undefined) return undefined;
    const entry = ++this.#taken % OLDEST_EVERY === 0 ? this.#oldest : this.#due();
    this.#remove(entry);
    return entry.item;
  }

  /** Reports work of a client. Ignored while nothing waits. */
  charge(client: C, cost: number): void {
    if (this.#size === 0) return;
    const queue = this.#queueOf(client);
    queue.dueAt += cost;
    this.#place(queue);
  }

  /**
   * Whether a client has used so much less than others that it is next as soon as it has an item: it is behind them by at
   * least half of the burst, or was idle for long.
   */
  isFarBehind(client: C): boolean {
    const queue = this.#clients.get(client);
    return queue === undefined || (queue.first === undefined && queue.dueAt <= this.#now - this.#burst / 2);
  }

  #queueOf(client: C): ClientQueue<C, T> {
    const known = this.#clients.get(client);
    if (known !== undefined) return known;
    const queue = { client, dueAt: this.#now - this.#burst, first: undefined, last: undefined };
    this.#clients.set(client, queue);
    return queue;
  }

  #place(queue: ClientQueue<C, T>): void {
    this.#order.set(queue, queue.first === undefined ? queue.dueAt + this.#burst : queue.dueAt);
  }

  /** The first item of the client that is due first. */
  #due(): Entry<C, T> {
    for (;;) {
      const { key: queue, priority } = this.#order.peek()!;
      this.#now = Math.max(this.#now, priority);
      if (queue.first !== undefined) return queue.first;
      this.#order.pop();
      this.#clients.delete(queue.client);
    }
  }

  /** @param entry  the first of its client */
  #remove({ queue, nextOfClient, older, newer }: Entry<C, T>): void {
    queue.first = nextOfClient;
    if (nextOfClient === undefined) queue.last = undefined;
    if (older === undefined) this.#oldest = newer;
    else older.newer = newer;
    if (newer === undefined) this.#newest = older;
    else newer.older = older;
    if (--this.#size === 0) {
      this.#clients.clear();
      this.#order.clear();
    } else if (queue.first === undefined) this.#place(queue);
  }
}
