import { setTimeout as sleep } from 'node:timers/promises';
import { answered, randomValue, revisionOf } from '../key-space.js';
import type { Load, LoadContext, Outcome, PreparedLoad } from '../load.js';
import { percentile } from '../spread.js';
import { ApiServer, type StoredObject } from './api-server.js';

export interface KubernetesCluster {
  readonly members: number;
  readonly nodes: number;
  readonly pods: number;
  readonly writesPerSecond: number;
}

export const KUBERNETES_CLUSTERS: readonly KubernetesCluster[] = [
  { members: 3, nodes: 50, pods: 500, writesPerSecond: 20 },
  { members: 3, nodes: 1000, pods: 5000, writesPerSecond: 200 },
  { members: 1, nodes: 1000, pods: 5000, writesPerSecond: 500 },
];

const API_SERVERS = 3;
const BYTES = { node: 500, pod: 4000, event: 600 };
const FILL_LANES = 64;
/** Kubernetes compacts every five minutes. More often, so that each run has several. */
const COMPACT_MS = 20_000;
const CATCH_UP_MS = 20_000;
const NOISE = randomValue(2 ** 20);

/** Writes at a fixed rate, from the start of the members on: 60 % leases of nodes, 30 % pods, 10 % events. */
export function kubernetesTraffic(cluster: KubernetesCluster, hasTls: boolean): Load {
  const { members, writesPerSecond } = cluster;
  return {
    name: `kubernetes-${writesPerSecond}${hasTls ? '-tls' : ''}`,
    title: `Kubernetes, ${writesPerSecond} writes/s, ${members} ${members > 1 ? 'members' : 'member'}${hasTls ? ', mTLS' : ''}`,
    setup: { members, tls: hasTls && 'mutual' },
    runsMax: 3,
    figures: [
      { name: 'eventP99Ms', title: 'p99 from a write to its event', unit: 'ms', better: 'less' },
      { name: 'memberCpuSeconds', title: 'CPU time of a member since its start', unit: 's', better: 'less' },
      { name: 'memberPeakMegabytes', title: 'peak RSS of a member', unit: 'MB', better: 'less' },
    ],
    prepare: (context) => prepare(cluster, context),
  };
}

function noise(bytes: number): Uint8Array {
  const at = Math.floor(Math.random() * (NOISE.length - bytes));
  return NOISE.subarray(at, at + bytes);
}

async function prepare(cluster: KubernetesCluster, { server, shape }: LoadContext): Promise<PreparedLoad> {
  const { client } = server;
  const members = server.members.map(({ clientUrl, clientTls }) => ({ url: clientUrl, tls: clientTls }));
  const apiServers = await Promise.all(Array.from({ length: API_SERVERS }, () => ApiServer.open(members)));
  const nodes = await create(apiServers[0]!, 'leases/kube-node-lease/pool', cluster.nodes, BYTES.node);
  const pods = await create(apiServers[0]!, 'pods/team', cluster.pods, BYTES.pod);
  const lease = answered(await client.lease.leaseGrant({ TTL: 3600 + Math.ceil(shape.steadySeconds) })).ID;
  const count = Math.ceil(cluster.writesPerSecond * shape.steadySeconds);
  const first = (await revisionOf(client)) + 1;
  /** By revision. An event may come before the response. */
  const [sentAt, watchedAt] = [new Float64Array(count), new Float64Array(count)];
  for (const [i, each] of apiServers.entries()) {
    await each.watch(
      members[i % members.length]!,
      (revision) => void (watchedAt[revision - first] = performance.now()),
    );
  }

  const latenciesMs = new Float64Array(count);
  /** An object is in its list only while it has no update in flight. */
  const write = async (i: number): Promise<void> => {
    const [idle, bytes] = i % 10 < 6 ? [nodes, BYTES.node] : i % 10 < 9 ? [pods, BYTES.pod] : [[], BYTES.event];
    const [taken] = idle.splice(Math.floor(Math.random() * idle.length), 1);
    const object = taken ?? { key: Buffer.from(`/registry/events/team-${i % 200}/web.${i}`), modRevision: 0, lease };
    const startedAt = performance.now();
    await apiServers[i % API_SERVERS]!.update(object, noise(bytes));
    latenciesMs[i] = performance.now() - startedAt;
    sentAt[object.modRevision - first] = startedAt;
    if (taken !== undefined) (idle as StoredObject[]).push(taken);
  };
  let compactable = 0;
  const compact = async (): Promise<void> => {
    const revision = compactable;
    compactable = await revisionOf(client);
    if (revision > 0) answered(await client.kv.compact({ revision }));
  };
  const missingEvents = (): number => apiServers.reduce((sum, { events }) => sum + count - events, 0);

  const run = async (): Promise<Outcome> => {
    let failure: unknown;
    const pending = new Set<Promise<unknown>>();
    const start = (work: Promise<void>): void => {
      const tracked: Promise<unknown> = work
        .catch((error: unknown) => (failure ??= error))
        .then(() => pending.delete(tracked));
      pending.add(tracked);
    };
    const compactions = setInterval(() => start(compact()), COMPACT_MS);
    const startedAt = performance.now();
    for (let i = 0; i < count && failure === undefined; i++) {
      const waitMs = startedAt + (1000 * i) / cluster.writesPerSecond - performance.now();
      if (waitMs > 0) await sleep(waitMs);
      start(write(i));
    }
    clearInterval(compactions);
    await Promise.all(pending);
    const endedAt = performance.now();
    if (failure !== undefined) throw failure;
    while (missingEvents() > 0 && performance.now() < endedAt + CATCH_UP_MS) await sleep(10);
    if (missingEvents() !== 0) throw new Error(`the watches lack ${missingEvents()} events`);
    const { cpuSeconds, peakRssBytes } = server.usage();
    return {
      work: { count, seconds: (endedAt - startedAt) / 1e3, latenciesMs: latenciesMs.sort() },
      figures: {
        eventP99Ms: percentile(watchedAt.map((at, i) => at - sentAt[i]!).sort(), 0.99),
        memberCpuSeconds: cpuSeconds / members.length,
        memberPeakMegabytes: peakRssBytes / members.length / 1e6,
      },
    };
  };
  return {
    run,
    close() {
      for (const each of apiServers) each.close();
    },
  };
}

async function create(apiServer: ApiServer, folder: string, count: number, bytes: number): Promise<StoredObject[]> {
  const objects = Array.from({ length: count }, (_, i) => ({
    key: Buffer.from(`/registry/${folder}-${i % 200}/object-${i}`),
    modRevision: 0,
  }));
  const rest = objects.values();
  const lane = async (): Promise<void> => {
    for (const object of rest) await apiServer.update(object, noise(bytes));
  };
  await Promise.all(Array.from({ length: FILL_LANES }, lane));
  return objects;
}
