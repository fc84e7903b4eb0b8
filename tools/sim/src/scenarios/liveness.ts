/*
 * What must happen within a bound: a healthy majority accepts writes, all members recover, and nothing is left over.
 */
import { isRunning, isStarted, type Member } from '@kontiki/cluster';
import { chance, shuffle } from '@kontiki/sim/internal';
import type { Cluster } from '../cluster/cluster.js';
import { CLIENT_PORT } from '../cluster/grpc-frames.js';
import type { MemberHost } from '../cluster/member-host.js';
import { promote } from '../workloads/operator.js';
import { attempt, User } from '../workloads/workload.js';
import type { Schedule } from '../world/schedule.js';
import { InformedWatchers } from './informed-watchers.js';

/** Longer than a member needs to notice trouble and act on it, so that a wrong action shows. */
const NOTICE_MS = 2500;
/** A connection is silent for 5 s and dialled for 2 s; then an election, a snapshot, or the end of an alarm. */
const WRITE_BOUND_MS = 15_000;
/** Timers that fire once need not be cancelled. */
const LONGEST_TIMER_MS = 61_000;
export const RECOVERY_BOUND_MS = 90_000;

/**
 * Gives a minority of the voters, and any learners, faults that do not end. The others must accept a write, and no
 * watcher may miss it silently.
 */
export async function checkHealthyMajority(
  cluster: Cluster,
  schedule: Schedule,
  endWorkloads: () => void,
): Promise<void> {
  const { world } = cluster;
  const random = world.randomFor('minority');
  const hostsOf = (isLearner: boolean): MemberHost[] =>
    cluster.members.filter((member) => member.isLearner === isLearner).map((member) => cluster.hostOf(member));
  const isDamaged = ({ damagedId }: MemberHost): boolean => damagedId !== undefined;
  const first = chance(random, 500) ? cluster.leader : undefined;
  const rank = (host: MemberHost): number => (isDamaged(host) ? 0 : host === first ? 1 : 2);
  const voters = shuffle(random, hostsOf(false)).sort((a, b) => rank(a) - rank(b));
  const victims = [...voters.slice(0, Math.floor((voters.length - 1) / 2)), ...hostsOf(true)];
  const healthy = (): MemberHost[] => hostsOf(false).filter((host) => !victims.includes(host) && !isDamaged(host));
  const hasMajority = (): boolean => 2 * healthy().length > cluster.voters.length;
  if (victims.length > 0) world.count('branch minority in trouble');
  world.note('phase', `only ${victims.map(({ name }) => name).join() || 'nobody'} may suffer`);
  const watchers = victims.length > 0 && schedule.has('informed') ? new InformedWatchers(cluster, 'probe') : undefined;
  const hosts = victims.map(({ host }) => host);
  if (voters.length === 5 && chance(world.randomFor('pair'), 300)) {
    const others = healthy().map(({ host }) => host);
    schedule.afflictPair(hosts[0]!, hosts[1]!, others.slice(1));
  } else schedule.afflict(hosts, cluster.settings.limits.raft!.maxInflightMessages! > 4);
  const done = new AbortController();
  const prober = new User(cluster, 'prober', done.signal);
  // It would be one more voter that suffers.
  const learner = cluster.members.find((member) => member.isLearner && !cluster.hostOf(member).isReplica);
  if (learner !== undefined) {
    void prober.think(1500).then(() => attempt(promote(prober, cluster.connect(prober.process), learner)));
  }
  await world.pass(NOTICE_MS);

  let revision: number | undefined;
  const writeThrough = async (clientUrl: string): Promise<void> => {
    const direct = cluster.connect(prober.process, { endpoints: clientUrl, timeout: 8000 });
    await prober.repeat(200, async () => {
      const written = await attempt(direct.put('probe', prober.uniqueValue()));
      revision ??= written?.revision;
      if (written !== undefined) done.abort();
    });
  };
  // The proxy knows the members of its start.
  const { hasProxy, voters: founders } = cluster.settings;
  const usesProxy = hasProxy && healthy().every((host) => cluster.hosts.indexOf(host) < founders);
  const urls = usesProxy ? [`http://proxy:${CLIENT_PORT}`] : healthy().map(({ clientUrl }) => clientUrl);
  for (const url of urls) void writeThrough(url);
  // A change that was asked for earlier may take the majority away, or give it to other members.
  const { index } = cluster.checks.roster;
  const endMs = world.nowMs + WRITE_BOUND_MS;
  await world.await('healthy majority', WRITE_BOUND_MS, () => {
    if (done.signal.aborted || !hasMajority() || cluster.checks.roster.index !== index) return undefined;
    if (world.nowMs >= endMs && needsUnknownVoter(cluster, healthy())) return undefined;
    return `${healthy().map(({ name }) => name)} accept no write`;
  });
  done.abort();
  // A member that has fallen behind must also find that out in an idle cluster, which takes far less to simulate.
  endWorkloads();
  if (revision !== undefined)
    await watchers?.check(revision, () => hasMajority() && cluster.checks.roster.index === index);
  watchers?.close();
  schedule.heal();
}

/**
 * Whether these voters are a majority only with a new one whose addition none of them knows to be committed. A change takes
 * effect when it is applied, so raft needs the voters of before that change, and the new one has nowhere to join.
 */
function needsUnknownVoter(cluster: Cluster, hosts: readonly MemberHost[]): boolean {
  const isKnown = (voter: Member): boolean =>
    isStarted(voter) || hosts.some(({ member }) => member?.membership.member(voter.id) !== undefined);
  const known = cluster.voters.filter((voter) => hosts.includes(cluster.hostOf(voter)) && isKnown(voter));
  return 2 * known.length <= cluster.voters.length;
}

/** Says what keeps the cluster from being whole and at rest, if anything. */
export function missingForRecovery(cluster: Cluster): string | undefined {
  const { roster, raft } = cluster.checks;
  if (roster.members.length < cluster.settings.voters && roster.index <= cluster.settings.voters) return 'no members';
  const rebuild = roster.rebuilds.find(isRunning);
  if (rebuild !== undefined) return `the rebuild of ${rebuild.name} is ${rebuild.phase}`;
  const { leader } = cluster;
  if (leader === undefined) return 'there is no leader';
  for (const { id, ...listed } of roster.members) {
    const { name, member, running, damagedId } = cluster.hostOf(listed);
    if (member?.consensus.memberId !== id || running?.isServing !== true) return `${name} does not serve`;
    if (damagedId !== undefined) return `${name} is not rebuilt`;
    if (member.leadership.leader !== leader.id) return `${name} does not follow ${leader.name}`;
    if (member.driver.applied.value < raft.committed.last) return `${name} is behind`;
    if (member.trouble.any) return `${name} has the trouble ${member.trouble.kinds}`;
    if (member.alarms.list(0).length > 0)
      return `${name} has an alarm of ${member.alarms.list(0).map(({ memberID }) => memberID.toString(16))}`;
    if (member.membership.clusterVersion === undefined) return `${name} has no cluster version`;
    if (member.membership.list().some((each) => each.name === '')) return `${name} knows a member without a name`;
  }
  return undefined;
}

/** Says what a member still holds for clients that have all gone, if anything. */
export function leftOver({ name, running, member }: MemberHost): string | undefined {
  if (running === undefined || member === undefined) return undefined;
  const held = {
    calls: running.clients.calls.length,
    proposals: member.proposer.pending,
    watchers: member.store.watchStatus.watchers,
    'undelivered events': member.store.watchStatus.pendingEvents,
  };
  const [what, count] = Object.entries(held).find(([, each]) => each > 0) ?? [];
  return what && `${name} has ${count} ${what}`;
}

/** Stops all members as on SIGTERM. Nothing may hang, and no timer or file may stay. */
export async function checkCleanStop({ world, hosts }: Cluster): Promise<void> {
  const running = hosts.flatMap(({ name, running: each }) => (each?.isServing === true ? [{ name, each }] : []));
  for (const { kind, machine } of world.hosts.values()) if (kind !== 'member') machine.kill();
  for (const each of hosts) if (each.running?.isServing !== true) each.host.machine.kill();
  await world.settle('no leak', 10_000, 'a stop', Promise.all(running.map(({ each }) => each.stop())));
  world.endedMs = world.nowMs;
  await world.pass(LONGEST_TIMER_MS);
  for (const { name, each } of running) {
    const { life, host } = each.process;
    const [path] = host.machine.disk.openPaths();
    if (path !== undefined) world.fail('no leak', `${name} has stopped, and ${path} is open`);
    if (life.alive && life.pendingTimers > 0)
      world.fail('no leak', `${name} has stopped, and has ${life.pendingTimers} timers`);
  }
}
