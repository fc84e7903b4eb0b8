import { describe, expect, it } from 'vitest';
import type { Message, ProposalBatch, RaftError } from '../../src/index.js';
import { command, DriverCluster, drain, stateOf, TICK_MS } from './driver-cluster.js';

describe('one voter', () => {
  it('wins as soon as its vote is durable, and accepts proposals', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    const outcome = cluster.propose(1n, 'a');
    await cluster.settle();
    expect(await outcome).toBe(2);
    expect(cluster.host(1n)).toMatchObject({ list: ['a'], states: ['candidate 1 0', 'leader 1 1'] });
    expect(cluster.host(1n).driver.status()).toMatchObject({
      role: 'leader',
      commit: 2,
      applied: 2,
      first: 1,
      last: 2,
    });
  });

  it('proposals of one iteration are one batch, one write and one apply', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    const host = cluster.host(1n);
    const [batches, applies] = [host.batches.length, host.applyCalls];
    const outcomes = Array.from({ length: 1000 }, (_, i) => cluster.propose(1n, `${i}`));
    await cluster.settle();
    expect(await Promise.all(outcomes)).toEqual(Array.from({ length: 1000 }, (_, i) => i + 2));
    expect(host.batches.slice(batches)).toMatchObject([{ mustSync: true, entries: { length: 1000 } }]);
    expect(host.applyCalls - applies).toBe(1);
  });

  it('nothing is applied, and no proposal resolves, before the entry is durable', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    const host = cluster.host(1n);
    const outcome = cluster.propose(1n, 'a');
    while (host.turns.length > 0) host.turn();
    expect(await stateOf(outcome)).toBe('pending');
    expect(host.list).toEqual([]);
    expect(host.driver.applied.value).toBe(1);
    host.write();
    await cluster.settle();
    expect(await outcome).toBe(2);
    expect(host.driver.applied.value).toBe(2);
  });

  it('joins proposals that arrive while the maximum number of writes is in flight', async () => {
    const cluster = new DriverCluster(1, { maxWritesInFlight: 1 });
    await cluster.elect(1n);
    const host = cluster.host(1n);
    const count = host.batches.length;
    const run = (): void => {
      while (host.turns.length > 0) host.turn();
    };
    const outcomes = ['a', 'b', 'c', 'd'].map((text) => {
      const outcome = cluster.propose(1n, text);
      run();
      return outcome;
    });
    expect(host.batches).toHaveLength(count + 1);
    await cluster.settle();
    await Promise.all(outcomes);
    expect(host.batches.slice(count).map(({ entries }) => entries.length)).toEqual([1, 3]);
  });

  it('a read resolves in the same iteration', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    cluster.propose(1n, 'a');
    await cluster.settle();
    const reads = [cluster.read(1n), cluster.read(1n)];
    cluster.host(1n).turn();
    expect(await Promise.all(reads)).toEqual([2, 2]);
  });

  it('continues after a crash', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    for (const text of ['a', 'b']) cluster.propose(1n, text);
    await cluster.settle();
    const lost = cluster.propose(1n, 'lost');
    while (cluster.host(1n).turns.length > 0) cluster.host(1n).turn();
    cluster.host(1n).crash();
    expect(await stateOf(lost)).toBe('STOPPED');
    cluster.host(1n).restart();
    await cluster.elect(1n);
    expect(cluster.host(1n).list).toEqual(['a', 'b']);
    expect(cluster.host(1n).driver.status()).toMatchObject({ term: 2, role: 'leader' });
  });
});

describe('three voters', () => {
  it('apply the same list, whichever member receives the proposals', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    const outcomes = [cluster.propose(1n, 'a'), cluster.propose(2n, 'b'), cluster.propose(3n, 'c')];
    await cluster.settle();
    cluster.host(1n).clock.advanceSync(TICK_MS);
    await cluster.settle();
    expect([...(await Promise.all(outcomes))].sort()).toEqual([2, 3, 4]);
    for (const { list } of cluster.hosts) expect(list).toEqual(cluster.host(1n).list);
    expect([...cluster.host(1n).list].sort()).toEqual(['a', 'b', 'c']);
  });

  it('a caller gets its outcome before the other members learn that the entry is committed', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    await cluster.settle();
    const leader = cluster.host(1n);
    const outcome = cluster.propose(1n, 'a');
    const sent: string[] = [];
    while ((await stateOf(outcome)) === 'pending') {
      cluster.deliver();
      for (const host of cluster.hosts) {
        host.turn();
        host.write();
      }
      await drain();
    }
    sent.push(...cluster.net.map(({ type }) => type));
    expect([leader.list, sent]).toEqual([['a'], ['appendReply']]);
    while (leader.turns.length > 0) leader.turn();
    expect(cluster.net.filter((message) => message.type === 'append')).toMatchObject([
      { to: 2n, entries: [], commit: 2 },
      { to: 3n, entries: [], commit: 2 },
    ]);
  });

  it('the other members learn of a commit at once if no caller of the leader waits', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    await cluster.settle();
    const leader = cluster.host(1n);
    const outcome = cluster.propose(2n, 'a');
    while (leader.list.length === 0) {
      cluster.deliver();
      for (const host of cluster.hosts) {
        host.turn();
        host.write();
      }
      await drain();
    }
    expect(cluster.net.filter((message) => message.type === 'append')).toMatchObject([
      { to: 2n, entries: [], commit: 2 },
      { to: 3n, entries: [], commit: 2 },
    ]);
    await cluster.settle();
    await outcome;
  });

  it('concurrent reads share one round', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    cluster.propose(1n, 'a');
    await cluster.settle();
    for (const id of [1n, 2n]) {
      const reads = Array.from({ length: 50 }, () => cluster.read(id));
      cluster.host(id).turn();
      cluster.deliver();
      cluster.host(1n).turn();
      expect(cluster.net.filter(({ type }) => type === 'heartbeat').length).toBeLessThanOrEqual(2);
      await cluster.settle();
      expect(new Set(await Promise.all(reads))).toEqual(new Set([2]));
    }
  });

  it('proposals and reads wait for a leader', async () => {
    const cluster = new DriverCluster(3);
    const outcome = cluster.propose(2n, 'early');
    const read = cluster.read(3n);
    await cluster.settle();
    expect(await stateOf(outcome)).toBe('pending');
    await cluster.elect(1n);
    for (let i = 0; i < 3; i++) {
      cluster.host(1n).clock.advanceSync(TICK_MS);
      await cluster.settle();
    }
    expect(await outcome).toBe(2);
    expect(await read).toBeGreaterThanOrEqual(1);
  });

  it('without a leader they fail with NO_LEADER', async () => {
    const cluster = new DriverCluster(3, { waitTicks: 5, raft: { id: 9n, electionTicks: 50 } });
    const outcome = cluster.propose(2n, 'a');
    const read = cluster.read(2n);
    for (let i = 0; i < 6; i++) cluster.host(2n).clock.advanceSync(TICK_MS);
    expect(await stateOf(outcome)).toBe('NO_LEADER');
    expect(await stateOf(read)).toBe('NO_LEADER');
  });

  it('a proposal that was accepted but not applied in time may still be applied', async () => {
    const cluster = new DriverCluster(3, { waitTicks: 5, raft: { id: 9n, checkQuorum: false } });
    await cluster.elect(1n);
    const outcome = cluster.propose(1n, 'a');
    cluster.host(1n).turn();
    cluster.net = [];
    for (let i = 0; i < 6; i++) cluster.host(1n).clock.advanceSync(TICK_MS);
    expect(await stateOf(outcome)).toBe('PROPOSAL_TIMED_OUT');
    await cluster.settle();
    expect(cluster.host(1n).list).toEqual(['a']);
  });

  it('when the leader changes, the proposals and reads it has received fail at once', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    const outcome = cluster.propose(1n, 'a');
    const read = cluster.read(1n);
    cluster.host(1n).turn();
    cluster.net = [];
    for (const id of [2n, 3n]) cluster.host(id).driver.reportProcessExit(1n);
    cluster.host(2n).turn();
    await cluster.elect(2n);
    expect(cluster.host(1n).states.at(-1)).toBe('follower 2 2');
    expect(await stateOf(outcome)).toBe('LEADER_CHANGED');
    expect(await stateOf(read)).toBe('LEADER_CHANGED');
  });

  it('reads of one tick share a promise, except for those with an abort signal', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    const { driver, clock } = cluster.host(1n);
    const { signal } = new AbortController();
    const first = driver.readIndex();
    expect(driver.readIndex()).toBe(first);
    const alone = driver.readIndex(signal);
    expect(alone).not.toBe(first);
    const third = driver.readIndex();
    expect(third).not.toBe(alone);
    clock.advanceSync(TICK_MS);
    const later = driver.readIndex();
    expect(later).not.toBe(third);
    await cluster.settle();
    expect(await Promise.all([first, alone, third, later])).toEqual([1, 1, 1, 1]);
    expect(driver.readIndex()).not.toBe(later);
  });

  it('the late reply to a request that was repeated confirms its read, and no later one', async () => {
    const cluster = new DriverCluster(3, { readRetryTicks: 2 });
    await cluster.elect(1n);
    const { driver, clock } = cluster.host(2n);
    const read = driver.readIndex();
    cluster.host(2n).turn();
    const slow = cluster.net.splice(0);
    for (let i = 0; i < 4; i++) clock.advanceSync(TICK_MS);
    const later = driver.readIndex();
    cluster.host(2n).turn();
    cluster.net.splice(0, cluster.net.length, ...slow);
    await cluster.settle();
    expect([await stateOf(read), await stateOf(later)]).toEqual([1, 'pending']);
  });

  it('a lost request is repeated with another context', async () => {
    const cluster = new DriverCluster(3, { readRetryTicks: 2 });
    await cluster.elect(1n);
    const read = cluster.read(2n);
    cluster.host(2n).turn();
    expect(cluster.net.map(({ type }) => type)).toEqual(['readIndex']);
    const [lost] = cluster.net.splice(0);
    for (let i = 0; i < 4; i++) cluster.host(2n).clock.advanceSync(TICK_MS);
    cluster.host(2n).turn();
    const [asked] = cluster.net;
    expect(asked).toMatchObject({ type: 'readIndex', to: 1n });
    expect(asked).not.toEqual(lost);
    await cluster.settle();
    expect(await read).toBe(1);
  });

  it('transfers leadership, and proposals made meanwhile go to the new leader', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    cluster.host(1n).driver.transferLeadership(2n);
    const outcome = cluster.propose(1n, 'a');
    await cluster.settle();
    for (let i = 0; i < 2; i++) {
      cluster.host(2n).clock.advanceSync(TICK_MS);
      await cluster.settle();
    }
    expect(cluster.host(2n).driver.status().role).toBe('leader');
    expect(await outcome).toBe(3);
  });

  it('a leader that steps down lets the others campaign first', async () => {
    const cluster = new DriverCluster(3);
    const roles = () => [1n, 2n, 3n].map((id) => cluster.host(id).driver.status().role);
    await cluster.elect(1n);
    cluster.host(1n).driver.stepDown();
    await cluster.settle();
    expect(roles()).toEqual(['follower', 'follower', 'follower']);
    const tick = async (...ids: bigint[]): Promise<void> => {
      for (const id of ids) cluster.host(id).clock.advanceSync(TICK_MS);
      await cluster.settle();
    };
    // The longest election timeout of any other member.
    for (let i = 0; i < 20; i++) await tick(1n);
    expect(roles()[0]).toBe('follower');
    for (let i = 0; i < 200 && !roles().includes('leader'); i++) await tick(2n, 3n);
    expect(roles().indexOf('leader')).toBeGreaterThan(0);
  });

  it('a proposal for one term never reaches another leader or term', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    const taken = cluster.host(1n).driver.proposeInTerm(71n, command(71n, 'a'), 1);
    await cluster.settle();
    expect(await taken).toBe(2);
    const earlier = cluster.host(1n).driver.proposeInTerm(72n, command(72n, 'b'), 0);
    earlier.catch(() => {});
    const elsewhere = cluster.host(2n).driver.proposeInTerm(73n, command(73n, 'c'), 1);
    elsewhere.catch(() => {});
    await cluster.settle();
    expect(await stateOf(earlier)).toBe('LEADER_CHANGED');
    expect(await stateOf(elsewhere)).toBe('LEADER_CHANGED');
    // While it waits for the end of a transfer, it must not be sent to the next leader.
    cluster.host(1n).driver.transferLeadership(2n);
    cluster.host(1n).turn();
    const waiting = cluster.host(1n).driver.proposeInTerm(74n, command(74n, 'd'), 1);
    waiting.catch(() => {});
    await cluster.settle();
    for (let i = 0; i < 2; i++) {
      cluster.host(2n).clock.advanceSync(TICK_MS);
      await cluster.settle();
    }
    expect(cluster.host(2n).driver.status().role).toBe('leader');
    expect(await stateOf(waiting)).toBe('LEADER_CHANGED');
    expect(cluster.host(3n).list).toEqual(['a']);
  });
});

describe('snapshots', () => {
  it('are saved every snapshotEveryEntries; the log on disk is marked as compacted, and some entries stay in memory', async () => {
    const cluster = new DriverCluster(1, { snapshotEveryEntries: 10, catchUpEntries: 4 });
    await cluster.elect(1n);
    for (let i = 0; i < 25; i++) {
      cluster.propose(1n, `${i}`);
      await cluster.settle();
    }
    const host = cluster.host(1n);
    expect(host.batches.flatMap(({ compacted }) => compacted ?? []).map(({ index }) => index)).toEqual([10, 20]);
    expect(host.driver.status()).toMatchObject({ first: 17, last: 26 });
    expect(host.disk.recover()).toMatchObject({ snapshot: { index: 20, term: 1 }, entries: { length: 6 } });
    host.crash();
    host.restart();
    await cluster.elect(1n);
    expect(host.list).toEqual(Array.from({ length: 25 }, (_, i) => `${i}`));
  });

  it('are saved sooner when entries are large', async () => {
    const cluster = new DriverCluster(1, { snapshotEveryBytes: 1000 });
    await cluster.elect(1n);
    for (let i = 0; i < 25; i++) {
      cluster.propose(1n, 'x'.repeat(300));
      await cluster.settle();
    }
    const saved = cluster.host(1n).batches.flatMap(({ compacted }) => compacted ?? []);
    expect(saved.map(({ index }) => index)).toEqual([4, 8, 12, 16, 20, 24]);
  });

  it('entries kept for slow followers are limited in bytes too', async () => {
    const cluster = new DriverCluster(1, {
      snapshotEveryEntries: 10,
      catchUpEntries: 1000,
      catchUpBytes: 3 * (24 + 8 + 1),
    });
    await cluster.elect(1n);
    for (let i = 0; i < 9; i++) cluster.propose(1n, `${i}`);
    await cluster.settle();
    expect(cluster.host(1n).driver.status()).toMatchObject({ first: 8, last: 10 });
  });

  it('large entries do not pile up in memory until the next snapshot', async () => {
    const cluster = new DriverCluster(3, { catchUpEntries: 1000, catchUpBytes: 1000 });
    await cluster.elect(1n);
    for (let i = 0; i < 100; i++) {
      cluster.propose(1n, 'x'.repeat(68));
      await cluster.settle();
    }
    const { first, last } = cluster.host(1n).driver.status();
    expect(last - first).toBeLessThanOrEqual(20);
    expect(first).toBeLessThanOrEqual(92);
  });

  it('a single member keeps few entries in memory, and still replicates to one that joins', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    for (let i = 0; i < 5; i++) {
      for (let j = 0; j < 1000; j++) cluster.propose(1n, `${i} ${j}`);
      await cluster.settle();
    }
    const { driver } = cluster.host(1n);
    expect(driver.status().first).toBeGreaterThan(3000);
    const id = cluster.id();
    const step = { action: 'addLearner', node: 2n } as const;
    const joined = driver.proposeChange(id, { kind: 'change', id, step, context: new Uint8Array(0) });
    cluster.join(2n);
    await cluster.settle();
    await joined;
    for (let i = 0; i < 3; i++) {
      cluster.host(1n).clock.advanceSync(TICK_MS);
      await cluster.settle();
    }
    expect(cluster.host(2n).list).toEqual(cluster.host(1n).list);
  });

  it('replace the log of a member that is too far behind, and survive its crash', async () => {
    const cluster = new DriverCluster(3, { snapshotEveryEntries: 5, catchUpEntries: 0 });
    await cluster.elect(1n);
    cluster.host(3n).crash();
    for (let i = 0; i < 20; i++) {
      cluster.propose(1n, `${i}`);
      await cluster.settle();
    }
    cluster.host(3n).restart();
    for (let i = 0; i < 3; i++) {
      cluster.host(1n).clock.advanceSync(TICK_MS);
      await cluster.settle();
    }
    expect(cluster.host(3n).list).toEqual(cluster.host(1n).list);
    expect(cluster.host(3n).driver.status().first).toBeGreaterThan(15);
    cluster.host(3n).crash();
    cluster.host(3n).restart();
    await cluster.settle();
    expect(cluster.host(3n).list).toEqual(cluster.host(1n).list);
  });

  it('one is enough for a member, although the log is compacted while it is sent', async () => {
    const cluster = new DriverCluster(3, { snapshotEveryEntries: 5, catchUpEntries: 0 });
    await cluster.elect(1n);
    cluster.host(3n).crash();
    const propose = async (text: string): Promise<void> => {
      void cluster.propose(1n, text);
      await cluster.settle();
    };
    for (let i = 0; i < 20; i++) await propose(`before ${i}`);
    const sent: Message[] = [];
    const deliver = cluster.deliver.bind(cluster);
    cluster.deliver = (at = 0) => {
      if (cluster.net[at]?.type === 'snapshot') sent.push(...cluster.net.splice(at, 1));
      else deliver(at);
    };
    const tick = async (): Promise<void> => {
      cluster.host(1n).clock.advanceSync(TICK_MS);
      await cluster.settle();
    };
    cluster.host(3n).restart();
    for (let i = 0; i < 3; i++) await tick();
    expect(sent).toHaveLength(1);
    for (let i = 0; i < 20; i++) await propose(`meanwhile ${i}`);
    cluster.net.push(...sent);
    deliver();
    for (let i = 0; i < 3; i++) await tick();
    expect(sent).toHaveLength(1);
    expect(cluster.host(3n).list).toEqual(cluster.host(1n).list);
    // Afterwards they are dropped.
    for (let i = 0; i < 5; i++) await propose(`after ${i}`);
    const { first, last } = cluster.host(1n).driver.status();
    expect(last - first).toBeLessThan(5);
  });

  it('an older compaction mark is never written after a newer one', async () => {
    const cluster = new DriverCluster(3, { snapshotEveryEntries: 5, catchUpEntries: 0 });
    await cluster.elect(1n);
    const slow = cluster.host(3n);
    let release = (): void => {};
    slow.slow = () => new Promise((resolve) => (release = resolve));
    for (let i = 0; i < 6; i++) cluster.propose(1n, `${i}`);
    await cluster.settle();
    cluster.host(1n).clock.advanceSync(TICK_MS);
    await cluster.settle();
    const firstSave = release;
    // It misses many entries, and receives a snapshot while its own, older one is still being saved.
    const isolated = cluster.hosts.filter(({ id }) => id !== 3n);
    for (let i = 6; i < 30; i++) {
      cluster.propose(1n, `${i}`);
      for (let round = 0; round < 6; round++) {
        await drain();
        cluster.net = cluster.net.filter(({ to, from }) => to !== 3n && from !== 3n);
        while (cluster.net.length > 0) cluster.deliver();
        for (const host of isolated) {
          while (host.turns.length > 0) host.turn();
          while (host.writes.length > 0) host.write();
        }
      }
    }
    slow.slow = undefined;
    for (let i = 0; i < 3; i++) {
      cluster.host(1n).clock.advanceSync(TICK_MS);
      await cluster.settle();
    }
    expect(slow.batches.some(({ snapshot }) => snapshot !== undefined)).toBe(true);
    firstSave();
    await cluster.settle();
    const installed = slow.batches.findIndex(({ snapshot }) => snapshot !== undefined);
    expect(slow.batches.slice(installed).flatMap(({ compacted }) => compacted ?? [])).toEqual([]);
    expect(slow.list).toEqual(cluster.host(1n).list);
  });
});

describe('stop and failures', () => {
  it('stop fails pending calls, cancels the timer and sends nothing more', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    const host = cluster.host(1n);
    const waiting = [cluster.propose(1n, 'a'), cluster.read(1n), host.driver.applied.reached(100)];
    for (const promise of waiting) promise.catch(() => {});
    const stopped = host.driver.stop();
    for (const promise of waiting) expect(await stateOf(promise)).toBe('STOPPED');
    await stopped;
    expect(host.clock.pending).toBe(0);
    expect(await stateOf(cluster.propose(1n, 'b'))).toBe('STOPPED');
    expect(await stateOf(cluster.read(1n))).toBe('STOPPED');
    cluster.net = [];
    while (host.turns.length > 0) host.turn();
    expect(cluster.net).toEqual([]);
    await host.driver.stop();
  });

  it('stop waits for unfinished writes', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    const host = cluster.host(1n);
    cluster.propose(1n, 'a');
    host.turn();
    const stopped = host.driver.stop().then(() => 'stopped');
    expect(await stateOf(stopped)).toBe('pending');
    host.write();
    expect(await stopped).toBe('stopped');
    expect(host.list).toEqual([]);
  });

  it('after a failed write nothing is sent or applied, and pending proposals fail', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    const host = cluster.host(2n);
    const append = {
      type: 'append',
      from: 1n,
      to: 2n,
      term: 1,
      prevIndex: 1,
      prevTerm: 1,
      entries: [{ index: 2, term: 1, kind: 'normal', data: command(9n, 'x') }],
      commit: 2,
    } as const;
    host.driver.receive(append);
    host.turn();
    cluster.net = [];
    const waiting = cluster.propose(2n, 'a');
    host.writes.shift()!.failed(new Error('EIO'));
    await drain();
    expect(host.fatal).toMatchObject({ code: 'STORAGE_FAILED', cause: { message: 'EIO' } });
    expect(await stateOf(waiting)).toBe('STOPPED');
    for (const { done } of host.writes) done();
    await cluster.settle();
    expect(cluster.net).toEqual([]);
    expect(host.list).toEqual([]);
    host.driver.receive(append);
    expect(host.turns).toEqual([]);
  });

  it('an entry that cannot be applied stops the member', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    cluster.host(1n).poison = 'bad';
    const good = cluster.propose(1n, 'good');
    const bad = cluster.propose(1n, 'bad');
    await cluster.settle();
    expect(cluster.host(1n).fatal).toMatchObject({ code: 'APPLY_FAILED', cause: { message: 'cannot apply bad' } });
    expect(await stateOf(good)).toBe('STOPPED');
    expect(await stateOf(bad)).toBe('STOPPED');
  });

  it('a disk that lost acknowledged entries stops the member with a remedy', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    cluster.propose(1n, 'a');
    await cluster.settle();
    const host = cluster.host(2n);
    host.driver.receive({ type: 'heartbeat', from: 1n, to: 2n, term: 1, commit: 99, context: new Uint8Array(0) });
    expect(host.fatal).toMatchObject({ code: 'LOG_LOST', message: expect.stringContaining('add it anew') });
  });

  it('an invalid message is dropped', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    const entries = [{ index: 7, term: 1, kind: 'normal', data: new Uint8Array(0) }] as const;
    const broken = {
      type: 'append',
      from: 1n,
      to: 2n,
      term: 1,
      prevIndex: 1,
      prevTerm: 1,
      entries,
      commit: 1,
    } as const;
    cluster.host(2n).driver.receive(broken);
    const outcome = cluster.propose(2n, 'a');
    await cluster.settle();
    expect(await outcome).toBe(2);
  });
});

describe('a batch of proposals', () => {
  class Batch implements ProposalBatch {
    readonly data: Uint8Array[] = [];
    readonly failed: string[] = [];
    taken = 0;
    settled = false;
    take(): readonly Uint8Array[] {
      this.taken++;
      return this.data;
    }
    fail({ code }: RaftError, from: number, to: number): void {
      this.failed.push(`${code} ${from}-${Math.min(to, this.data.length)}`);
      this.settled = true;
    }
  }

  it('grows until the next iteration, and is taken whole', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    const host = cluster.host(1n);
    const batch = new Batch();
    host.driver.proposeBatch(batch);
    for (const text of ['a', 'b']) batch.data.push(command(cluster.id(), text));
    await cluster.settle();
    expect(host.list).toEqual(['a', 'b']);
    expect(batch).toMatchObject({ taken: 1, failed: [] });
  });

  it('fails in the part that a lost leader accepted, and the rest goes to the next leader', async () => {
    const cluster = new DriverCluster(3, { raft: { id: 9n, maxUncommittedBytes: 20 } });
    await cluster.elect(1n);
    const batch = new Batch();
    for (const text of ['a', 'b', 'c']) batch.data.push(command(cluster.id(), text));
    const { driver } = cluster.host(1n);
    driver.proposeBatch(batch);
    cluster.host(1n).turn();
    cluster.net = [];
    cluster.host(2n).driver.receive({ type: 'timeoutNow', from: 1n, to: 2n, term: 1 });
    // Only this part fails: another caller still waits for the rest.
    batch.fail = ({ code }, from, to) => void batch.failed.push(`${code} ${from}-${to}`);
    for (let i = 0; i < 12; i++) {
      await cluster.settle();
      for (const id of [1n, 2n]) cluster.host(id).clock.advanceSync(TICK_MS);
    }
    expect(batch.failed).toEqual(['LEADER_CHANGED 0-2']);
    expect(cluster.host(3n).list).toEqual(['c']);
  });

  it('is rejected as a whole when it exceeds the limit, and when the member has stopped', async () => {
    const cluster = new DriverCluster(1, { maxWaitingProposals: 3 });
    const { driver } = cluster.host(1n);
    const batches = [new Batch(), new Batch(), new Batch()];
    for (const batch of batches.slice(0, 2)) {
      batch.data.push(command(cluster.id(), 'a'), command(cluster.id(), 'b'));
      driver.proposeBatch(batch);
    }
    await cluster.settle();
    await driver.stop();
    driver.proposeBatch(batches[2]!);
    expect(batches.map(({ failed }) => failed)).toEqual([['STOPPED 0-2'], ['TOO_MANY_WAITING 0-2'], ['STOPPED 0-0']]);
  });

  it('fails at the next tick without a leader if its callers have given up, also behind one that waits', async () => {
    const cluster = new DriverCluster(3);
    const { driver, clock } = cluster.host(1n);
    const batches = [false, true].map((answer) => Object.assign(new Batch(), { isAbandoned: () => answer }));
    for (const batch of batches) {
      batch.data.push(command(cluster.id(), String(batch.isAbandoned())));
      driver.proposeBatch(batch);
    }
    clock.advanceSync(TICK_MS);
    await cluster.elect(1n);
    expect(batches.map(({ failed }) => failed)).toEqual([[], ['NO_LEADER 0-1']]);
    expect(cluster.host(1n).list).toEqual(['false']);
  });

  it('is not proposed once it is settled', async () => {
    const cluster = new DriverCluster(1);
    const batch = new Batch();
    batch.data.push(command(cluster.id(), 'a'));
    cluster.host(1n).driver.proposeBatch(batch);
    await cluster.settle();
    batch.settled = true;
    await cluster.elect(1n);
    expect(cluster.host(1n).list).toEqual([]);
  });
});

describe('limits and signals', () => {
  it('an abort signal rejects the promise, but does not withdraw the proposal', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    const controller = new AbortController();
    const outcome = cluster.propose(1n, 'a', controller.signal);
    const read = cluster.read(1n, controller.signal);
    cluster.host(1n).turn();
    controller.abort(new Error('enough'));
    await expect(outcome).rejects.toThrow('enough');
    expect(await read).toBe(1);
    await cluster.settle();
    expect(cluster.host(1n).list).toEqual(['a']);
    await expect(cluster.propose(1n, 'b', AbortSignal.abort(new Error('never')))).rejects.toThrow('never');
    await cluster.settle();
    expect(cluster.host(1n).list).toEqual(['a']);
  });

  it('a proposal that is aborted before it was sent never enters the log', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    const controller = new AbortController();
    cluster.propose(1n, 'a', controller.signal);
    controller.abort();
    await cluster.settle();
    expect(cluster.host(1n).list).toEqual([]);
  });

  it('a proposal that is aborted while it waits for a leader with others is never applied', async () => {
    const cluster = new DriverCluster(3);
    const controller = new AbortController();
    cluster.propose(1n, 'a');
    cluster.propose(1n, 'b', controller.signal);
    cluster.propose(1n, 'c');
    await cluster.settle();
    controller.abort();
    await cluster.elect(2n);
    await cluster.settle();
    expect(cluster.host(1n).list).toEqual(['a', 'c']);
  });

  it('the number of pending calls is limited', async () => {
    const cluster = new DriverCluster(1, { maxWaitingProposals: 2, maxWaitingReads: 2 });
    const kept = [cluster.propose(1n, 'a'), cluster.propose(1n, 'b'), cluster.read(1n), cluster.read(1n)];
    expect(await stateOf(cluster.propose(1n, 'c'))).toBe('TOO_MANY_WAITING');
    expect(await stateOf(cluster.read(1n))).toBe('TOO_MANY_WAITING');
    await cluster.elect(1n);
    for (const promise of kept) expect(await promise).toBeGreaterThan(0);
    const outcome = cluster.propose(1n, 'd');
    await cluster.settle();
    expect(await outcome).toBe(4);
  });

  it('the bytes of pending proposals are limited', async () => {
    const cluster = new DriverCluster(1, { maxWaitingBytes: 20 });
    const first = cluster.propose(1n, 'aaaaaa');
    expect(await stateOf(cluster.propose(1n, 'bbbbbb'))).toBe('TOO_MANY_WAITING');
    await cluster.elect(1n);
    await cluster.settle();
    expect(await first).toBe(2);
    const second = cluster.propose(1n, 'bbbbbb');
    await cluster.settle();
    expect(await second).toBe(3);
  });

  it('pending proposals have different ids', async () => {
    const cluster = new DriverCluster(1);
    const { driver } = cluster.host(1n);
    const first = driver.propose(5n, command(5n, 'a'));
    expect(await stateOf(driver.propose(5n, command(5n, 'b')))).toBe('DUPLICATE_ID');
    await cluster.elect(1n);
    expect(await first).toBe(2);
  });

  it('proposals beyond the limit of uncommitted bytes wait', async () => {
    const cluster = new DriverCluster(1, { raft: { id: 9n, maxUncommittedBytes: 30 } });
    await cluster.elect(1n);
    const outcomes = ['a', 'b', 'c', 'd', 'e', 'f', 'g'].map((text) => cluster.propose(1n, text));
    cluster.host(1n).turn();
    expect(cluster.host(1n).driver.status().last).toBe(4);
    for (let i = 0; i < 3; i++) {
      await cluster.settle();
      cluster.host(1n).clock.advanceSync(TICK_MS);
    }
    await cluster.settle();
    expect(await Promise.all(outcomes)).toEqual([2, 3, 4, 5, 6, 7, 8]);
  });

  it('a long replay yields to the event loop between two batches', async () => {
    const cluster = new DriverCluster(1, { raft: { id: 9n, maxApplyBytes: 100 } });
    await cluster.elect(1n);
    for (let i = 0; i < 50; i++) cluster.propose(1n, `${i}`);
    await cluster.settle();
    const host = cluster.host(1n);
    host.crash();
    host.restart();
    host.driver.campaign();
    let turns = 0;
    while (host.list.length < 50 && turns++ < 100) {
      await drain();
      host.write();
      await drain();
      const before = host.list.length;
      host.turn();
      expect(host.list.length - before).toBeLessThanOrEqual(3);
    }
    expect(host.list).toHaveLength(50);
  });
});
