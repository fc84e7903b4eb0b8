import type { Random } from '@kontiki/std';
import type { Client } from '@kontiki-tools/harness';
import type { Attempt, LeaseReading } from '../check/evidence.js';
import type { Write } from '../check/store.js';
import type { LoadRecord } from '../load/record.js';

/** Long enough that no lease expires within a run. */
export const LEASE_SECONDS = 36_000;

/** The time limit of a call: there are no elections, so only a kill ends one early. */
const TIMEOUT_MS = 30_000;

/** Some values span several blocks of a disk, so that a power cut can tear them. */
const LONG_VALUE_EVERY = 30;
const MAX_PADDING_BYTES = 12_000;

/** What is known of each lease; see {@link LeaseReading.status}. */
export type LeaseStatuses = Map<bigint, LeaseReading['status']>;

export const sharedKeys: readonly string[] = ['s/0', 's/1', 's/2', 's/3'];

/** A client that writes, one call after the other, until one fails. */
export class Writer {
  readonly #id: number;
  readonly #random: Random;
  readonly #record: LoadRecord;
  readonly #statuses: LeaseStatuses;
  readonly #keys: readonly string[];
  /** The last known revision of each of its own keys, which no other client writes; for guards. */
  readonly #known = new Map<string, number>();
  readonly #leases: bigint[] = [];
  #count = 0;

  constructor(id: number, random: Random, record: LoadRecord, statuses: LeaseStatuses) {
    this.#id = id;
    this.#random = random;
    this.#record = record;
    this.#statuses = statuses;
    this.#keys = Array.from({ length: 5 }, (_, i) => `w${id}/${i}`);
  }

  /** @returns when `running` returns false or the server has stopped */
  async run(client: Client, running: () => boolean): Promise<void> {
    while (running()) {
      const outcome =
        this.#random.int(20) === 0 ? await this.#grant(client) : await this.#write(client, this.#choose());
      if (outcome !== 'acked') return;
    }
  }

  #choose(): Write {
    const percent = this.#random.int(100);
    const own = this.#pick(this.#keys);
    if (percent < 40) return { kind: 'put', key: this.#anyKey(), value: this.#value(), lease: 0n };
    if (percent < 55) return { kind: 'put', key: own, value: this.#value(), lease: this.#anyLease() };
    if (percent < 70) {
      const [first, second] = [own, this.#pick(this.#keys.filter((key) => key !== own))];
      const puts = [first, this.#pick(sharedKeys)].map((key) => ({ key, value: this.#value() }));
      return { kind: 'txn', puts, deletes: [second] };
    }
    if (percent < 82) {
      const guard = { key: own, modRevision: this.#known.get(own) ?? 0 };
      return { kind: 'txn', guard, puts: [{ key: own, value: this.#value() }], deletes: [] };
    }
    if (percent < 93) return { kind: 'delete', prefix: this.#anyKey(), single: true };
    if (percent < 96) return { kind: 'delete', prefix: `w${this.#id}/`, single: false };
    const lease = this.#leases.shift();
    return lease === undefined ? { kind: 'put', key: own, value: this.#value(), lease: 0n } : { kind: 'revoke', lease };
  }

  async #write(client: Client, write: Write): Promise<Attempt['outcome']['kind']> {
    const { outcome } = await this.#record.write(client, write, TIMEOUT_MS);
    if (outcome.kind === 'acked') this.#remember(write, outcome.revision, outcome.changed === true);
    if (write.kind === 'revoke' && outcome.kind !== 'refused') {
      this.#statuses.set(write.lease, outcome.kind === 'acked' ? 'revoked' : 'maybe');
    }
    return outcome.kind;
  }

  async #grant(client: Client): Promise<Attempt['outcome']['kind']> {
    const id = (BigInt(this.#id + 1) << 32n) | BigInt(++this.#count);
    const reply = await client.lease.leaseGrant({ ID: id, TTL: LEASE_SECONDS });
    const outcome = reply.ok ? 'acked' : this.#record.fail('lease grant', reply.code, reply.details);
    if (outcome !== 'refused') this.#statuses.set(id, reply.ok ? 'acked' : 'maybe');
    if (reply.ok) this.#leases.push(id);
    return outcome;
  }

  #remember(write: Write, revision: number, changed: boolean): void {
    if (write.kind === 'put') this.#known.set(write.key, revision);
    if (write.kind === 'txn' && changed) {
      for (const { key } of write.puts) this.#known.set(key, revision);
      for (const key of write.deletes) this.#known.delete(key);
    }
    if (write.kind === 'delete') {
      for (const key of this.#keys) if (key.startsWith(write.prefix)) this.#known.delete(key);
    }
  }

  #value(): string {
    const padding = this.#random.int(LONG_VALUE_EVERY) === 0 ? this.#random.int(MAX_PADDING_BYTES) : 0;
    return `v${this.#id}-${++this.#count}${'.'.repeat(padding)}`;
  }

  #anyKey(): string {
    return this.#random.int(3) === 0 ? this.#pick(sharedKeys) : this.#pick(this.#keys);
  }

  #anyLease(): bigint {
    return this.#leases.length === 0 ? 0n : this.#pick(this.#leases);
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.#random.int(items.length)]!;
  }
}
