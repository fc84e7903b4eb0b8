import { chance, pick, shuffle } from '@kontiki/sim/internal';
import { strikeDisaster } from '../raft-node/disasters.js';
import { History } from '../raft-node/history.js';
import { LIST_KINDS } from '../raft-node/lists.js';
import { CALL_TIMEOUT_MS, type NodeCluster, NodeHost, peersOf } from '../raft-node/node-host.js';
import { awaitRecovery, awaitWrite, leaderOf, Operator } from '../raft-node/operator.js';
import { CALM_SLIPS, SLIPS } from '../raft-node/slips.js';
import { FAULTS } from '../world/aimed-faults.js';
import type { Scenario } from '../world/scenario.js';
import { Schedule } from '../world/schedule.js';

/** A member then proposes two commands at a time. */
const FEW_BYTES = 200;

/** Programs on `@kontiki/raft/node` that append and read, while an operator changes the members and makes slips. */
export const RAFT_NODE: Scenario = {
  labels: [
    ...Object.keys(FAULTS).map((kind) => `fault ${kind}`),
    ...['propose', 'read', 'addLearner', 'addVoter', 'removeMember'].map((method) => `call ${method}`),
    ...Object.keys({ ...SLIPS, ...CALM_SLIPS }).map((name) => `fault slip: ${name}`),
    ...['new leader', 'snapshot installed', 'snapshot loaded', 'snapshot installed on disk', 'restore interrupted'].map(
      (name) => `branch ${name}`,
    ),
    ...['removed member ends', 'recovery', 'restore', 'unsafe change refused'].map((name) => `branch ${name}`),
    ...['CLUSTER_MISMATCH', 'LOG_LOST', 'INVALID_OPTIONS', 'APPLY_FAILED'].map(
      (code) => `branch stranger ends with ${code}`,
    ),
  ],

  async run(world, plan) {
    const schedule = new Schedule(world, FAULTS, plan);
    const random = world.randomFor('settings');
    const drawn = pick(random, [1, 3, 3, 3, 5]);
    const founders = Array.from({ length: plan.members ?? drawn }, (_, i) => BigInt(i + 1));
    const options = {
      snapshotEveryEntries: pick(random, [5, 30, 10_000]),
      catchUpEntries: pick(random, [0, 3, 50]),
      catchUpDiskBytes: pick(random, [0, 500, 100_000]),
      maxUnappliedBytes: pick(random, [FEW_BYTES, 100_000]),
    };
    const kinds = pick(random, [['memory'], ['disk', 'disk with flush'], LIST_KINDS] as const);
    const cluster: NodeCluster = { world, options, kinds, hosts: [], history: new History(), isWorking: true };
    const nodes = cluster.hosts;
    for (const id of founders) new NodeHost(cluster, { id, peers: peersOf(founders) });
    world.lanes = () =>
      nodes.map(({ node }) => (node === undefined ? '.' : node.status().role === 'leader' ? 'L' : 'f')).join('');
    schedule.conditions.apply();
    for (const { host } of nodes) host.start();

    const operator = new Operator(cluster, schedule.conditions);
    const [hasDisaster, hasOperator, hasSlips] = [chance(random, 200), chance(random, 500), chance(random, 500)];
    if (hasDisaster && schedule.has('disaster')) await strikeDisaster(operator);
    const changes = new AbortController();
    if ((hasOperator || hasDisaster) && schedule.has('operator')) {
      operator.changeMembers(hasSlips && schedule.has('slips') ? SLIPS : {}, changes.signal);
    }
    await schedule.runChaos(() => leaderOf(cluster)?.host);
    changes.abort();
    await awaitRecovery(cluster);
    await checkHealthyMajority(cluster, schedule);
    await awaitRecovery(cluster);
    await operator.awaitRefusals();
    if (chance(random, 500) && schedule.has('calm slip')) await operator.slipCalmly(CALM_SLIPS);

    cluster.isWorking = false;
    await awaitRecovery(cluster);
    const isCalling = ({ node, openCalls }: NodeHost): boolean => node !== undefined && openCalls > 0;
    await world.await(
      'calls end',
      CALL_TIMEOUT_MS + 100,
      () => nodes.filter(isCalling).map(({ id }) => `a call of n${id} is open`)[0],
    );
    const applied = cluster.history.commands.find((command) => cluster.history.refused.has(command));
    if (applied !== undefined)
      world.fail('at most once', `${applied} is applied, although its error has said otherwise`);
    await world.settle('no leak', 10_000, 'closing', Promise.all(nodes.map(({ node }) => node?.close())));
    const open = nodes.flatMap(({ host }) => host.machine.disk.openPaths());
    if (open.length > 0) world.fail('no leak', `${open} is open after close()`);
  },
};

async function checkHealthyMajority(cluster: NodeCluster, schedule: Schedule): Promise<void> {
  const { world, hosts, history } = cluster;
  const voters = (): string => leaderOf(cluster)?.node?.status().confState.voters.join() ?? '';
  const before = voters();
  const healthy = shuffle(world.randomFor('minority'), hosts).filter(
    (each) => each.history === history && before.split(',').includes(String(each.id)),
  );
  const victims = healthy.splice(0, Math.floor((healthy.length - 1) / 2));
  world.note('phase', `only ${victims.map(({ host }) => host.name).join() || 'nobody'} may suffer`);
  schedule.afflict(
    victims.map(({ host }) => host),
    cluster.options.maxUnappliedBytes !== FEW_BYTES,
  );
  await world.pass(1000);
  await awaitWrite(cluster, healthy, () => ![before, ''].includes(voters()));
  schedule.heal();
  world.note('phase', 'all faults have ended');
}
