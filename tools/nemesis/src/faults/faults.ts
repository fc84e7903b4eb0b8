import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '@kontiki/std';
import type { Cluster, ClusterMember } from '@kontiki-tools/harness';
import { shorten } from '../load/errors.js';
import { pick, sample } from './context.js';

/** A kind of fault; begins when called. @returns its name */
export type Fault = (cluster: Cluster, random: Random) => Promise<string> | string;

const names = (members: readonly ClusterMember[]): string => members.map(({ name }) => name).join(' ');

/** Faults of links and members. */
export const FAULTS: readonly Fault[] = [
  async function isolateLeader(cluster, random) {
    const leader = await cluster.leader();
    if (leader === undefined) return 'no leader to isolate';
    const cut = pick(random, ['hold', 'vanish'] as const);
    for (const other of cluster.members) if (other !== leader) cluster.links.setBoth(leader.name, other.name, { cut });
    return `leader ${leader.name} alone (${cut})`;
  },
  async function refuseLeader(cluster) {
    const leader = await cluster.leader();
    if (leader === undefined) return 'no leader to refuse';
    for (const other of cluster.members) {
      if (other !== leader) cluster.links.setBoth(leader.name, other.name, { refuse: true });
    }
    return `leader ${leader.name} refused`;
  },
  function refuseOneWay(cluster, random) {
    const [from, to] = sample(random, cluster.members, 2);
    if (from === undefined || to === undefined) return 'too few members to refuse one';
    cluster.links.set(from.name, to.name, { refuse: true });
    return `${from.name} refused by ${to.name}`;
  },
  async function flap(cluster, random) {
    const member = pick(random, cluster.members);
    for (let n = 0; n < 6; n++) {
      const refuse = n % 2 === 0;
      for (const other of cluster.members) {
        if (other !== member) cluster.links.setBoth(member.name, other.name, { refuse });
      }
      await sleep(50 + random.int(400));
    }
    return `${member.name} refused and let in again`;
  },
  async function stutter(cluster, random) {
    const leader = await cluster.leader();
    for (let n = 0; n < 15; n++) {
      leader?.pause();
      await sleep(random.int(400));
      leader?.resume();
      await sleep(random.int(40));
    }
    return `leader ${leader?.name} stuttered`;
  },
  function splitInTwo(cluster, random) {
    const side = sample(random, cluster.members, 1 + random.int(cluster.members.length - 1));
    const cut = pick(random, ['hold', 'vanish'] as const);
    for (const one of side) {
      for (const other of cluster.members) {
        if (!side.includes(other)) cluster.links.setBoth(one.name, other.name, { cut });
      }
    }
    return `split off ${names(side)} (${cut})`;
  },
  function bridge(cluster, random) {
    // Every member sees a majority through the bridge, but no two see the same one.
    const [middle, ...rest] = sample(random, cluster.members, cluster.members.length);
    const half = Math.floor(rest.length / 2);
    for (const one of rest.slice(0, half)) {
      for (const other of rest.slice(half)) cluster.links.setBoth(one.name, other.name, { cut: 'hold' });
    }
    return `only ${middle?.name} reaches all`;
  },
  function oneWay(cluster, random) {
    const [from, to] = sample(random, cluster.members, 2);
    if (from === undefined || to === undefined) return 'too few members to cut one way';
    cluster.links.set(from.name, to.name, { cut: pick(random, ['hold', 'vanish'] as const) });
    return `nothing from ${from.name} to ${to.name}`;
  },
  function deaf(cluster, random) {
    const member = pick(random, cluster.members);
    for (const other of cluster.members)
      if (other !== member) cluster.links.set(other.name, member.name, { cut: 'hold' });
    return `${member.name} hears nobody`;
  },
  function slow(cluster, random) {
    const [delayMs, jitterMs] = [random.int(150), 1 + random.int(200)];
    for (const one of cluster.members) {
      for (const other of cluster.members)
        if (one !== other) cluster.links.set(one.name, other.name, { delayMs, jitterMs });
    }
    return `every link ${delayMs} to ${delayMs + jitterMs} ms slow`;
  },
  function narrow(cluster, random) {
    const member = pick(random, cluster.members);
    const bytesPerSecond = 2_000 + random.int(30_000);
    for (const other of cluster.members) {
      if (other !== member) cluster.links.set(other.name, member.name, { bytesPerSecond });
    }
    return `${bytesPerSecond} bytes a second to ${member.name}`;
  },
  function resets(cluster, random) {
    const member = pick(random, cluster.members);
    member.resetConnections();
    return `connections to ${member.name} reset`;
  },
  function pause(cluster, random) {
    const member = pick(random, cluster.members);
    member.pause();
    return `${member.name} paused`;
  },
  async function pauseLeader(cluster) {
    const leader = await cluster.leader();
    leader?.pause();
    return `leader ${leader?.name} paused`;
  },
  async function kill(cluster, random) {
    const victims = sample(random, cluster.members, random.int(6) === 0 ? cluster.members.length : 1);
    await Promise.all(victims.map((member) => member.kill()));
    return `killed ${names(victims)}`;
  },
  async function stop(cluster, random) {
    const member = pick(random, cluster.members);
    if (!member.awake) return `${member.name} could not be stopped`;
    await member.stop();
    return `stopped ${member.name}`;
  },
  async function moveLeader(cluster, random) {
    const leader = await cluster.leader();
    const target = pick(random, cluster.members);
    if (leader === undefined || target === leader || target.id === undefined) return 'no leadership to move';
    const reply = await leader.client.maintenance.moveLeader({ targetID: target.id }, { timeoutMs: 2_000 });
    return `leadership from ${leader.name} to ${target.name}: ${reply.ok ? 'done' : shorten(reply.details)}`;
  },
];

/** Restores all links and resumes all members. */
export function heal(cluster: Cluster): void {
  cluster.links.heal();
  for (const member of cluster.members) {
    if (member.paused) member.resume();
    if (!member.running && member.crash === undefined) cluster.restart(member);
  }
}
