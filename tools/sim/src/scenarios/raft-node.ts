import { RaftError } from '@kontiki/raft';
import { chance, pick, shuffle } from '@kontiki/sim';
import { ElectionSafety } from '../checks/raft/election-safety.js';
import { addressOf, CALL_TIMEOUT_MS, type NodeCluster, NodeHost } from '../raft-node/node-host.js';
import { FAULTS } from '../world/aimed-faults.js';
import type { Scenario } from '../world/scenario.js';
import { Schedule } from '../world/schedule.js';
import type { World } from '../world/world.js';

const MAX_NODES = 7;
const WRITE_BOUND_MS = 15_000;
const RECOVERY_BOUND_MS = 30_000;

/** Programs on `@kontiki/raft/node` that append and read, while members come and go. */
export const RAFT_NODE: Scenario = {
  labels: [
    ...Object.keys(FAULTS).map((kind) => `fault ${kind}`),
    ...['propose', 'read', 'addLearner', 'addVoter', 'removeMember'].map((method) => `call ${method}`),
    ...['new leader', 'snapshot installed', 'snapshot loaded', 'removed member ends'].map((name) => `branch ${name}`),
  ],

  async run(world, plan) {
    const schedule = new Schedule(world, FAULTS, plan);
    const random = world.randomFor('settings');
    const drawn = pick(random, [1, 3, 3, 3, 5]);
    const founders = Array.from({ length: plan.members ?? drawn }, (_, i) => BigInt(i + 1));
    const options = { snapshotEveryEntries: pick(random, [5, 30, 10_000]), catchUpEntries: pick(random, [0, 3, 50]) };
    const [elections, refused] = [new ElectionSafety(), new Set<string>()];
    const cluster: NodeCluster = { world, founders, options, elections, commands: [], refused, isWorking: true };
    const nodes = founders.map((id) => new NodeHost(cluster, id));
    world.lanes = () =>
      nodes.map(({ node }) => (node === undefined ? '.' : node.status().role === 'leader' ? 'L' : 'f')).join('');
    schedule.conditions.apply();
    for (const { host } of nodes) host.start();

    const changes = new AbortController();
    if (chance(random, 500) && schedule.has('operator')) changeMembers(cluster, nodes, schedule, changes.signal);
    await schedule.runChaos(() => leaderOf(nodes)?.host);
    changes.abort();
    await world.await('recovery', RECOVERY_BOUND_MS, () => missingForRecovery(cluster, nodes));
    await checkHealthyMajority(world, nodes, schedule);

    cluster.isWorking = false;
    await world.await('recovery', RECOVERY_BOUND_MS, () => missingForRecovery(cluster, nodes));
    const isCalling = ({ node, openCalls }: NodeHost): boolean => node !== undefined && openCalls > 0;
    await world.await(
      'calls end',
      CALL_TIMEOUT_MS + 100,
      () => nodes.filter(isCalling).map(({ id }) => `a call of n${id} is open`)[0],
    );
    const applied = cluster.commands.find((command) => refused.has(command));
    if (applied !== undefined)
      world.fail('at most once', `${applied} is applied, although its error has said otherwise`);
    await world.settle('no leak', 10_000, 'closing', Promise.all(nodes.map(({ node }) => node?.close())));
    const open = nodes.flatMap(({ host }) => host.machine.disk.openPaths());
    if (open.length > 0) world.fail('no leak', `${open} is open after close()`);
  },
};

/** Of the highest term. */
function leaderOf(nodes: readonly NodeHost[]): NodeHost | undefined {
  const leaders = nodes.filter(({ node }) => node?.status().role === 'leader');
  return leaders.sort((a, b) => b.node!.status().term - a.node!.status().term)[0];
}

function membersOf(nodes: readonly NodeHost[]): readonly NodeHost[] {
  const members = leaderOf(nodes)?.node?.members ?? [];
  return nodes.filter((each) => members.some(({ id }) => id === each.id));
}

function missingForRecovery({ commands, isWorking }: NodeCluster, nodes: readonly NodeHost[]): string | undefined {
  const leader = leaderOf(nodes);
  if (leader === undefined) return 'there is no leader';
  const isWell = ({ node, state }: NodeHost): boolean =>
    node?.status().leader === leader.id && (isWorking || state.length === commands.length);
  return membersOf(nodes).flatMap((each) => (isWell(each) ? [] : `n${each.id} does not keep up`))[0];
}

async function checkHealthyMajority(world: World, nodes: readonly NodeHost[], schedule: Schedule): Promise<void> {
  const voters = (): string => leaderOf(nodes)?.node?.status().confState.voters.join() ?? '';
  const before = voters();
  const healthy = shuffle(world.randomFor('minority'), nodes).filter(({ id }) =>
    before.split(',').includes(String(id)),
  );
  const victims = healthy.splice(0, Math.floor((healthy.length - 1) / 2));
  world.note('phase', `only ${victims.map(({ host }) => host.name).join() || 'nobody'} may suffer`);
  schedule.afflict(victims.map(({ host }) => host));
  await world.pass(1000);
  let isWritten = false;
  await world.await('healthy majority', WRITE_BOUND_MS, () => {
    for (const each of healthy)
      if (each.node !== undefined) void each.append(each.node).then((ok) => (isWritten ||= ok));
    return isWritten || ![before, ''].includes(voters()) ? undefined : 'no command is acknowledged';
  });
  schedule.heal();
  world.note('phase', 'all faults have ended');
}

/** Changes are made through any node. At least two voters stay. */
function changeMembers(cluster: NodeCluster, nodes: NodeHost[], schedule: Schedule, signal: AbortSignal): void {
  const { world } = cluster;
  const random = world.randomFor('operator');
  const leaving = new Set<bigint>();
  const step = (): void => {
    if (signal.aborted) return;
    world.after(random.int(2500), step);
    const { node } = pick(random, nodes);
    if (node === undefined || node.members.length === 0) return;
    const { id, learner } = pick(random, node.members);
    const staying = node.members.filter((each) => !each.learner && !leaving.has(each.id));
    const change = (method: string, of: bigint, calling: Promise<void>): void => {
      world.note('operator', `${method} n${of}`);
      calling.then(
        () => world.count(`call ${method}`),
        (error: unknown) => error instanceof RaftError || Promise.reject(error),
      );
    };
    if (learner && !leaving.has(id)) change('addVoter', id, node.addVoter(id));
    else if (staying.length >= 3 && chance(random, 500)) {
      leaving.add(id);
      change('removeMember', id, node.removeMember(id));
    } else if (chance(random, 300)) node.transferLeadership(id);
    else if (nodes.length < MAX_NODES) {
      const added = new NodeHost(cluster, BigInt(nodes.length + 1));
      nodes.push(added);
      schedule.conditions.apply();
      added.host.start();
      change('addLearner', added.id, node.addLearner(added.id, addressOf(added.id)));
    }
  };
  world.after(random.int(2500), step);
}
