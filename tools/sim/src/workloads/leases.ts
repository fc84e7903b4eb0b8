import type { Lease } from '@kontiki/client';
import { election as elections, lock } from '@kontiki/client/recipes';
import { decodeRequest } from '@kontiki/datadir';
import { election, lock as locks, rpc } from '@kontiki/proto';
import { between, chance, pick } from '@kontiki/sim/internal';
import { fromLatin1 } from '@kontiki/std';
import type { Cluster } from '../cluster/cluster.js';
import { attempt, call, callStream, type User } from './workload.js';

const LEASE = rpc.LeaseDefinition.methods;
const LOCK = locks.LockDefinition.methods;
const ELECTION = election.ElectionDefinition.methods;

/** Leases that are renewed for a while, and then revoked or left to expire. */
export async function leases(user: User): Promise<void> {
  const { random, cluster } = user;
  const client = user.connect();
  const held: Lease[] = [];
  await user.repeat(1200, async () => {
    const kind = held.length === 0 ? 0 : random.int(6);
    if (kind < 2 && held.length < 4) {
      const lease = await client.lease({ ttl: `${between(random, 1, 3)}s` as const, keepAlive: chance(random, 800) });
      held.push(lease);
      lease.signal.addEventListener('abort', () => {
        if (held.includes(lease)) cluster.world.count('branch lease lost');
      });
      return client.put(`l/${random.int(3)}`, user.uniqueValue(), { lease });
    }
    if (kind < 4) return pick(random, held).status({ keys: true });
    if (kind < 5) return client.leases.list();
    const lease = held.shift()!;
    await lease.revoke();
    if (!lease.signal.aborted) cluster.world.fail('leases', `the holder of the revoked lease ${lease.id} is not told`);
    return undefined;
  });
}

/** Renewals at any member, also just when the lease expires and after its end. The checks on the wire judge them. */
export async function renewals(user: User): Promise<void> {
  const { random, cluster } = user;
  const client = user.connect({ requireLeader: false });
  const ids: bigint[] = [];
  const renew = (ID: bigint, at = user.anyVoter()): Promise<unknown> =>
    attempt(callStream(user, client, LEASE.leaseKeepAlive, { ID }, 1, at));
  const revoking = new Set<bigint>();
  cluster.checks.raft.onWrite = ({ kind, data }) => {
    const id = kind === 'normal' && data.length > 0 ? decodeRequest(data)?.leaseRevoke?.ID : undefined;
    if (id === undefined || revoking.has(id) || user.signal.aborted) return;
    revoking.add(id);
    void renew(id);
  };
  await user.overlap(pick(random, [120, 400]), async () => {
    if (ids.length === 0 || chance(random, 200)) {
      const request = { ID: 1n + (random.bits64() >> 2n), TTL: between(random, 1, 2) };
      await call(client, LEASE.leaseGrant, request, user.anyVoter());
      return ids.splice(0, ids.push(request.ID) - 3);
    }
    const ID = pick(random, ids);
    if (chance(random, 800)) return renew(ID);
    await call(client, LEASE.leaseRevoke, { ID }, user.anyVoter());
    return Promise.all(cluster.voters.map((voter) => renew(ID, { endpoint: cluster.hostOf(voter).clientUrl })));
  });
}

interface Holder {
  readonly user: string;
  readonly signal: AbortSignal;
  readonly fencingToken: number;
}

/** The last holder of each name. */
const holders = new WeakMap<Cluster, Map<string, Holder & { isReleased: boolean }>>();

/**
 * The locks and elections of the typed client. Whoever has not been told of the loss of a lock is its only holder, as
 * long as the clocks have one rate; fencing tokens grow in any case.
 */
export async function recipes(user: User, clocksDrift: boolean): Promise<void> {
  const { random, cluster } = user;
  const { world } = cluster;
  const client = user.connect();
  const last = holders.get(cluster) ?? new Map();
  holders.set(cluster, last);
  await user.repeat(500, async () => {
    const name = chance(random, 700) ? 'lock' : 'office';
    const options = { ttl: `${between(random, 1, 3)}s` as const, signal: user.signal };
    const held = await (name === 'lock'
      ? lock(client, name, options)
      : elections(client, name).campaign(user.name, options));
    const holder = { user: user.name, signal: held.signal, fencingToken: held.fencingToken, isReleased: false };
    const before = last.get(name);
    if (!held.signal.aborted) {
      last.set(name, holder);
      if (before?.isReleased === false && before.signal.aborted) world.count('branch lock taken over');
      const isShared = before?.isReleased === false && !before.signal.aborted;
      if (!clocksDrift && (isShared || holder.fencingToken <= (before?.fencingToken ?? 0))) {
        world.fail(
          'one holder',
          `${user.name} holds ${name} with the token ${held.fencingToken}, and so does ${before.user}`,
        );
      }
    }
    await user.think(pick(random, [300, 4000]));
    await attempt(
      client
        .txn()
        .if(() => [held.guard])
        .then((op) => [op.put(`fenced/${name}`, String(held.fencingToken))])
        .commit(),
    );
    holder.isReleased = true;
    await held[Symbol.asyncDispose]();
  });
  user.expectations.push(() => {
    for (const { now, before } of cluster.checks.model.keys.changes.flat()) {
      if (!now.key.startsWith('fenced/') || Number(now.value) >= Number(before?.value ?? 0)) continue;
      world.fail('one holder', `${now.key} is written with the token ${now.value} after ${before!.value}`);
    }
    return undefined;
  });
}

/** The Lock and Election services of the server. Some leases end while their candidates wait. */
export async function lockServices(user: User): Promise<void> {
  const { random } = user;
  const client = user.connect();
  await user.repeat(400, async () => {
    const lease = await client.lease({ ttl: `${between(random, 1, 3)}s` as const, keepAlive: chance(random, 600) });
    const waiting = { timeout: 6000, signal: user.signal };
    try {
      if (chance(random, 500)) {
        const { key } = await call(client, LOCK.lock, { name: fromLatin1('served-lock'), lease: lease.id }, waiting);
        await user.think(3000);
        return await call(client, LOCK.unlock, { key });
      }
      const [name, value] = [fromLatin1('served-office'), fromLatin1(user.name)];
      const { leader } = await call(client, ELECTION.campaign, { name, value, lease: lease.id }, waiting);
      await call(client, ELECTION.proclaim, { leader, value });
      await call(client, ELECTION.leader, { name });
      await callStream(user, client, ELECTION.observe, { name }, 1);
      await user.think(3000);
      return await call(client, ELECTION.resign, { leader });
    } finally {
      await attempt(lease.revoke());
    }
  });
}
