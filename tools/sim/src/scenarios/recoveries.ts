import { between, pick } from '@kontiki/sim/internal';
import { initialClusterOf, Operator } from '../recoveries/operator.js';
import { STEPS, saveSnapshot } from '../recoveries/steps.js';
import type { Plan, Scenario } from '../world/scenario.js';

const POLL_MS = 200;
const RECOVERY_MS = 30_000;
const RUN_MS = 1_800_000;

/**
 * An operator restores, forces, copies, moves and restarts members in a random order, while clients write. Afterwards a
 * recovery by the book must still lead to a cluster that serves.
 */
export const RECOVERIES: Scenario = {
  labels: [
    ...Object.keys(STEPS).map((kind) => `step ${kind}`),
    ...['delete', 'remove the flag', 'check the directory'].map((kind) => `remedy ${kind}`),
  ],

  async run(world, plan) {
    const operator = new Operator(world, 4);
    world.lanes = () => operator.sites.map(({ lane }) => lane).join('');
    operator.clients.process.clock.every(POLL_MS, () => operator.rules.poll());
    void operator.clients.write();
    await world.settle('no crash', RUN_MS, 'the operator', operate(operator, plan));
  },
};

async function operate(operator: Operator, { only, members }: Plan): Promise<void> {
  const { world, sites } = operator;
  const random = world.randomFor('steps');
  const founders = sites.slice(0, members ?? pick(random, [1, 3, 3, 3]));
  for (const site of sites.slice(0, 3)) {
    const isFounder = founders.includes(site);
    const named = initialClusterOf(isFounder ? founders : [...founders, site]);
    site.clusterFlags = [`--initial-cluster=${named}`, `--initial-cluster-state=${isFounder ? 'new' : 'existing'}`];
  }
  for (const { host } of founders) host.start();
  await expectWrites(operator);
  await operator.wait(1000);
  await saveSnapshot(operator);
  await operator.wait(1500);

  const kinds = Object.entries(STEPS).flatMap(([kind, [weight]]) => Array<string>(weight).fill(kind));
  for (let n = 1, count = between(random, 2, 7); n <= count; n++) {
    const kind = pick(random, kinds);
    const id = `${n}-${kind}`;
    if (only?.includes(id) === false) continue;
    world.items.push(id);
    world.count(`step ${kind}`);
    operator.random = world.randomFor(id);
    const site = pick(operator.random, sites.slice(0, 3));
    world.note('step', `${id} ${site.name}`);
    await STEPS[kind]![1](operator, site);
    await operator.wait(pick(operator.random, [0, 1000, 4000, 7000]));
  }

  world.note('phase', 'a recovery by the book');
  operator.random = world.randomFor('recovery');
  world.simulation.network.heal();
  Object.assign(operator.rules, { isPartitioned: false, networkChangedMs: world.nowMs });
  for (const site of sites) await operator.stop(site);
  const [site, snapshot] = [pick(operator.random, sites.slice(0, 3)), operator.snapshots.at(-1)!];
  if (site.hasData && site.directory.revision > 1) await operator.force(site);
  if (site.member === undefined) {
    await operator.restore(site, snapshot, operator.beginRestore(snapshot, 1, false), [site], false);
    await operator.start(site);
  }
  await expectWrites(operator);
}

async function expectWrites(operator: Operator): Promise<void> {
  const count = (): number => operator.rules.histories.reduce((sum, { writes }) => sum + writes.length, 0);
  const before = count();
  if (!(await operator.until(() => count() > before, RECOVERY_MS))) operator.world.fail('recovery', 'nobody serves');
}
