/* What operators do, right and wrong. A step does nothing if the machines are not in a state for it. */
import { chance, pick, shuffle } from '@kontiki/sim/internal';
import type { Operator } from './operator.js';
import type { Site } from './site.js';

/** @param site  one of the cluster's three machines, at random */
type Step = (operator: Operator, site: Site) => Promise<unknown>;

const machinesOf = ({ sites, random }: Operator): Site[] => shuffle(random, sites.slice(0, 3));

function anyServing({ serving, random }: Operator): Site | undefined {
  return serving.length === 0 ? undefined : pick(random, serving);
}

/** With pauses of all lengths between them. */
async function startAll(operator: Operator, sites: readonly Site[]): Promise<void> {
  for (const site of sites) {
    await operator.start(site);
    await operator.wait(pick(operator.random, [0, 0, 500, 4000, 7000]));
  }
}

async function stopAll(operator: Operator): Promise<void> {
  for (const site of operator.sites) await operator.stop(site);
}

export async function saveSnapshot(operator: Operator): Promise<void> {
  const site = anyServing(operator);
  if (site === undefined) return;
  const [history, { revision }] = [site.directory.history!, site.member!.store];
  const bytes = await operator.clients.saveSnapshot(site).catch(() => undefined);
  if (bytes !== undefined) operator.snapshots.push({ bytes, history, revision });
}

async function restart(operator: Operator, site: Site, change: () => unknown = () => {}): Promise<void> {
  await operator.stop(site);
  await operator.wait(pick(operator.random, [0, 3000, 6000]));
  await change();
  await operator.start(site);
}

async function addOthers(operator: Operator): Promise<void> {
  await operator.until(() => operator.serving.length > 0, 8000);
  const member = anyServing(operator);
  for (const site of machinesOf(operator)) {
    const belongs = site.directory.history === member?.directory.history && site.member !== undefined;
    if (member?.member !== undefined && !belongs) await operator.add(site, member);
  }
}

async function force(operator: Operator, site: Site): Promise<void> {
  if (chance(operator.random, 800)) await stopAll(operator);
  await operator.force(site);
  if (chance(operator.random, 400)) await restart(operator, site, () => (site.hasForceFlag = false));
}

/** Changes the directory or a listener, above all of a member whose flag is still set. */
function move(operator: Operator, any: Site): Promise<void> {
  const site = operator.sites.find(({ hasForceFlag }) => hasForceFlag) ?? any;
  return restart(operator, site, async () => {
    if (!site.hasData || chance(operator.random, 400)) {
      site.listenerHost = site.listenerHost === '0.0.0.0' ? '127.0.0.1' : '0.0.0.0';
      return;
    }
    const { path, directory } = site;
    operator.useNewDirectory(site, directory);
    site.directories.delete(path);
    await site.disk.rename(path, site.path);
    await site.disk.syncDirectory('/');
  });
}

/** Each with its weight. */
export const STEPS: Readonly<Record<string, readonly [number, Step]>> = {
  save: [2, saveSnapshot],
  'restore-one': [
    4,
    async (operator, site) => {
      const { random, snapshots } = operator;
      if (snapshots.length === 0) return;
      if (chance(random, 750)) await stopAll(operator);
      const [snapshot, isEtcdutl] = [pick(random, snapshots), chance(random, 400)];
      const history = operator.beginRestore(snapshot, 1, isEtcdutl);
      await operator.restore(site, snapshot, history, chance(random, 500) ? [] : [site], isEtcdutl);
      await startAll(operator, pick(random, [[site], [site, ...machinesOf(operator)], machinesOf(operator)]));
      if (chance(random, 250)) await restart(operator, site, () => operator.wait(5000));
    },
  ],
  'restore-several': [
    2,
    async (operator) => {
      const { random, snapshots } = operator;
      if (snapshots.length === 0) return;
      if (chance(random, 750)) await stopAll(operator);
      const [snapshot, isEtcdutl, sites] = [pick(random, snapshots), chance(random, 300), machinesOf(operator)];
      const history = operator.beginRestore(snapshot, 3, isEtcdutl);
      for (const site of sites.slice(0, pick(random, [1, 2, 3, 3]))) {
        await operator.restore(site, snapshot, history, operator.sites.slice(0, 3), isEtcdutl);
      }
      await startAll(operator, machinesOf(operator));
    },
  ],
  force: [3, force],
  'force-and-add': [
    3,
    async (operator, site) => {
      await force(operator, site);
      await addOthers(operator);
      if (chance(operator.random, 400)) await move(operator, site);
    },
  ],
  'force-nothing': [
    1,
    (operator, site) =>
      restart(operator, site, () => {
        operator.useNewDirectory(site, { isCopy: true });
        site.hasForceFlag = true;
      }).then(() => operator.followRefusal(site)),
  ],
  stop: [2, (operator, site) => operator.stop(site)],
  start: [4, (operator) => startAll(operator, machinesOf(operator))],
  restart: [2, (operator, site) => restart(operator, site)],
  'restart-all': [2, (operator) => stopAll(operator).then(() => startAll(operator, machinesOf(operator)))],
  partition: [
    1,
    async ({ world, rules, sites }, site) => {
      rules.isPartitioned = !rules.isPartitioned;
      rules.networkChangedMs = world.nowMs;
      const others = sites.filter((other) => other !== site).map(({ name }) => name);
      if (rules.isPartitioned) world.simulation.network.partition([site.name], others);
      else world.simulation.network.heal();
    },
  ],
  move: [2, move],
  copy: [2, async (operator, site) => site.hasData && operator.copies.set(site, operator.copy(site))],
  'put-back': [
    2,
    async (operator) => {
      const [site, copy] = pick(operator.random, [...operator.copies, []]);
      if (site !== undefined) await operator.rollBack(site, copy).then(() => operator.start(site));
    },
  ],
  wipe: [1, (operator, site) => operator.rollBack(site).then(() => operator.start(site))],
  clone: [
    1,
    async (operator, site) => {
      const spare = operator.sites[3]!;
      const { member } = site;
      if (!operator.serving.includes(site) || member!.membership.list().length === 1) return;
      if (operator.rules.isPartitioned) return operator.rules.except('A clone starts while its original is down');
      const { files, directory } = operator.copy(site);
      await operator.replaceDirectory(spare, { ...directory, isCopy: true }, files);
      spare.clusterFlags = [];
      await operator.start(spare);
      if (spare.member !== undefined && site.member === member) {
        operator.world.fail('no stop by a stranger', `a clone of ${site.name} runs beside it`);
      }
      await operator.stop(spare);
    },
  ],
  export: [1, (operator, site) => operator.export(site).then(() => operator.start(site))],
  add: [2, addOthers],
  remove: [
    1,
    async (operator, site) => {
      const { member } = anyServing(operator) ?? {};
      const listed = member?.membership.list().find(({ peerUrls }) => peerUrls.includes(site.peerUrl));
      if (listed === undefined || member!.membership.list().length === 1) return;
      await Promise.race([member!.members.remove(listed.id).catch(() => {}), operator.wait(3000)]);
    },
  ],
  follow: [
    4,
    async (operator) => {
      for (const site of machinesOf(operator)) await operator.followRefusal(site);
    },
  ],
  /** A lease becomes idle, and is renewed after a copy or a snapshot was made. */
  lease: [
    1,
    async (operator) => {
      const site = anyServing(operator);
      if (site === undefined) return;
      await operator.clients.grantLease(site).catch(() => {});
      await operator.wait(10_000);
      const copies = operator.serving.map((each) => [each, operator.copy(each)] as const);
      await saveSnapshot(operator);
      await operator.wait(3000);
      await operator.clients.renewLeases(site).catch(() => {});
      if (chance(operator.random, 500)) return;
      await stopAll(operator);
      for (const [each, copy] of copies) await operator.rollBack(each, copy);
      for (const [each] of copies) await operator.start(each);
      await operator.wait(20_000);
    },
  ],
};
