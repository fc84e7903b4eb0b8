/** Which applied entries stay in memory, and what a restart makes of a commit index that was not written yet. */
import { Deferred, noopLogger } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import { OverflowFiles } from '../../src/driver/overflow-files.js';
import type { Message, RaftDriverOptions } from '../../src/index.js';
import { DriverCluster, TICK_MS } from './driver-cluster.js';

/** Three members, of which the first leads. */
class Scenario {
  readonly cluster: DriverCluster;
  snapshots = 0;
  /** Messages to the third member that are kept back. */
  holds: (message: Message) => boolean = () => false;
  readonly #held: Message[] = [];

  /** @param ofLeader  options of the first member alone */
  constructor(options: Partial<RaftDriverOptions<number>>, ofLeader?: Partial<RaftDriverOptions<number>>) {
    const cluster = new DriverCluster(3, options);
    if (ofLeader !== undefined) {
      cluster.host(1n).crash();
      cluster.host(1n).restart(ofLeader);
    }
    const deliver = cluster.deliver.bind(cluster);
    cluster.deliver = (at = 0) => {
      const message = cluster.net[at]!;
      if (message.to === 3n && this.holds(message)) return void this.#held.push(...cluster.net.splice(at, 1));
      if (message.type === 'snapshot') this.snapshots++;
      deliver(at);
    };
    this.cluster = cluster;
  }

  async release(holds: (message: Message) => boolean = () => false): Promise<void> {
    this.holds = holds;
    this.cluster.net.push(...this.#held.splice(0));
    await this.tick();
  }

  async write(batches: number, entries = 1): Promise<void> {
    for (let i = 0; i < batches; i++) {
      for (let j = 0; j < entries; j++) void this.cluster.propose(1n, 'x'.repeat(68));
      await this.cluster.settle();
    }
  }

  async tick(): Promise<void> {
    for (let i = 0; i < 3; i++) {
      this.cluster.host(1n).clock.advanceSync(TICK_MS);
      await this.cluster.settle();
    }
  }

  /** The third member misses these entries. */
  async miss(batches: number, entries = 1): Promise<void> {
    await this.cluster.elect(1n);
    this.cluster.host(3n).crash();
    await this.write(batches, entries);
    this.cluster.host(3n).restart();
  }

  /** Number of entries in the memory of a member. */
  kept(id: bigint): number {
    const { first, last } = this.cluster.host(id).driver.status();
    return last + 1 - first;
  }

  get isCaughtUp(): boolean {
    return this.cluster.host(3n).driver.status().applied === this.cluster.host(1n).driver.status().applied;
  }
}

describe('between two snapshots', () => {
  it('a member keeps about `catchUpEntries`, and a leader also what a follower lacks', async () => {
    const scenario = new Scenario({ catchUpEntries: 1000 });
    await scenario.miss(30, 100);
    expect(scenario.kept(2n)).toBeGreaterThanOrEqual(1000);
    expect(scenario.kept(2n)).toBeLessThanOrEqual(1250);
    await scenario.tick();
    expect([scenario.isCaughtUp, scenario.snapshots]).toEqual([true, 0]);
    await scenario.write(3, 100);
    expect(scenario.kept(1n)).toBeLessThanOrEqual(1250);
  });

  it('entries that left memory are replaced by a snapshot for a follower, and read from the disk after a crash', async () => {
    const scenario = new Scenario({ catchUpBytes: 1000 });
    const leader = scenario.cluster.host(1n);
    await scenario.miss(50);
    await scenario.tick();
    expect([scenario.isCaughtUp, scenario.snapshots, leader.saves]).toEqual([true, 1, 0]);
    leader.crash();
    leader.restart();
    await scenario.cluster.elect(1n);
    expect([leader.list.length, scenario.cluster.host(3n).list.length]).toEqual([50, 50]);
  });
});

describe('one snapshot is enough under continuing writes and saves', () => {
  const isSnapshot = ({ type }: Message): boolean => type === 'snapshot';
  const isAppend = ({ type }: Message): boolean => type === 'append';

  it.each([
    ['more entries than `catchUpEntries`', { catchUpEntries: 2 }],
    ['more bytes than `catchUpBytes`', { catchUpBytes: 500, afterSnapshotBytes: 100_000 }],
  ])('if its receiver then lacks %s', async (_what, limits) => {
    // A small window, so that the leader cannot send ahead what the receiver lacks.
    const raft = { id: 1n, maxInflightMessages: 1, maxMessageBytes: 100 };
    const scenario = new Scenario({ raft, snapshotEveryEntries: 5, ...limits });
    await scenario.miss(20);
    scenario.holds = isSnapshot;
    await scenario.tick();
    await scenario.write(20);
    await scenario.release(isAppend);
    await scenario.write(20);
    await scenario.release();
    expect([scenario.isCaughtUp, scenario.snapshots]).toEqual([true, 1]);
    await scenario.write(10);
    expect(scenario.kept(1n)).toBeLessThan(10);
  });

  it('if it takes long to capture', async () => {
    const captured = new Deferred<void>();
    const capture = () => captured.promise.then(() => new TextEncoder().encode('[]'));
    const snapshots = { save: async () => {}, capture };
    const scenario = new Scenario({ snapshotEveryEntries: 5, catchUpEntries: 2, snapshots });
    await scenario.miss(20);
    await scenario.tick();
    await scenario.write(20);
    captured.resolve();
    await scenario.tick();
    expect([scenario.isCaughtUp, scenario.snapshots]).toEqual([true, 1]);
  });

  it('unless more than `afterSnapshotBytes` are written', async () => {
    const scenario = new Scenario({ catchUpBytes: 500, afterSnapshotBytes: 2000 });
    await scenario.miss(20);
    scenario.holds = isSnapshot;
    await scenario.tick();
    await scenario.write(50);
    expect(scenario.kept(1n)).toBeLessThan(10);
    await scenario.release();
    expect([scenario.isCaughtUp, scenario.snapshots]).toEqual([true, 2]);
  });
});

describe('with `afterSnapshotOverflow`', () => {
  const isSnapshot = ({ type }: Message): boolean => type === 'snapshot';
  const isAppend = ({ type }: Message): boolean => type === 'append';

  /** The third member is sent a snapshot, which has not arrived yet. */
  async function start(options: Partial<RaftDriverOptions<number>> = {}) {
    const fileSystem = new MemoryFileSystem();
    const overflow = await OverflowFiles.open({
      ...{ fileSystem, directory: '/o', logger: noopLogger },
      maxBytes: () => 20_000,
    });
    const operations: string[] = [];
    fileSystem.before = ({ kind }) => void operations.push(kind);
    const raft = { id: 1n, maxInflightMessages: 1, maxMessageBytes: 100 };
    const scenario = new Scenario({ raft, catchUpBytes: 500, ...options }, { afterSnapshotOverflow: overflow });
    await scenario.miss(20);
    expect(operations).toEqual([]);
    scenario.holds = isSnapshot;
    await scenario.tick();
    const files = async (): Promise<readonly string[]> => fileSystem.list('/o');
    return { scenario, fileSystem, operations, files };
  }

  it('one snapshot is enough, the entries after it are in files, and then nothing is written', async () => {
    const { scenario, operations, files } = await start();
    await scenario.write(50);
    expect((await files()).length).toBeGreaterThan(10);
    await scenario.release(isAppend);
    await scenario.write(20);
    await scenario.release();
    await scenario.tick();
    expect([scenario.isCaughtUp, scenario.snapshots, await files()]).toEqual([true, 1, []]);
    expect(scenario.cluster.host(3n).list).toEqual(scenario.cluster.host(1n).list);
    await scenario.write(20);
    operations.length = 0;
    scenario.holds = isAppend;
    await scenario.write(20);
    expect(operations).toEqual([]);
  });

  it('also if the receiver accepts entries at first, and then restores for long', async () => {
    const { scenario } = await start({ maxUnappliedBytes: 1000 });
    const restored = new Deferred<void>();
    scenario.cluster.host(3n).slow = () => restored.promise;
    await scenario.release();
    await scenario.write(50);
    expect(scenario.kept(3n)).toBeLessThan(15);
    restored.resolve();
    await scenario.tick();
    expect([scenario.isCaughtUp, scenario.snapshots]).toEqual([true, 1]);
  });

  it.each<[string, (scenario: Scenario) => unknown]>([
    ['the leader steps down', ({ cluster }) => cluster.host(1n).driver.stepDown()],
    ['the transfer fails', ({ cluster }) => cluster.host(1n).driver.reportSnapshot(3n, false)],
    [
      'the receiver is removed',
      ({ cluster }) => {
        const [id, step] = [cluster.id(), { action: 'remove', node: 3n } as const];
        void cluster.host(1n).driver.proposeChange(id, { kind: 'change', id, step, context: new Uint8Array(0) });
      },
    ],
    [
      'the receiver is gone',
      async (scenario) => {
        scenario.cluster.host(3n).crash();
        for (let i = 0; i < 40; i++) await scenario.tick();
      },
    ],
  ])('the files are removed when %s', async (_what, happen) => {
    const { scenario, files } = await start();
    await scenario.write(20);
    await scenario.tick();
    expect(await files()).not.toEqual([]);
    await happen(scenario);
    await scenario.tick();
    expect(await files()).toEqual([]);
  });

  it.each(['the limit', 'a full disk', 'a failed read'])('%s costs another snapshot', async (what) => {
    const { scenario, fileSystem, files } = await start();
    if (what === 'a full disk') fileSystem.capacityBytes = 1000;
    await scenario.write(what === 'the limit' ? 300 : 50);
    if (what === 'a failed read') await (await fileSystem.open('/o/3', 'write')).truncate(0);
    await scenario.release();
    await scenario.tick();
    expect([scenario.isCaughtUp, scenario.snapshots, await files()]).toEqual([true, 2, []]);
    expect(scenario.cluster.host(1n).fatal).toBeUndefined();
  });
});

describe('the commit index', () => {
  it('is not written alone while each tick has entries', async () => {
    const cluster = new DriverCluster(1);
    const host = cluster.host(1n);
    await cluster.elect(1n);
    host.batches = [];
    for (let i = 0; i < 5; i++) {
      void cluster.propose(1n, `${i}`);
      await cluster.settle();
      host.clock.advanceSync(TICK_MS);
      await cluster.settle();
    }
    expect(host.batches.map(({ entries }) => entries.length)).toEqual([1, 1, 1, 1, 1]);
  });

  it('may be behind a state machine that has applied a membership change', async () => {
    const cluster = new DriverCluster(3, { snapshotEveryEntries: 2 });
    await cluster.elect(1n);
    const id = cluster.id();
    const step = { action: 'addLearner', node: 4n } as const;
    const host = cluster.host(1n);
    // The state machine is saved, and the process ends before the log has a mark of that.
    const store = host.disk.store.bind(host.disk);
    host.disk.store = (batch) => (batch.compacted === undefined ? store(batch) : undefined);
    void host.driver.proposeChange(id, { kind: 'change', id, step, context: new Uint8Array(0) });
    await cluster.settle();
    host.crash();
    expect([host.disk.recover().hardState?.commit, host.disk.snapshot?.meta.index]).toEqual([1, 2]);
    host.restart();
    expect(host.driver.status()).toMatchObject({ commit: 2, confState: { learners: [4n] } });
    await cluster.settle();
    expect(host.list).toEqual(['members 1 2 3 true']);
  });
});
