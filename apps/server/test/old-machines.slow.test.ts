/** "Machines of an earlier cluster" in docs/reference/membership.md. Restores are in e2e/restored-differently.test.ts. */
import { MemberRemovedError } from '@kontiki/datadir';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { type Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { expect, it, onTestFinished } from 'vitest';
import { copyAtOnce, putOver } from './property/disks/copy-files.js';

const VALUE = Uint8Array.of(1);
const MARK = '/data/member/snap/refused.txt';

const identityOf = ({ member }: Machine) => member?.peerGuard.identity;
const hostOf = (cluster: SimulatedCluster, machine: Machine) =>
  cluster.simulated.hosts[cluster.machines.indexOf(machine)]!;
const settle = (cluster: SimulatedCluster) => cluster.time.clock.advance(15_000);

async function fill(cluster: SimulatedCluster, machine: Machine, prefix: string, count: number) {
  for (let i = 0; i < count; i++) await cluster.eventually(() => machine.put(`${prefix}${i}`, VALUE));
  await cluster.time.clock.advance(500);
}

async function bootstrapped(): Promise<[SimulatedCluster, Machine, Machine, Machine]> {
  const cluster = new SimulatedCluster();
  onTestFinished(() => cluster.stop());
  const machines = await cluster.bootstrap(3);
  await fill(cluster, machines[0], 'old', 40);
  return [cluster, ...machines];
}

async function grown(voters: number, flags: string[] = []): Promise<[SimulatedCluster, Machine]> {
  const cluster = await SimulatedCluster.grown(voters, flags);
  onTestFinished(() => cluster.stop());
  return [cluster, cluster.machines[0]!];
}

/** Stops all machines, and bootstraps these again. */
async function recreate(cluster: SimulatedCluster, ...machines: Machine[]) {
  await cluster.time.clock.advance(500);
  cluster.stop();
  for (const machine of machines) {
    machine.wipe();
    hostOf(cluster, machine).ownChecks = hostOf(cluster, machines[0]!).ownChecks;
    machine.start();
  }
  await cluster.until('a new cluster', () => machines.every((each) => hostOf(cluster, each).running?.isServing));
}

it('a re-created cluster and an old machine keep their data, and report each other', async () => {
  const [cluster, a, b, old] = await bootstrapped();
  await recreate(cluster, a, b);
  await fill(cluster, a, 'new', 3);
  // The old machine has the longer log, and is the only one with which this member could form a quorum.
  b.kill();
  old.start();
  await settle(cluster);
  b.start();
  await fill(cluster, a, 'later', 1);
  await settle(cluster);
  expect([a, b, old].map(({ running }) => running.store.size)).toEqual([4, 4, 40]);
  expect(a.running.peerGuard.conflicts).toMatchObject([{ peerUrl: old.peerUrl, keys: 40, revision: 41 }]);
  expect(old.running.peerGuard.conflicts).toMatchObject([{ keys: 4 }, { keys: 4 }]);
  expect(a.running.membership.rebuilds()).toEqual([]);

  // Clients that still have its endpoint must not use it, until the operator stops the other side.
  old.kill();
  const { adaptPorts } = hostOf(cluster, old);
  hostOf(cluster, old).adaptPorts = (ports) => ({
    ...adaptPorts(ports),
    servesClients: async ({ peerUrls }) =>
      [a, b].some(({ peerUrl, member }) => peerUrls.includes(peerUrl) && member?.consensus.hasLeader),
  });
  old.start();
  await settle(cluster);
  expect(hostOf(cluster, old).running!.isServing).toBe(false);
  for (const machine of [a, b]) machine.kill();
  await settle(cluster);
  expect(hostOf(cluster, old).running!.isServing).toBe(true);
});

it('an old machine takes no part in data checks, and its data outlasts a rebuild of its id', async () => {
  const [cluster, a, b, old] = await bootstrapped();
  await recreate(cluster, a, b);
  await fill(cluster, a, 'new', 60);
  old.flags = [...old.flags, '--feature-gates=InitialCorruptCheck=true'];
  old.start();
  await settle(cluster);
  await cluster.wait(cluster.leader!.running.rebuilds.start(old.running.consensus.memberId));
  await settle(cluster);
  expect([old.running.trouble.kinds, old.running.store.size]).toEqual([[], 40]);
});

it('a wiped majority knows of a member with keys only while that responds', async () => {
  const [cluster, a, b, survivor] = await bootstrapped();
  await recreate(cluster, a, b);
  survivor.start();
  await settle(cluster);
  for (const { running } of [a, b]) expect(running.peerGuard.survivor?.peerUrl).toBe(survivor.peerUrl);
  expect(hostOf(cluster, survivor).running!.isServing).toBe(true);
  survivor.kill();
  await settle(cluster);
  expect(a.running.peerGuard.survivor).toBeUndefined();
});

it('a wiped member refuses to start, and the others serve', async () => {
  const [cluster, leader, wiped] = await bootstrapped();
  wiped.kill();
  wiped.wipe();
  wiped.start();
  await cluster.until('a refusal', () => wiped.exit);
  expect(String(wiped.exit)).toContain('member rebuild');
  await fill(cluster, leader, 'later', 1);
});

it('a reset names the machine that was never stopped, and succeeds when it is', async () => {
  const [cluster, a, b, forgotten] = await bootstrapped();
  for (const machine of [a, b]) machine.kill();
  for (const machine of [a, b]) machine.wipe();
  hostOf(cluster, b).ownChecks = hostOf(cluster, a).ownChecks;
  a.start();
  await cluster.until('a refusal', () => a.exit);
  expect(String(a.exit)).toContain(`${forgotten.peerUrl} still runs the earlier one: stop it, and start this member`);
  forgotten.kill();
  for (const machine of [a, b]) machine.start();
  await fill(cluster, a, 'new', 1);
  expect(b.running.store.size).toBe(1);
});

it('a forced member keeps the identity, so the others learn of their removal', async () => {
  const [cluster, forced, other] = await bootstrapped();
  const identity = identityOf(other);
  cluster.stop();
  const { disk } = forced;
  forced.wipe();
  hostOf(cluster, forced).ownChecks!.forgetHistory();
  Object.assign(forced, { disk, flags: ['--force-new-cluster'] }).start();
  await fill(cluster, forced, 'later', 1);
  other.start();
  await cluster.until('the removal', () => other.exit);
  expect(other.exit).toBeInstanceOf(MemberRemovedError);
  expect([identityOf(forced)]).toEqual([expect.stringMatching(`^${identity}$`)]);
});

it.each([
  { returning: 'a learner', writes: 0, stops: false },
  { returning: 'one voter', writes: 0, stops: true },
  { returning: 'one voter', writes: 1, stops: false },
  { returning: 'a majority', writes: 1, stops: true },
])('a wiped founder with $writes writes meets $returning', async ({ returning, writes, stops }) => {
  const [cluster, founder] = await grown(3);
  const learner = await cluster.add({ isLearner: true });
  await recreate(cluster, founder);
  await fill(cluster, founder, 'new', writes);
  const others = returning === 'a learner' ? [learner] : cluster.machines.slice(1, returning === 'one voter' ? 2 : 3);
  for (const other of others) other.start();
  await settle(cluster);
  for (const other of others) expect(other.running.store.size).toBe(30);
  expect(founder.isRunning).toBe(!stops);
  if (stops) {
    expect(String(founder.exit)).toMatch(/:2380 \(revision 31, 30 keys\).*stale ones.*stopped them for good, delete/);
    cluster.stop();
    await founder.disk.remove(MARK);
    founder.start();
  }
  await fill(cluster, founder, 'later', 1);
  expect(founder.running.store.size).toBe(writes + 1);
});

it.each(['before', 'after'])(
  'a founder on a copy from its time as the only voter boots %s the others',
  async (when) => {
    const [cluster, founder] = await grown(1);
    const second = await cluster.add({ isLearner: true });
    await cluster.time.clock.advance(500);
    const copy = copyAtOnce(founder.disk);
    await cluster.eventually(() => founder.running.members.promoteAsLeader(second.running.consensus.memberId));
    const third = await cluster.add();
    await fill(cluster, founder, 'new', 5);
    cluster.simulated.checks.raft.forgetLog(founder.running.consensus.memberId);
    founder.kill();
    if (when === 'before') {
      cluster.stop();
      founder.wipe();
      hostOf(cluster, founder).ownChecks!.forgetHistory();
    } else await cluster.until('a leader', () => cluster.leader);
    founder.disk = new MemoryFileSystem();
    await putOver(founder.disk, copy);
    for (const machine of cluster.machines) {
      machine.start();
      await settle(cluster);
    }
    await fill(cluster, second, 'later', 1);
    expect([second, third].map(({ running }) => running.store.size)).toEqual([36, 36]);
    if (when === 'after') expect(founder.running.store.size).toBe(36);
    else expect(String(founder.exit)).toContain('this data is an old copy');
  },
);

/** Leaves the member as an earlier release would. */
function dropIdentity({ running: { membership } }: Machine) {
  membership.restore({ members: membership.list(), removed: [], clusterVersion: membership.clusterVersion });
}

it('members without the identity wait for one that is down, and take the identity that it has', async () => {
  const [cluster, a, b, down] = await bootstrapped();
  const identity = identityOf(down);
  down.kill();
  [a, b].forEach(dropIdentity);
  await settle(cluster);
  expect([a, b].map(identityOf)).toEqual([undefined, undefined]);
  down.start();
  await settle(cluster);
  expect([a, b].map(identityOf)).toEqual([identity, identity]);
});

it('an upgraded cluster gets an identity, and a new member passes an earlier one in the log', async () => {
  const [cluster, founder] = await grown(2, ['--snapshot-count=1000']);
  const earlier = identityOf(founder);
  // So that the log is sent in several messages.
  for (let i = 0; i < 3; i++) await cluster.wait(founder.put('large', new Uint8Array(700_000)));
  cluster.machines.forEach(dropIdentity);
  await settle(cluster);
  await cluster.add();
  await settle(cluster);
  expect([...new Set(cluster.machines.map(identityOf))]).toEqual([expect.stringMatching(`^(?!${earlier})`)]);
  expect(cluster.machines.flatMap(({ log }) => log).join()).not.toContain('another cluster identity');
});
