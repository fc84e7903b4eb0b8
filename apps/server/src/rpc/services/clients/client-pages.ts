import { kontiki } from '@kontiki/proto';
import type { Client } from '../../../memory/renewers.js';

const { QUEUED, NOT_SENT } = kontiki.ClientWatch_Delivery;
/** A page ends at about this size. Each client, watch and lease counts as `ROW_BYTES` and its keys. */
const PAGE_BYTES = 64 * 1024;
const ROW_BYTES = 128;

/** Groups the watches and leases of one list by client, a page at a time. */
export class ClientPages {
  readonly #limit: number;
  /** How many were found for each client, on all pages. */
  readonly #found = new Map<Client, { watches: number; leases: number }>();
  #page = new Map<Client, kontiki.Client>();
  #bytes = 0;

  /** @param limit  the most watches, and the most leases, that are listed for one client */
  constructor(limit: number) {
    this.#limit = limit;
  }

  get isFull(): boolean {
    return this.#bytes >= PAGE_BYTES;
  }

  has(client: Client): boolean {
    return this.#found.has(client);
  }

  /** Adds one connection of a client. */
  addTraffic(client: Client, traffic: kontiki.ClientTraffic): void {
    const entry = this.#entryOf(client);
    const { requests = 0, receivedBytes = 0, sentBytes = 0 } = entry.recent ?? {};
    entry.recent = {
      requests: requests + traffic.requests,
      receivedBytes: receivedBytes + traffic.receivedBytes,
      sentBytes: sentBytes + traffic.sentBytes,
      windowMs: traffic.windowMs,
    };
  }

  /** @param describe  only called if the watch is listed */
  addWatch(client: Client, delivery: kontiki.ClientWatch_Delivery, describe: () => kontiki.ClientWatch): void {
    const entry = this.#entryOf(client);
    entry.watchCount++;
    if (delivery === QUEUED || delivery === NOT_SENT) entry.pendingCount++;
    if (this.#found.get(client)!.watches++ >= this.#limit) return;
    const watch = describe();
    entry.watches.push(watch);
    this.#bytes += ROW_BYTES + watch.key.length + watch.rangeEnd.length;
  }

  addRenewal(client: Client, renewal: kontiki.ClientRenewal): void {
    const entry = this.#entryOf(client);
    entry.leaseCount++;
    if (this.#found.get(client)!.leases++ >= this.#limit) return;
    entry.renewals.push(renewal);
    this.#bytes += ROW_BYTES;
  }

  /** Returns the current page, and begins the next one. */
  take(): kontiki.Client[] {
    const page = [...this.#page.values()];
    this.#page = new Map();
    this.#bytes = 0;
    return page;
  }

  #entryOf(client: Client): kontiki.Client {
    const known = this.#page.get(client);
    if (known !== undefined) return known;
    const { id: ID, address, user, userAgent, sinceMs, isProxy: proxy, connections } = client;
    const entry = kontiki.Client.create({ ID, address, user, userAgent, sinceMs, proxy, closed: connections === 0 });
    this.#page.set(client, entry);
    this.#bytes += ROW_BYTES;
    this.#found.getOrInsert(client, { watches: 0, leases: 0 });
    return entry;
  }
}
