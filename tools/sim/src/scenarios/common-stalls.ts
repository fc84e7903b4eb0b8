import { between } from '@kontiki/sim/internal';
import type { Cluster } from '../cluster/cluster.js';
import { attempt, User } from '../workloads/workload.js';
import type { Conditions } from '../world/conditions.js';

const STALLS = 2;
const STEP_MS = 100;

/** The disks of a sound cluster stall together while clients write. The leader must stay, and a voter be ready. */
export async function checkCommonStalls(cluster: Cluster, conditions: Conditions): Promise<void> {
  const { world } = cluster;
  const random = world.randomFor('common stalls');
  world.note('phase', 'all disks stall together');
  world.count('branch all disks stall');
  const done = new AbortController();
  const writer = new User(cluster, 'writer', done.signal);
  const client = cluster.connect(writer.process);
  const writes: Promise<unknown>[] = [];
  // A member notices a stall only if it has something to write.
  void writer.repeat(100, async () => void writes.push(attempt(client.put('probe', writer.uniqueValue()))));
  const stopListening = world.onBranch(({ name }, branch) => {
    if (branch === 'hand-over in trouble') world.fail('common trouble', `${name} hands over`);
  });
  const watch = async (ms: number): Promise<void> => {
    for (let passedMs = 0; passedMs < ms; passedMs += STEP_MS) {
      await world.pass(STEP_MS);
      const isReady = cluster.voters.some((voter) => !cluster.hostOf(voter).member?.autopilot.reasonsToAvoid.length);
      if (!isReady) world.fail('common trouble', 'no voter is ready');
    }
  };
  await watch(500);
  for (let i = 0; i < STALLS; i++) {
    const thaw = conditions.freeze([...world.hosts.values()]);
    await watch(between(random, 900, 3000));
    thaw();
    await watch(between(random, 300, 2000));
  }
  stopListening();
  done.abort();
  await world.settle('calls end', 60_000, 'the writes during the stalls', Promise.all(writes));
}
