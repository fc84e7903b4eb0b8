/*
 * Members that lack the cluster's state while clients without permission call them. Random faults rarely last long
 * enough for that, or cut off those clients too.
 */
import { between } from '@kontiki/sim/internal';
import type { Cluster } from '../cluster/cluster.js';
import type { MemberHost } from '../cluster/member-host.js';
import { addLearner } from '../workloads/operator.js';
import { unauthorizedCalls } from '../workloads/unauthorized.js';
import { DEPUTY } from '../workloads/users.js';
import { attempt, User } from '../workloads/workload.js';
import type { Conditions } from '../world/conditions.js';

const SETTLE_MS = 30_000;

/** Adds a learner that loses its peers as soon as it runs. */
export async function checkStalledJoin(admin: User, conditions: Conditions): Promise<void> {
  const { cluster } = admin;
  const { world } = cluster;
  world.note('phase', 'a join stalls');
  await world.settle('recovery', SETTLE_MS, 'a put', cluster.connect(admin.process).put('probe', admin.uniqueValue()));
  await world.settle('recovery', SETTLE_MS, 'adding a learner', addLearner(admin));
  const joining = cluster.hosts.at(-1)!;
  if (!cluster.members.some((member) => member.isLearner && cluster.hostOf(member) === joining)) return;
  joining.host.isDisabled = false;
  joining.host.start();
  for (let ms = 0; joining.member === undefined && ms < SETTLE_MS; ms++) await world.pass(1);
  const heal = conditions.add(() => {
    for (const { name } of cluster.hosts) world.simulation.network.cut(name, joining.name);
  });
  await whileCalled(cluster, joining, async () => {
    await world.pass(between(admin.random, 4000, 8000));
    heal();
  });
}

/** The disk of a follower hangs while authentication is enabled, and while a role is revoked. It can still propose. */
export async function checkMissedAuthChanges(admin: User, conditions: Conditions): Promise<void> {
  const { cluster } = admin;
  const { world, leader } = cluster;
  const follower = cluster.hosts.find((each) => each !== leader);
  if (leader === undefined || follower === undefined || cluster.voters.length < 3) return;
  world.note('phase', 'a follower misses changes of users');
  const { auth } = cluster.connect(admin.process, { endpoints: leader.clientUrl });
  await whileCalled(cluster, follower, async () => {
    for (const change of [() => auth.enable(), () => auth.users.revokeRole(DEPUTY.username, 'root')]) {
      const thaw = conditions.freeze([follower.host]);
      await world.settle('recovery', SETTLE_MS, 'a change of users', attempt(change()));
      await world.pass(between(admin.random, 500, 2000));
      thaw();
      await world.pass(1500);
    }
  });
}

async function whileCalled(cluster: Cluster, target: MemberHost, phase: () => Promise<void>): Promise<void> {
  const done = new AbortController();
  const calls = unauthorizedCalls(new User(cluster, `caller-of-${target.name}`, done.signal), [target]);
  await phase();
  done.abort();
  await cluster.world.settle('calls end', SETTLE_MS, 'the calls without permission', calls);
}
