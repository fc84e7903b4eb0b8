import { describe, expect, it } from 'vitest';
import type { ChangeStep, MembershipChange } from '../../src/index.js';
import { bootstrap } from '../../src/index.js';
import { DriverCluster, drain, Host, stateOf, TICK_MS } from './driver-cluster.js';

const single = (id: bigint, action: ChangeStep['action'], node: bigint): MembershipChange => ({
  kind: 'change',
  id,
  step: { action, node },
  context: new Uint8Array(0),
});

/** Proposes a change at a member, with a new id. */
function change(cluster: DriverCluster, at: bigint, action: ChangeStep['action'], node: bigint): Promise<number> {
  const id = cluster.id();
  const outcome = cluster.host(at).driver.proposeChange(id, single(id, action, node));
  outcome.catch(() => {});
  return outcome;
}

async function ticks(cluster: DriverCluster, id: bigint, count: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    cluster.host(id).clock.advanceSync(TICK_MS);
    await cluster.settle();
  }
}

describe('membership changes', () => {
  it('a new member receives the log, is promoted, and votes', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    cluster.propose(1n, 'a');
    await cluster.settle();
    const newcomer = cluster.join(2n);
    const added = change(cluster, 1n, 'addLearner', 2n);
    await cluster.settle();
    await ticks(cluster, 1n, 2);
    expect(await added).toBe(3);
    expect(newcomer.list).toEqual(['a', 'members 1 true']);
    expect(cluster.host(1n).driver.status().followers).toMatchObject([
      { id: 1n, learner: false },
      { id: 2n, learner: true, match: 3, state: 'replicate', active: true },
    ]);
    const promoted = change(cluster, 1n, 'addVoter', 2n);
    await cluster.settle();
    await ticks(cluster, 1n, 1);
    expect(await promoted).toBe(4);
    expect(newcomer.driver.status().confState).toEqual({ voters: [1n, 2n], learners: [] });
    newcomer.crash();
    const alone = cluster.propose(1n, 'b');
    await cluster.settle();
    expect(await stateOf(alone)).toBe('pending');
    newcomer.restart();
    await ticks(cluster, 1n, 3);
    expect(await alone).toBe(5);
  });

  it('a change can be proposed on any member', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    const outcome = change(cluster, 2n, 'remove', 3n);
    await cluster.settle();
    await ticks(cluster, 1n, 1);
    expect(await outcome).toBe(2);
    expect(cluster.host(1n).driver.status().confState.voters).toEqual([1n, 2n]);
  });

  it.each(['late', 'lost'])('the removal of the leader succeeds for a follower whose commit is %s', async (fate) => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    const outcome = change(cluster, 3n, 'remove', 1n);
    for (let round = 0; round < 10; round++) {
      for (const host of [1n, 2n, 3n].map((id) => cluster.host(id))) {
        while (host.turns.length + host.writes.length > 0) {
          host.turn();
          host.write();
          await drain();
        }
      }
      const isElecting = cluster.host(2n).driver.status().term > 1;
      const isLate = !isElecting && cluster.host(3n).driver.status().durable === 2;
      for (const message of cluster.net.splice(0)) {
        if (fate === 'lost' && message.from === 1n && message.to === 3n && (isLate || isElecting)) continue;
        if (fate === 'late' && isLate && message.to === 3n) cluster.net.push(message);
        else cluster.host(message.to).driver.receive(message);
      }
    }
    expect(cluster.host(2n).driver.status().role).toBe('leader');
    expect(await outcome).toBe(2);
  });

  it('a change that is lost with its leader fails an election timeout later, or when the member stops', async () => {
    const cluster = new DriverCluster(4);
    await cluster.elect(1n);
    const outcomes = [3n, 4n].map((id) => change(cluster, id, 'addLearner', 9n));
    for (const id of [3n, 4n]) cluster.host(id).turn();
    cluster.net = [];
    cluster.host(1n).driver.transferLeadership(2n);
    await cluster.settle();
    await ticks(cluster, 3n, 10);
    expect(await Promise.all(outcomes.map(stateOf))).toEqual(['pending', 'pending']);
    await ticks(cluster, 3n, 1);
    await cluster.host(4n).driver.stop();
    expect(await Promise.all(outcomes.map(stateOf))).toEqual(['LEADER_CHANGED', 'STOPPED']);
  });

  it('a removed member is told that its removal is committed before the others apply it', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    let isTold: boolean | undefined;
    cluster.host(1n).admits = () => {
      isTold = cluster.net.some((message) => message.type === 'append' && message.to === 3n && message.commit === 2);
      return true;
    };
    const removed = change(cluster, 1n, 'remove', 3n);
    await cluster.settle();
    expect(await removed).toBe(2);
    expect(isTold).toBe(true);
  });

  it('a second change is rejected while the first may be unapplied, and so is an invalid one', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    const first = change(cluster, 1n, 'addLearner', 4n);
    const second = change(cluster, 1n, 'addLearner', 5n);
    await cluster.settle();
    expect(await first).toBe(2);
    expect(await stateOf(second)).toBe('CHANGE_PENDING');
    const joint = { kind: 'changeV2', transition: 'auto', steps: [], context: new Uint8Array(0) } as const;
    const refused = cluster.host(1n).driver.proposeChange(99n, joint);
    refused.catch(() => {});
    await cluster.settle();
    expect(await stateOf(refused)).toBe('INVALID_CHANGE');
  });

  it('if the state machine rejects a change, every member keeps its configuration', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    for (const host of cluster.hosts) host.admits = () => false;
    const outcome = change(cluster, 1n, 'remove', 3n);
    await cluster.settle();
    await ticks(cluster, 1n, 1);
    expect(await outcome).toBe(2);
    for (const { list, driver } of cluster.hosts) {
      expect(list).toEqual(['members 1 2 3 false']);
      expect(driver.status().confState.voters).toEqual([1n, 2n, 3n]);
    }
    // The next one is not blocked by it.
    for (const host of cluster.hosts) host.admits = undefined;
    const next = change(cluster, 1n, 'remove', 3n);
    await cluster.settle();
    expect(await next).toBe(3);
  });

  it('changes and proposals keep their order', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    const outcomes = [cluster.propose(1n, 'a'), change(cluster, 1n, 'addLearner', 2n), cluster.propose(1n, 'b')];
    await cluster.settle();
    expect(await Promise.all(outcomes)).toEqual([2, 3, 4]);
    expect(cluster.host(1n).list).toEqual(['a', 'members 1 true', 'b']);
  });

  it('a removed leader transfers its leadership, and rejects proposals until then', async () => {
    const cluster = new DriverCluster(3);
    await cluster.elect(1n);
    const removed = change(cluster, 1n, 'remove', 1n);
    const host = cluster.host(1n);
    while (host.driver.applied.value < 2) {
      await cluster.settleOnce();
      cluster.net = cluster.net.filter(({ type }) => type !== 'timeoutNow');
    }
    expect(await removed).toBe(2);
    const dropped = cluster.propose(1n, 'a');
    host.turn();
    expect(await stateOf(dropped)).toBe('PROPOSAL_DROPPED');
    await ticks(cluster, 1n, 12);
    expect(host.states.at(-1)).toBe('follower 2 0');
    expect(cluster.hosts.filter(({ driver }) => driver.status().role === 'leader')).toHaveLength(1);
  });

  it('snapshots carry the configuration', async () => {
    const cluster = new DriverCluster(3, { snapshotEveryEntries: 4, catchUpEntries: 0 });
    await cluster.elect(1n);
    change(cluster, 1n, 'remove', 3n);
    await cluster.settle();
    for (let i = 0; i < 6; i++) cluster.propose(1n, `${i}`);
    await cluster.settle();
    await ticks(cluster, 1n, 1);
    const host = cluster.host(2n);
    host.crash();
    expect(host.disk.recover().snapshot?.confState).toEqual({ voters: [1n, 2n], learners: [] });
    host.restart();
    expect(host.driver.status().confState).toEqual({ voters: [1n, 2n], learners: [] });
  });

  it('proposeChange requires applyChange in the state machine', async () => {
    const stateMachine = { apply: () => [], restore: async () => {} };
    const cluster = new DriverCluster(1, { stateMachine });
    expect(await stateOf(change(cluster, 1n, 'addVoter', 2n))).toBe('INVALID_CHANGE');
  });
});

describe('a log that begins with its members', () => {
  it('a single voter that campaigns at its start leads immediately', async () => {
    const cluster = new DriverCluster(0);
    const host = new Host(cluster, 1n, {}, bootstrap([{ id: 1n }]));
    cluster.hosts.push(host);
    host.driver.campaign();
    await cluster.settle();
    expect(host.driver.status()).toMatchObject({ role: 'leader', term: 2, applied: 2 });
    expect(host.list).toEqual(['members 1 true']);
  });

  it('a joining member needs no initial configuration', async () => {
    const cluster = new DriverCluster(0);
    const host = new Host(cluster, 1n, {}, bootstrap([{ id: 1n }]));
    cluster.hosts.push(host);
    host.driver.campaign();
    await cluster.settle();
    const newcomer = cluster.join(2n);
    expect(newcomer.driver.status().confState).toEqual({ voters: [], learners: [] });
    const added = change(cluster, 1n, 'addVoter', 2n);
    await cluster.settle();
    await ticks(cluster, 1n, 3);
    expect(await added).toBe(3);
    expect(newcomer.list).toEqual(['members 1 true', 'members 1 2 true']);
  });

  it('a member without a configuration stops, rather than become the single voter', async () => {
    const cluster = new DriverCluster(1);
    await cluster.elect(1n);
    const lost = new DriverCluster(0);
    const host = lost.join(2n);
    const entries = [{ index: 1, term: 1, kind: 'normal', data: new Uint8Array(0) }] as const;
    host.driver.receive({ type: 'append', from: 1n, to: 2n, term: 1, prevIndex: 0, prevTerm: 0, entries, commit: 1 });
    await lost.settle();
    expect(host.fatal).toMatchObject({ code: 'UNKNOWN_MEMBERS' });
  });
});
