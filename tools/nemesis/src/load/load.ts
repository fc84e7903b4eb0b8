import { setTimeout as sleep } from 'node:timers/promises';
import type { WatchTrace } from '@kontiki/sim';
import type { Random } from '@kontiki/std';
import { type Client, type Cluster, type ClusterMember, statusOf } from '@kontiki-tools/harness';
import type { LoadOptions } from '../scenario.js';
import { LoadClient } from './client.js';
import { LeaseHolder } from './lease-holder.js';
import { LoadRecord } from './record.js';
import { Watcher } from './watcher.js';

/** Clients, lease holders, watchers and observers at all members, in intervals with a quiet point between them. */
export class Load {
  readonly #cluster: Cluster;
  readonly #random: Random;
  readonly #clients: readonly LoadClient[];
  readonly #holders: readonly LeaseHolder[];
  readonly #watchers: Watcher[] = [];
  /** The traces of members that were removed in this interval. */
  readonly #left: Watcher[] = [];
  #record: LoadRecord;
  #running = false;
  #work: Promise<unknown> = Promise.resolve();
  #compacted = 0;
  compactions = 0;

  constructor(cluster: Cluster, random: Random, base: LoadRecord['base'], options: LoadOptions = {}) {
    this.#cluster = cluster;
    this.#random = random;
    this.#record = new LoadRecord(base);
    const pauseMs = options.pauseMs ?? 20;
    this.#clients = Array.from(
      { length: options.clients ?? 8 },
      (_, id) => new LoadClient(id, cluster, random, this.#record, pauseMs),
    );
    this.#holders = options.leases === false ? [] : ['x', 'y'].map((name) => new LeaseHolder(name, cluster, random));
    for (const member of cluster.members) this.watch(member);
  }

  /** What was observed in this interval. */
  get record(): LoadRecord {
    return this.#record;
  }

  get watchers(): readonly Watcher[] {
    return this.#watchers;
  }

  get leases(): number {
    return this.#holders.reduce((sum, { granted }) => sum + granted, 0);
  }

  get events(): number {
    return this.#watchers.reduce((sum, { events }) => sum + events, 0);
  }

  /** Adds two watchers at a member: for all keys and for the contended ones. */
  watch(member: ClusterMember): void {
    const from = this.#record.base.revision + 1;
    this.#watchers.push(new Watcher(member, '', from), new Watcher(member, 'r/', from));
  }

  /** Stops the watchers of a member that is removed: they must have received everything up to now. */
  async unwatch(member: ClusterMember): Promise<void> {
    const leaving = this.#watchers.filter((watcher) => watcher.member === member);
    for (const watcher of leaving) this.#watchers.splice(this.#watchers.indexOf(watcher), 1);
    await Promise.all(leaving.map((watcher) => watcher.close()));
    this.#left.push(...leaving);
  }

  /** What all watchers received in this interval, which ends at `revision`. */
  takeTraces(revision: number): readonly WatchTrace[] {
    const left = this.#left.splice(0).map((watcher) => watcher.takeTrace(Math.min(revision, watcher.next - 1)));
    return [...left, ...this.#watchers.map((watcher) => watcher.takeTrace(revision))];
  }

  /** Starts all clients, until {@link pause}. */
  start(): void {
    if (this.#running) throw new Error('the load is running');
    this.#running = true;
    const record = this.#record;
    const running = (): boolean => this.#running && this.#record === record;
    this.#work = Promise.all([
      ...this.#clients.map((client) => client.run(record, running)),
      ...this.#holders.map((holder) => holder.run(record, running)),
      this.#observe(record, running),
      this.#compactPeriodically(record, running),
    ]);
  }

  /** Resolves after the last response or timeout. */
  async pause(): Promise<void> {
    this.#running = false;
    await this.#work;
  }

  /** Begins the next interval with the checked state of the last one. */
  beginInterval(next: LoadRecord): void {
    if (this.#running) throw new Error('the load is running');
    this.#record = next;
  }

  async close(): Promise<void> {
    await this.pause();
    for (const client of this.#clients) client.close();
    await Promise.all(this.#watchers.map((watcher) => watcher.close()));
  }

  /**
   * Writes at every responding member repeatedly, without waiting for responses, until one is acknowledged.
   * @returns milliseconds from now to that response; undefined if there is none within `timeoutMs`
   */
  async timeToWrite(name: string, timeoutMs: number): Promise<number | undefined> {
    const record = this.#record;
    const startedAt = record.now();
    const clients = this.#cluster.awake.map((member) => member.connect());
    let took: number | undefined;
    const calls: Promise<void>[] = [];
    const probe = async (client: Client, value: string): Promise<void> => {
      const { outcome, returnedAt } = await record.write(
        client,
        { kind: 'put', key: 'probe', value, lease: 0n },
        1_500,
      );
      if (outcome.kind === 'acked') took ??= returnedAt - startedAt;
    };
    for (let i = 0; took === undefined && record.now() - startedAt < timeoutMs; i++) {
      for (const [n, client] of clients.entries()) calls.push(probe(client, `${name}-${i}-${n}`));
      await sleep(25);
    }
    await Promise.all(calls);
    for (const client of clients) client.close();
    return took;
  }

  /**
   * Records the leader of each term, as members report it. etcd reports the term of the last applied entry next to the
   * current leader, which do not match during an election: it is only asked at quiet points.
   */
  async #observe(record: LoadRecord, running: () => boolean): Promise<void> {
    if (this.#cluster.kind === 'etcd') return;
    while (running()) {
      await Promise.all(
        this.#cluster.awake.map(async (member) => {
          if (member.process.kind === 'etcd') return;
          const status = await statusOf(member, 500);
          if (status === undefined || status.leader === 0n) return;
          record.addLeader({ member: member.name, term: status.term, leader: status.leader });
        }),
      );
      await sleep(150);
    }
  }

  /** Compacts, now and then, what has been checked and received by every watcher. */
  async #compactPeriodically(record: LoadRecord, running: () => boolean): Promise<void> {
    let next = record.now() + 1_000 + this.#random.int(4_000);
    while (running()) {
      await sleep(50);
      if (record.now() < next) continue;
      next = record.now() + 2_000 + this.#random.int(8_000);
      const bound = Math.min(record.base.revision, ...this.#watchers.map((watcher) => watcher.next - 1));
      const member = this.#cluster.awake[this.#random.int(Math.max(1, this.#cluster.awake.length))];
      if (member === undefined || bound <= this.#compacted) continue;
      const revision = this.#compacted + 1 + this.#random.int(bound - this.#compacted);
      const reply = await member.client.kv.compact({ revision }, { timeoutMs: 3_000 });
      if (reply.ok || /has been compacted/.test(reply.details)) {
        this.#compacted = revision;
        this.compactions += 1;
      } else record.fail('compact', reply.code, reply.details);
    }
  }
}
