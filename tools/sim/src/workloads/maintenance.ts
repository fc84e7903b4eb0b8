import { health, kontiki, rpc } from '@kontiki/proto';
import { pick } from '@kontiki/sim/internal';
import { call, callStream, type User } from './workload.js';

const MAINTENANCE = rpc.MaintenanceDefinition.methods;
const HEALTH = health.HealthDefinition.methods;

/** What monitoring and runbooks do to single members, without changing who they are. */
export async function maintenance(user: User): Promise<void> {
  const { random, cluster } = user;
  const { world, checks } = cluster;
  const client = user.connect();
  /** By revision and compacted revision. */
  const hashes = new Map<string, number>();
  const compareHashes = async (): Promise<void> => {
    const revision = Math.max(1, checks.model.keys.revision - 1 - random.int(5));
    for (const member of cluster.members) {
      const { name, clientUrl: endpoint } = cluster.hostOf(member);
      const { hash, compactRevision } = await call(client, MAINTENANCE.hashKV, { revision }, { endpoint });
      const at = `revision ${revision}, compacted at ${compactRevision}`;
      if ((hashes.get(at) ?? hash) !== hash) world.fail('equal members', `${name} has another hash of ${at}`);
      hashes.set(at, hash);
    }
  };
  await user.repeat(1500, () => {
    const host = cluster.hostOf(pick(random, cluster.members));
    const at = { endpoint: host.clientUrl };
    const steps: readonly (() => Promise<unknown>)[] = [
      compareHashes,
      () => Promise.all([client.maintenance.status(at), client.maintenance.alarms(), client.cluster.members()]),
      () => Promise.all([call(client, HEALTH.check, {}, at), call(client, HEALTH.list, {}, at)]),
      () => Promise.all([callStream(user, client, HEALTH.watch, {}, 1), call(client, MAINTENANCE.hash, {}, at)]),
      () => call(client, kontiki.RebuildsDefinition.methods.list, {}, at),
      () => client.maintenance.downgrade('validate', '3.6'),
      () => client.maintenance.defragment(host.clientUrl, { timeout: 5000 }),
      () => callStream(user, client, MAINTENANCE.snapshot, {}, pick(random, [1, Number.POSITIVE_INFINITY])),
      () => {
        const request = { targetID: pick(random, cluster.voters).id };
        return call(client, MAINTENANCE.moveLeader, request, { endpoint: (cluster.leader ?? host).clientUrl });
      },
      async () => {
        world.note(user.name, `restarts ${host.name}`);
        if (host.running?.isServing === true) void host.stop();
      },
    ];
    return pick(random, steps)();
  });
}
