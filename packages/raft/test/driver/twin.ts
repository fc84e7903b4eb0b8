import { SeededRandom } from '@kontiki/std';
import { expect } from 'vitest';
import { DriverCluster, drain, type Host, TICK_MS } from './driver-cluster.js';

/** The reference model of what callers observe: a single list, of which every member's list must be a first part. */
class History {
  /** The texts whose proposals were acknowledged, with the returned index. */
  readonly acknowledged = new Map<string, number>();
  readonly proposed = new Set<string>();
  reads = 0;
  /** Reads that may remain unanswered. */
  readsAtOnce = 0;
  failures = 0;
  /** The highest index in any response. */
  seen = 0;

  check(lists: readonly (readonly string[])[]): void {
    const longest = lists.reduce((a, b) => (b.length > a.length ? b : a), []);
    for (const list of lists) expect(list).toEqual(longest.slice(0, list.length));
    expect(new Set(longest).size, 'an entry was applied twice').toBe(longest.length);
    for (const text of longest) expect(this.proposed.has(text), `${text} was never proposed`).toBe(true);
  }
}

class Run {
  readonly cluster: DriverCluster;
  readonly history = new History();
  readonly #random: SeededRandom;
  #sequence = 0;

  constructor(seed: number, size: number) {
    this.#random = new SeededRandom(seed);
    this.cluster = new DriverCluster(
      size,
      {
        snapshotEveryEntries: 8,
        catchUpEntries: 3,
        waitTicks: 40,
        retryLostProposals: seed % 2 === 0,
        maxWritesInFlight: 2,
        raft: {
          id: 9n,
          electionTicks: 6,
          maxMessageBytes: 120,
          maxInflightBytes: 400,
          maxInflightMessages: 3,
          maxApplyBytes: 100,
        },
      },
      seed,
    );
  }

  async step(): Promise<void> {
    const { cluster } = this;
    const random = this.#random;
    const host = cluster.hosts[random.int(cluster.hosts.length)]!;
    const dice = random.int(100);
    if (dice < 40)
      for (let i = 0; i < 3; i++) cluster.deliver(random.int(5) === 0 ? random.int(cluster.net.length + 1) : 0);
    else if (dice < 43) cluster.net.splice(random.int(cluster.net.length + 1), 1 + random.int(4));
    else if (dice < 45) {
      // Messages may be duplicated, except for forwarded proposals, which would be applied twice.
      cluster.net.push(...cluster.net.slice(0, random.int(3)).filter(({ type }) => type !== 'propose'));
    } else if (dice < 47) this.crashOrRestart(host);
    else if (!host.up) return;
    else if (dice < 62) host.turn();
    else if (dice < 75) host.write();
    else if (dice < 85) host.clock.advanceSync(TICK_MS);
    else if (dice < 94) this.propose(host);
    else this.read(host);
    await drain();
    this.history.check(cluster.hosts.map(({ list }) => list));
    for (const each of cluster.hosts) expect(each.fatal).toBeUndefined();
  }

  crashOrRestart(host: Host): void {
    if (host.up) host.crash(this.#random.int(host.writes.length + 1));
    else host.restart();
  }

  propose(host: Host): void {
    const text = `${++this.#sequence}`;
    const { history } = this;
    history.proposed.add(text);
    this.cluster.propose(host.id, text).then(
      (index) => {
        history.acknowledged.set(text, index);
        history.seen = Math.max(history.seen, index);
        expect(host.list).toContain(text);
      },
      () => history.failures++,
    );
  }

  read(host: Host): void {
    const { history } = this;
    const before = history.seen;
    this.readAtOnce(host);
    this.cluster.read(host.id).then(
      (index) => {
        history.reads++;
        expect(index).toBeGreaterThanOrEqual(before);
      },
      () => history.failures++,
    );
  }

  /** A member that answers a read has everything from all earlier responses. */
  readAtOnce(host: Host): void {
    if (!host.driver.canReadLocally) return;
    this.history.readsAtOnce++;
    for (const text of this.history.acknowledged.keys()) expect(host.list).toContain(text);
  }

  /** Ends all faults: everything acknowledged must be on all members, and they must accept new proposals. */
  async heal(): Promise<void> {
    const { cluster, history } = this;
    for (const host of cluster.hosts) if (!host.up) host.restart();
    for (let round = 0; round < 200; round++) {
      for (const host of cluster.hosts) {
        host.clock.advanceSync(TICK_MS);
        if (round < 30) this.propose(host);
        host.turn();
        this.readAtOnce(host);
      }
      await cluster.settle();
      for (const host of cluster.hosts) this.readAtOnce(host);
      if (new Set(cluster.hosts.map(({ driver }) => driver.applied.value)).size === 1 && round > 60) break;
    }
    history.check(cluster.hosts.map(({ list }) => list));
    const last = this.cluster.propose(1n, 'last');
    history.proposed.add('last');
    for (let round = 0; round < 5; round++) {
      for (const { clock } of cluster.hosts) clock.advanceSync(TICK_MS);
      await cluster.settle();
    }
    await last;
    for (const { list } of cluster.hosts) {
      expect(list.at(-1)).toBe('last');
      for (const text of history.acknowledged.keys()) expect(list).toContain(text);
    }
  }
}

export async function run(seed: number, size: number, steps: number): Promise<History> {
  const all = new Run(seed, size);
  for (let i = 0; i < steps; i++) await all.step();
  await all.heal();
  for (const { driver } of all.cluster.hosts) void driver.stop();
  return all.history;
}
