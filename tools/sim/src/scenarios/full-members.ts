/* Members that clients fill until they refuse writes for lack of memory. */
import type { Client } from '@kontiki/client';
import { rpc } from '@kontiki/proto';
import { between, pick } from '@kontiki/sim/internal';
import { fromLatin1, messageOf, type Random } from '@kontiki/std';
import type { Cluster } from '../cluster/cluster.js';
import type { Settings } from '../cluster/settings.js';
import { call, User } from '../workloads/workload.js';
import { missingForRecovery, RECOVERY_BOUND_MS } from './liveness.js';

const { put, deleteRange, compact } = rpc.KVDefinition.methods;
const NODE_LEASE = '/registry/leases/kube-node-lease/a';
const NAMESPACE = '/registry/namespaces/a';
const POD = '/registry/pods/a/a';
const MAX_PUTS = 1000;

/** A budget that about a hundred keys fill. Only clients compact. */
export function withSmallBudget(settings: Settings, random: Random): Settings {
  return {
    ...settings,
    flags: [...settings.flags, '--memory-budget=128MiB', '--auto-compaction-retention=0'],
    limits: { ...settings.limits, memoryCostFactor: between(random, 2000, 3000) },
    priorities: [],
  };
}

/**
 * Fills the members up to a random memory state. Kubernetes can stay up and delete a namespace, members agree, a restart
 * admits no more than before, and deleting and compacting ends every refusal.
 */
export async function checkFullMembers(cluster: Cluster): Promise<void> {
  const { world, hosts } = cluster;
  const user = new User(cluster, 'filler', new AbortController().signal);
  const client = cluster.connect(user.process, { timeout: 20_000 });
  const step = <T>(what: string, work: Promise<T>): Promise<T> => world.settle('memory policy', 300_000, what, work);
  const allAre = (state: string): Promise<void> =>
    world.await('memory policy', RECOVERY_BOUND_MS, () => {
      const other = hosts.find(
        ({ member, running }) =>
          !running?.isServing ||
          member?.leadership.leader !== cluster.leader?.id ||
          member?.memory?.state !== state ||
          member.trouble.has('low_memory') === (state === 'normal'),
      );
      return other && `${other.name} is ${other.member?.memory?.state}, not ${state}`;
    });
  const stages: readonly (readonly [state: string, keyOf: (i: number) => string])[] = [
    ['full', (i) => `/registry/secrets/b/${i}`],
    ['critical', () => '/registry/secrets/b/0'],
    ['exhausted', () => NODE_LEASE],
  ];
  const last = user.random.int(stages.length);

  for (const key of [NODE_LEASE, NAMESPACE, POD]) await step('a put', write(client, key));
  for (const [state, keyOf] of stages.slice(0, last + 1)) {
    await step(`filling until ${state}`, fill(client, keyOf));
    await allAre(state);
    world.count(`branch memory ${state}`);
  }

  const [state, keyOf] = stages[last]!;
  const restarted = pick(user.random, hosts);
  restarted.host.end(pick(user.random, ['kill', 'power cut'] as const));
  await world.pass(10_000);
  await allAre(state);
  const direct = cluster.connect(user.process, { endpoints: restarted.clientUrl });
  if (await step('a put after a restart', isAdmitted(direct, keyOf(MAX_PUTS))))
    world.fail('memory policy', `${restarted.name} admits more after a restart`);

  if (state !== 'exhausted') await step(`Kubernetes on a ${state} member`, runKubernetes(direct, state === 'full'));
  await step('deleting and compacting', cleanUp(direct));
  await allAre('normal');
  await world.await('recovery', RECOVERY_BOUND_MS, () => missingForRecovery(cluster));
  await step('a put after the cleanup', write(direct, 'new'));
  await step('closing the clients', Promise.all([client.close(), direct.close()]));

  function write(to: Client, key: string, lease = 0n): Promise<rpc.PutResponse> {
    return call(to, put, { key: fromLatin1(key), value: fromLatin1(user.uniqueValue()), lease });
  }

  async function isAdmitted(to: Client, key: string): Promise<boolean> {
    try {
      await write(to, key);
      return true;
    } catch (error) {
      if (messageOf(error).includes('at its memory budget')) return false;
      throw error;
    }
  }

  async function fill(to: Client, key: (i: number) => string): Promise<void> {
    for (let i = 0; await isAdmitted(to, key(i)); i++) if (i === MAX_PUTS) throw new Error('no put is refused');
  }

  async function runKubernetes(to: Client, updatesObjects: boolean): Promise<void> {
    const { ID } = await call(to, rpc.LeaseDefinition.methods.leaseGrant, { ID: 1n, TTL: 15 });
    await write(to, '/registry/masterleases/10.0.0.1', ID);
    for (const key of [NODE_LEASE, NAMESPACE, ...(updatesObjects ? [POD] : [])]) await write(to, key);
    for (const key of [POD, NAMESPACE]) await call(to, deleteRange, { key: fromLatin1(key) });
  }

  async function cleanUp(to: Client): Promise<void> {
    await write(to, 'compact_rev_key');
    const { header } = await call(to, deleteRange, { key: fromLatin1('/'), rangeEnd: fromLatin1('0') });
    await call(to, compact, { revision: header!.revision });
  }
}
