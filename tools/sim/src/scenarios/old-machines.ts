import { createClient } from '@kontiki/client';
import { between, pick } from '@kontiki/sim/internal';
import { pause } from '@kontiki/std';
import { ClusterChecks } from '../checks/cluster-checks.js';
import { GrpcChannel } from '../cluster/grpc-channel.js';
import { MemberHost, peerUrlOf } from '../cluster/member-host.js';
import { drawSettings } from '../cluster/settings.js';
import { FAULTS } from '../world/aimed-faults.js';
import { startClientProcess } from '../world/host.js';
import type { Scenario } from '../world/scenario.js';
import { Schedule } from '../world/schedule.js';
import type { World } from '../world/world.js';

const BOUND_MS = 60_000;

/**
 * A cluster is created again with the same flags, with faults during its first election. Then members of the earlier
 * cluster return, amid faults too. Each side is checked against its own history, and no member may stop.
 */
export const OLD_MACHINES: Scenario = {
  labels: [],

  async run(world, plan) {
    const schedule = new Schedule(world, FAULTS, plan);
    const random = world.randomFor('settings');
    const settings = drawSettings(random);
    const names = Array.from({ length: pick(random, [3, 3, 5]) }, (_, i) => `m${i + 1}`);
    const flags = [`--initial-cluster=${names.map((name) => `${name}=${peerUrlOf(name)}`).join()}`];
    const oldChecks = new ClusterChecks(world, names.length, 1);
    const earlier = names.map((name) => new MemberHost(world, name, settings, oldChecks, () => flags));
    schedule.conditions.apply();
    for (const { host } of earlier) host.start();
    await fill(world, earlier, 'old', between(random, 1, 60));
    for (const { host } of earlier) {
      host.isDisabled = true;
      host.end('power cut');
    }

    const forgotten = earlier.slice(0, between(random, 1, (names.length - 1) / 2));
    const current = earlier.slice(forgotten.length);
    const newChecks = new ClusterChecks(world, names.length, 1);
    for (const each of current) {
      each.ownChecks = newChecks;
      each.host.machine.disk.wipe();
      each.host.isDisabled = false;
      each.host.start();
    }
    const leader = (): MemberHost['host'] | undefined =>
      current.find(({ member }) => member?.leadership.isLeader)?.host;
    world.note('phase', 'the cluster is created again');
    await schedule.runChaos(leader);
    const newKeys = between(random, 1, 30);
    await fill(world, current, 'new', newKeys);

    world.note('phase', 'the old machines return');
    for (const { host } of forgotten) {
      world.after(random.int(6000), () => {
        host.isDisabled = false;
        host.start();
      });
    }
    await schedule.runChaos(leader);
    await fill(world, current, 'new', newKeys + 1);
    await world.await('one cluster', BOUND_MS, () =>
      [
        ...current.map((each) => unexpectedState(each, 'old0', forgotten)),
        ...forgotten.map((each) => unexpectedState(each, 'new0', current)),
      ].find(Boolean),
    );
  },
};

/** Writes keys, and waits until each member has stored them. */
async function fill(world: World, hosts: readonly MemberHost[], prefix: string, count: number): Promise<void> {
  const process = startClientProcess(world, `${prefix}-writer-${count}`);
  const client = createClient({
    endpoints: hosts.map(({ clientUrl }) => clientUrl),
    clock: process.clock,
    random: process.random,
    transport: ({ address }) => new GrpcChannel(process, address),
  });
  const write = async (): Promise<void> => {
    for (let n = 0; n < count;) {
      // An election, or the alarm of a disk that was full, may not be over yet.
      await client.put(`${prefix}${n}`, 'value').then(
        () => n++,
        () => pause(process.clock, 200),
      );
    }
    await client.close();
  };
  await world.settle('healthy majority', BOUND_MS, `writing the ${prefix} keys`, write());
  await world.await('recovery', BOUND_MS, () => {
    const late = hosts.find(({ running, member }) => !running?.isServing || member?.store.size !== count);
    return late && `${late.name} does not serve ${count} keys`;
  });
  await world.simulation.run(world.nowMs + 1000, () => false);
}

function unexpectedState(
  { name, member }: MemberHost,
  foreignKey: string,
  others: readonly MemberHost[],
): string | undefined {
  if (member === undefined || member.store.paused) return `${name} does not run`;
  if (member.store.modRevision(foreignKey) > 0) return `${name} has a key of the other cluster`;
  const reported = member.peerGuard.conflicts.map(({ peerUrl }) => peerUrl).sort();
  return reported.join() === others.map(({ peerUrl }) => peerUrl).join() ? undefined : `${name} rejects [${reported}]`;
}
