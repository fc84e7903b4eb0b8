import type { Client } from '@kontiki/client';
import { isRunning, type Member } from '@kontiki/cluster';
import { kontiki, rpc } from '@kontiki/proto';
import { chance, pick } from '@kontiki/sim/internal';
import { messageOf, pause } from '@kontiki/std';
import type { Cluster } from '../cluster/cluster.js';
import type { MemberHost } from '../cluster/member-host.js';
import { attempt, call, type User } from './workload.js';

const CLUSTER = rpc.ClusterDefinition.methods;
const { start: START_REBUILD } = kontiki.RebuildsDefinition.methods;
const MAX_HOSTS = 6;
const ROLES = ['voter', 'learner', 'learner to be promoted', 'replica'] as const;

function anyVoter(user: User): { endpoint: string; timeout: number } {
  return { ...user.anyVoter(), timeout: 4000 };
}

/**
 * Adds, promotes, removes and rebuilds members, one at a time. A call without an answer may still take effect, so it is
 * repeated until the change has happened or is refused.
 */
export async function operator(user: User): Promise<void> {
  const { random, cluster } = user;
  const client = user.connect();
  await user.repeat(pick(random, [1500, 4000]), async () => {
    const isBusy = cluster.checks.roster.rebuilds.some(isRunning) || cluster.hosts.some((host) => host.damagedId);
    if (isBusy) return;
    const member = pick(random, cluster.members);
    const host = cluster.hostOf(member);
    const isGone = (): boolean => cluster.members.every(({ id }) => id !== member.id);
    const kind = cluster.voters.length < 3 && chance(random, 700) ? 0 : random.int(10);
    if (kind < 3) return add(user, client, pick(random, ROLES));
    if (kind < 4) return call(client, CLUSTER.memberUpdate, { ID: member.id, peerURLs: [...member.peerUrls] });
    if (kind < 8 && member.isLearner && !host.isReplica) return promote(user, client, member);
    // The last but one voter may end before the other one has learnt of the removal, which raft does not survive.
    if (!member.isLearner && cluster.voters.length < 3) return;
    const isRebuild = kind < 8;
    // The proxy knows the founders only.
    const founders = cluster.hosts.slice(0, cluster.settings.voters).filter((each) => memberAt(cluster, each));
    if (!isRebuild && cluster.settings.hasProxy && founders.every((each) => each === host)) return;
    await change(user, `${isRebuild ? 'rebuilds' : 'removes'} ${host.name}`, isGone, () =>
      call(client, isRebuild ? START_REBUILD : (CLUSTER.memberRemove as never), { ID: member.id }, anyVoter(user)),
    );
  });
}

/** Only a learner that keeps up may become a voter. */
export async function promote(user: User, client: Client, learner: Member): Promise<void> {
  const { world, checks } = user.cluster;
  const committed = checks.raft.committed.last;
  await call(client, CLUSTER.memberPromote, { ID: learner.id }, anyVoter(user));
  const last = checks.raft.lastOf(learner.id);
  // The call also succeeds if the leader was quicker, by any time since the addition.
  const wasQuicker = user.cluster.members.some(({ id, wasAutoPromoted }) => id === learner.id && wasAutoPromoted);
  const needed = wasQuicker ? Math.min(committed, checks.raft.committed.indexOfAddition(learner.id)) : committed;
  if (last >= needed) return;
  world.fail('promotion', `${learner.name} votes with ${last} of the ${needed} entries from before its promotion`);
}

/** Adds a learner or a read replica before any fault. */
export async function addLearner(user: User): Promise<void> {
  const { cluster, random } = user;
  // Members accept a change when they have been connected for five seconds.
  await pause(user.process.clock, 5500);
  await add(user, cluster.connect(user.process), pick(random, ['learner', 'replica'] as const));
  cluster.hosts.at(-1)!.isStandby = !cluster.settings.flags.some((flag) => flag.startsWith('--promote-learners'));
}

async function add(user: User, client: Client, role: (typeof ROLES)[number]): Promise<void> {
  const { cluster } = user;
  if (cluster.hosts.length >= MAX_HOSTS + Math.max(0, cluster.settings.voters - 3)) return;
  const host = cluster.addHost(() => cluster.joinFlags());
  host.isReplica = role === 'replica';
  host.host.isDisabled = true;
  const request = { peerURLs: [host.peerUrl], isLearner: role !== 'voter', autoPromote: role.endsWith('promoted') };
  const isAdded = (): boolean => memberAt(cluster, host) !== undefined;
  await change(user, `adds ${host.name} as a ${role}`, isAdded, () =>
    call(client, CLUSTER.memberAdd, request, anyVoter(user)),
  );
}

async function change(user: User, what: string, isDone: () => boolean, request: () => Promise<unknown>): Promise<void> {
  const { cluster } = user;
  cluster.world.note(user.name, what);
  cluster.isChanging = true;
  let isInDoubt = false;
  while (!isDone() && !user.signal.aborted) {
    const error = await request().then(() => '', messageOf);
    if (error !== '') cluster.world.note(user.name, error);
    const isRefused = /unhealthy cluster|not enough started|too many learner|Nothing was changed/.test(error);
    if (isRefused && !isInDoubt) break;
    isInDoubt = true;
    await user.think(700);
  }
  cluster.isChanging = isInDoubt && !isDone();
}

function memberAt({ members }: Cluster, { peerUrl }: MemberHost): Member | undefined {
  return members.find(({ peerUrls }) => peerUrls[0] === peerUrl);
}

/**
 * The duties that keep a cluster able to recover, in every run and until its end: starts the members that were added,
 * and rebuilds damaged ones.
 */
export async function onCall(user: User, isOver: () => boolean): Promise<void> {
  const { cluster } = user;
  let client = cluster.connect(user.process);
  const rebuilding = new Set<MemberHost>();
  await user.repeat(500, async () => {
    for (const each of cluster.hosts) {
      const { host, damagedId } = each;
      const member = memberAt(cluster, each);
      if (member === undefined) continue;
      if (member.id === damagedId) {
        const isNoticed = each.member === undefined || each.member.trouble.has('corruption') || isOver();
        if (!isNoticed || rebuilding.has(each)) continue;
        const damaged = each.member;
        void damaged?.store.hash().catch((error: { code?: string }) => {
          if (error.code !== 'CORRUPT' || damaged.trouble.has('corruption')) return;
          cluster.world.fail('recovery', `${each.name} cannot read its data, and counts as healthy`);
        });
        rebuilding.add(each);
        // A client logs in at its own endpoints, and all of them may be gone.
        const others = cluster.hosts.filter((other) => other !== each && memberAt(cluster, other));
        if (!others.some(({ clientUrl }) => client.endpoints.includes(clientUrl)))
          client = cluster.connect(user.process);
        const calling = call(client, START_REBUILD, { ID: damagedId }, anyVoter(user));
        void attempt(calling).then(() => rebuilding.delete(each));
      } else if (host.isDisabled || (damagedId !== undefined && each.hasCrashed)) {
        cluster.world.note(user.name, `starts ${each.name} with empty data`);
        host.end('kill');
        host.machine.disk.wipe();
        each.clusterFlags = () => cluster.joinFlags();
        [each.damagedId, each.hasCrashed, host.isDisabled] = [undefined, false, false];
        host.start();
      }
    }
  });
}
