import { election, health, kontiki, lock, rpc, type ServiceDefinition } from '@kontiki/proto';
import { chance } from '@kontiki/sim/internal';
import { BRANCHES, OBSERVED_BRANCHES } from '../cluster/branches.js';
import { Cluster } from '../cluster/cluster.js';
import { dataFaults } from '../cluster/data-faults.js';
import { leaderFaults } from '../cluster/leader-faults.js';
import { drawSettings } from '../cluster/settings.js';
import { drawWorkloads } from '../workloads/draw.js';
import { addLearner, onCall } from '../workloads/operator.js';
import { createUsers } from '../workloads/users.js';
import { User, type Workload } from '../workloads/workload.js';
import { FAULTS } from '../world/aimed-faults.js';
import { MAX_DRIFT } from '../world/faults.js';
import type { Scenario } from '../world/scenario.js';
import { Schedule } from '../world/schedule.js';
import { checkCommonStalls } from './common-stalls.js';
import { compareMembers, readEverywhere } from './equal-members.js';
import { checkFullDatabase, drawQuota, withQuota } from './full-database.js';
import { checkFullMembers, withSmallBudget } from './full-members.js';
import { checkCleanStop, checkHealthyMajority, leftOver, missingForRecovery, RECOVERY_BOUND_MS } from './liveness.js';
import { checkLeadershipSettles, watchHandOvers } from './preferred-leader.js';
import { checkMissedAuthChanges, checkStalledJoin } from './stale-members.js';

const SERVICES: readonly ServiceDefinition[] = [
  ...[rpc.KVDefinition, rpc.WatchDefinition, rpc.LeaseDefinition, rpc.ClusterDefinition, rpc.MaintenanceDefinition],
  ...[rpc.AuthDefinition, lock.LockDefinition, election.ElectionDefinition, health.HealthDefinition],
  ...[kontiki.RebuildsDefinition, kontiki.UsageDefinition, kontiki.QuotasDefinition],
];

/** Whole members with their users: faults of all kinds, then faults of a minority, then none. */
export const CLUSTER: Scenario = {
  labels: [
    ...Object.keys({ ...FAULTS, ...dataFaults(undefined as never), ...leaderFaults(undefined as never) }).map(
      (kind) => `fault ${kind}`,
    ),
    ...SERVICES.flatMap(({ methods }) => Object.values(methods).map(({ path }) => `call ${path}`)),
    ...[...BRANCHES.values(), ...OBSERVED_BRANCHES].map((branch) => `branch ${branch}`),
  ],

  async run(world, plan) {
    const schedule = new Schedule(
      world,
      { ...FAULTS, ...dataFaults(() => cluster), ...leaderFaults(() => cluster) },
      plan,
    );
    const clocksDrift = schedule.plans('clock drift');
    const drawn = drawSettings(world.randomFor('settings'));
    const memory = world.randomFor('memory');
    const fillsMemory = chance(memory, 60) && schedule.has('memory');
    const space = world.randomFor('quota');
    const quota = !fillsMemory && chance(space, 80) && schedule.has('quota') ? drawQuota(space) : undefined;
    const settings = {
      ...(fillsMemory ? withSmallBudget(drawn, memory) : drawn),
      ...(quota && withQuota(drawn, quota)),
      voters: plan.members ?? drawn.voters,
    };
    const workloads = [...drawWorkloads(world.randomFor('workloads'), clocksDrift)].filter(([id]) => schedule.has(id));
    const cluster: Cluster = new Cluster(world, settings, schedule.conditions, clocksDrift ? 1 - 3 * MAX_DRIFT : 1);
    world.note('flags', settings.flags.join(' '));
    watchHandOvers(cluster);
    const recover = (): Promise<void> => world.await('recovery', RECOVERY_BOUND_MS, () => missingForRecovery(cluster));
    await recover();
    if (fillsMemory) {
      await checkFullMembers(cluster);
      return checkRest(cluster);
    }
    if (quota !== undefined) {
      await checkFullDatabase(cluster, schedule, quota);
      return checkRest(cluster);
    }
    if (chance(world.randomFor('stalls'), 120) && schedule.has('stalls')) {
      await checkCommonStalls(cluster, schedule.conditions);
      await recover();
    }

    const [changing, working, onDuty] = [new AbortController(), new AbortController(), new AbortController()];
    const keeper = new User(cluster, 'on-call', onDuty.signal);
    const hasStaleMembers = chance(world.randomFor('stale members'), 400) && schedule.has('stale');
    if (workloads.some(([id]) => id === 'admin' || id === 'guest')) {
      await world.settle('recovery', 30_000, 'adding users', createUsers(cluster.connect(keeper.process)));
      cluster.hasUsers = true;
      if (hasStaleMembers) await checkMissedAuthChanges(keeper, schedule.conditions);
    }
    if (settings.hasLearner && schedule.has('learner')) {
      if (hasStaleMembers) await checkStalledJoin(keeper, schedule.conditions);
      else await world.settle('recovery', 30_000, 'adding a learner', addLearner(keeper));
    }
    const users = workloads.map(
      ([id]) => new User(cluster, id, (id === 'operator' || id === 'runbook' ? changing : working).signal),
    );
    const start = (workload: Workload, user: User): Promise<void> =>
      workload(user).catch((error: unknown) => world.fail('no crash', `${user.name} has failed: ${error}`, error));
    const busy = new Set(users);
    for (const [i, user] of users.entries()) void start(workloads[i]![1], user).then(() => busy.delete(user));
    let isHealed = false;
    void start((user) => onCall(user, () => isHealed), keeper);
    await schedule.runChaos(() => cluster.leader?.host);

    changing.abort();
    await checkHealthyMajority(cluster, schedule, () => working.abort());

    world.note('phase', 'all faults have ended');
    isHealed = true;
    await world.await('calls end', RECOVERY_BOUND_MS, () => [...busy].map(({ name }) => `${name} has not ended`)[0]);
    await recover();
    await world.settle('recovery', 30_000, 'a call to each member', readEverywhere(keeper));
    await world.await('watches', 30_000, () => {
      const missing = [...cluster.checks.calls.watchStreams].map((stream) => stream.missing);
      return [...missing, ...users.flatMap(({ expectations }) => expectations.map((check) => check()))].find(Boolean);
    });

    world.note('phase', 'the clients leave');
    await recover();
    onDuty.abort();
    await world.settle(
      'calls end',
      30_000,
      'closing the clients',
      Promise.all(cluster.clients.map((each) => each.close())),
    );
    await checkRest(cluster);
  },
};

async function checkRest(cluster: Cluster): Promise<void> {
  const { world, checks } = cluster;
  await world.await('calls end', 0, () => [...checks.calls.open.values()].map((call) => `${call} is open`)[0]);
  checks.calls.keyCalls.checkAtMostOnce();
  await world.await('leases', 30_000, () => [...checks.model.leases].map((id) => `lease ${id} has not expired`)[0]);
  await world.await('no leak', 30_000, () =>
    cluster.members.map((each) => leftOver(cluster.hostOf(each))).find(Boolean),
  );
  await checkLeadershipSettles(cluster);
  await world.await('recovery', RECOVERY_BOUND_MS, () => missingForRecovery(cluster));
  await world.settle('equal members', 30_000, 'a comparison', compareMembers(cluster));
  await checkCleanStop(cluster);
}
