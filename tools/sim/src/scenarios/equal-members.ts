import type { Client } from '@kontiki/client';
import { kontiki, rpc } from '@kontiki/proto';
import { fromLatin1 } from '@kontiki/std';
import type { Cluster } from '../cluster/cluster.js';
import { attempt, call, type User } from '../workloads/workload.js';

const ALL = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

/** Every member answers with all keys, which the checks on the wire compare with the model. Voters also write. */
export async function readEverywhere(user: User): Promise<void> {
  const { cluster } = user;
  const client = cluster.connect(user.process);
  const { range, put } = rpc.KVDefinition.methods;
  for (const member of cluster.members) {
    const options = { endpoint: cluster.hostOf(member).clientUrl };
    const serve = async (): Promise<unknown> => {
      if (!member.isLearner) await call(client, put, { key: Uint8Array.of(1), value: ALL.key }, options);
      return call(client, range, { ...ALL, serializable: member.isLearner }, options);
    };
    while ((await attempt(serve())) === undefined) await user.think(200);
  }
  await checkUsage(user, client);
}

async function checkUsage(user: User, client: Client): Promise<void> {
  const { world, checks } = user.cluster;
  const request = { separator: fromLatin1('/') };
  let response: kontiki.MeasureUsageResponse | undefined;
  const { measure } = kontiki.UsageDefinition.methods;
  while ((response = await attempt(call(client, measure, request, user.anyVoter()))) === undefined) {
    await user.think(200);
  }
  const { header, entries } = response;
  const found = entries.reduce((sum, { current }) => sum + (current?.count ?? 0), 0);
  const { length } = checks.model.keys.read({ start: '', end: '\uffff' }, header!.revision);
  if (found !== length)
    world.fail('reference model', `the usage at ${header!.revision} has ${found} keys, not ${length}`);
}

/** Members that have applied the same entries have the same history of keys, leases, users and members. */
export async function compareMembers(cluster: Cluster): Promise<void> {
  const { world, checks } = cluster;
  const leases = [...checks.model.leases].sort().join();
  const describing = cluster.members.map(async (listed) => {
    const { name, member } = cluster.hostOf(listed);
    const { store, auth, membership, driver } = member!;
    const members = membership.list().map(({ id, name, isLearner }) => `${id} ${name} ${isLearner}`);
    const { voters, learners } = driver.status().confState;
    const own = membership.list().map(({ id, isLearner }) => (isLearner ? learners : voters).includes(id));
    if (own.includes(false) || own.length !== voters.length + learners.length) {
      world.fail('equal members', `the members of ${name} are not those of its raft`);
    }
    const found = member!.leases
      .list(0)
      .map(({ id }) => id)
      .sort()
      .join();
    if (found !== leases) world.fail('equal members', `${name} has the leases [${found}], not [${leases}]`);
    const state = [store.revision, store.compactedRevision, auth.enabled, auth.revision, members.sort()].join('; ');
    const { hash, compactRevision, hashRevision } = await store.hash();
    return { name, state, hash, span: `${compactRevision} to ${hashRevision}` };
  });
  const [first, ...others] = await Promise.all(describing);
  for (const { name, state, hash, span } of others) {
    if (state !== first!.state) world.fail('equal members', `${first!.name} has ${first!.state}, ${name} ${state}`);
    // An entry may arrive before a member begins its hash.
    if (span === first!.span && hash !== first!.hash)
      world.fail('equal members', `${name} has another hash of ${span}`);
  }
}
