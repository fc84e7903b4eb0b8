/**
 * A member that was restored without the others, and its neighbours, must never both serve. The rules of the world
 * `recoveries` are checked throughout. These scripts add which side refuses, and that the remedy of each refusal works.
 */
import { describe, expect, it } from 'vitest';
import { initialClusterOf, Operator } from '../../src/recoveries/operator.js';
import type { Site } from '../../src/recoveries/site.js';
import { saveSnapshot } from '../../src/recoveries/steps.js';
import { World } from '../../src/world/world.js';

/** Longer than any wait of a member, so that a refusal which ends by itself is noticed. */
const LONG_MS = 20_000;

const stateOf = (site: Site) => site.process?.gate?.state;
const nameOnly = (site: Site, named: Site[]) =>
  void (site.clusterFlags = [`--initial-cluster=${initialClusterOf(named)}`]);

/** Runs a script on a cluster of three that serves, and of which a snapshot was saved. */
async function run(seed: number, script: (operator: Operator, sites: [Site, Site, Site]) => Promise<void>) {
  const world = new World(seed);
  const operator = new Operator(world, 3);
  const { sites } = operator;
  operator.clients.process.clock.every(200, () => operator.rules.poll());
  void operator.clients.write();
  const operate = async () => {
    for (const site of sites) nameOnly(site, sites);
    for (const { host } of sites) host.start();
    await expectService(operator, sites);
    await saveSnapshot(operator);
    await operator.wait(1500);
    await script(operator, sites as [Site, Site, Site]);
  };
  try {
    await world.settle('no crash', 600_000, 'the script', operate());
  } finally {
    for (const { machine } of world.hosts.values()) machine.kill();
  }
}

async function restoreAlone(operator: Operator, site: Site) {
  const snapshot = operator.snapshots[0]!;
  await operator.restore(site, snapshot, operator.beginRestore(snapshot, 1, false), [], false);
  // The rules order histories by the time of their restore.
  await operator.wait(100);
}

async function stopAll(operator: Operator, sites: Site[]) {
  for (const site of sites) await operator.stop(site);
}

async function expectService(operator: Operator, sites: Site[]) {
  await operator.until(() => sites.every((site) => operator.serving.includes(site)), LONG_MS);
  await operator.wait(1000);
  expect(sites.map(stateOf)).toEqual(sites.map(() => 'serving'));
}

/** Starts the members, which must not serve for a moment. */
async function expectRefusal(operator: Operator, sites: Site[], state: string) {
  for (const { host } of sites) host.start();
  await operator.until(() => sites.some(({ process }) => process?.gate?.isOpen), LONG_MS);
  expect(sites.map(stateOf)).toEqual(sites.map(() => state));
}

describe.for([1, 2, 3])('seed %i', (seed) => {
  it('it refuses clients while a leader calls it, although its flags name nobody else', () =>
    run(seed, async (operator, [first, second, third]) => {
      await restoreAlone(operator, first);
      nameOnly(first, [first]);
      await expectRefusal(operator, [first], 'restored_alone');
      await expectService(operator, [second, third]);
      // The member that remains goes on calling, but has no leader.
      await operator.stop(second);
      await expectService(operator, [first]);
    }));

  it('it refuses clients if the callers are still electing their leader when it starts', () =>
    run(seed, async (operator, [first, second, third]) => {
      await stopAll(operator, [second, third]);
      await restoreAlone(operator, first);
      nameOnly(first, [first]);
      second.host.start();
      await operator.wait(3000);
      const refusal = expectRefusal(operator, [first], 'restored_alone');
      await operator.wait(1500);
      third.host.start();
      await refusal;
    }));

  it('members that were each restored alone, and so have equal ids, do not both serve', () =>
    run(seed, async (operator, [first, second, third]) => {
      await operator.stop(third);
      for (const site of [first, second]) await restoreAlone(operator, site);
      nameOnly(first, [first]);
      await operator.start(first);
      await expectService(operator, [first]);
      await expectRefusal(operator, [second], 'restored_alone');
      await expectService(operator, [first]);
    }));

  it("that also holds if the second one's flags do not name the first, as with kubeadm", () =>
    run(seed, async (operator, [first, second, third]) => {
      await operator.stop(third);
      for (const site of [first, second]) await restoreAlone(operator, site);
      await operator.start(second);
      await expectService(operator, [second]);
      nameOnly(first, [first]);
      await expectRefusal(operator, [first], 'restored_alone');
      await operator.stop(second);
      await expectService(operator, [first]);
    }));

  it('empty members refuse clients while a member that was restored alone is at the address of the third', () =>
    run(seed, async (operator, [first, ...others]) => {
      await stopAll(operator, others);
      for (const site of others) operator.useNewDirectory(site);
      await restoreAlone(operator, first);
      await operator.start(first);
      await expectService(operator, [first]);
      await expectRefusal(operator, others, 'identity_conflict');
      await expectService(operator, [first]);
      // As the refusal says, to keep their data.
      await stopAll(operator, [first, ...others]);
      for (const site of others) await operator.start(site);
      await expectService(operator, others);
      await operator.start(first);
      await operator.wait(LONG_MS);
      await expectService(operator, others);
    }));
});
