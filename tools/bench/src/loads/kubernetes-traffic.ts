import { setTimeout as sleep } from 'node:timers/promises';
import type { Figure } from '../figure.js';
import { revisionOf } from '../key-space.js';
import type { Load, LoadContext, Outcome, PreparedLoad } from '../load.js';
import { percentile } from '../spread.js';
import { ApiServer } from './api-server.js';
import { compactor, KubernetesObjects, type ObjectCounts } from './kubernetes-objects.js';

export interface KubernetesCluster extends ObjectCounts {
  readonly members: number;
  readonly writesPerSecond: number;
  /** Measures the first minute of the members, with their start, instead of warm members. */
  readonly isNew?: boolean;
}

export const KUBERNETES_CLUSTERS: readonly KubernetesCluster[] = [
  { members: 3, nodes: 50, pods: 500, writesPerSecond: 20 },
  { members: 3, nodes: 1000, pods: 5000, writesPerSecond: 130 },
  { members: 3, nodes: 1000, pods: 5000, writesPerSecond: 200 },
  { members: 1, nodes: 1000, pods: 5000, writesPerSecond: 500 },
];

export const TRAFFIC_FIGURES: readonly Figure[] = [
  { name: 'eventP99Ms', title: 'p99 until the watch event', unit: 'ms', better: 'less' },
  { name: 'memberCpuSeconds', title: 'CPU of a member', unit: 's', better: 'less' },
  { name: 'writtenKilobytes', title: 'KB per write in /proc/PID/io', better: 'less' },
  { name: 'memberPeakMegabytes', title: 'peak RSS of a member', unit: 'MB', better: 'less' },
];

const API_SERVERS = 3;
const FILL_LANES = 64;
/** Few, so that the warm-up takes the same paths as single writes, and needs little more memory. */
const WARM_UP_LANES = 4;
const WARM_UP_COMPACTIONS = 10;
const SETTLE_MS = 2000;
const FIRST_MINUTE_SECONDS = 60;
/** Further writes wait here, and that counts as latency. A server that does not keep up would let them time out. */
const MAX_IN_FLIGHT = 500;
/** Kubernetes compacts every five minutes. More often, so that each run has some. */
const MAX_COMPACT_MS = 20_000;
const COMPACTIONS = 3;
const CATCH_UP_MS = 20_000;
/** Node's timers are late by up to this much on an idle machine. Any further delay counts as latency. */
const TIMER_SLACK_MS = 2;

/** Independent writes at an average rate: 60 % leases of nodes, 30 % pods, 10 % events. */
export function kubernetesTraffic(cluster: KubernetesCluster, hasTls: boolean): Load {
  const { members, writesPerSecond } = cluster;
  return {
    name: `kubernetes-${writesPerSecond}${hasTls ? '-tls' : ''}`,
    title: `Kubernetes, ${writesPerSecond} writes/s, ${members} ${members > 1 ? 'members' : 'member'}${hasTls ? ', mTLS' : ''}`,
    setup: { members, tls: hasTls && 'mutual' },
    figures: TRAFFIC_FIGURES,
    prepare: (context) => prepareTraffic(cluster, context),
  };
}

export async function prepareTraffic(
  cluster: KubernetesCluster,
  { server, shape }: LoadContext,
): Promise<PreparedLoad> {
  const { client } = server;
  const members = server.members.map(({ clientUrl, clientTls }) => ({ url: clientUrl, tls: clientTls }));
  const apiServers = await Promise.all(Array.from({ length: API_SERVERS }, () => ApiServer.open(members)));
  const objects = await KubernetesObjects.create(client, { ...cluster, apiServer: apiServers[0]!, lanes: FILL_LANES });
  const { isNew = false } = cluster;
  const seconds = isNew ? FIRST_MINUTE_SECONDS : shape.steadySeconds;
  const warmUpWrites = isNew ? 0 : shape.warmUpWrites;
  const count = Math.ceil(cluster.writesPerSecond * seconds);
  const first = (await revisionOf(client)) + 1 + warmUpWrites;
  /** By revision. An event may come before the response. */
  const [sentAt, watchedAt] = [new Float64Array(count), new Float64Array(count)];
  let missingEvents = API_SERVERS * count;
  for (const [i, each] of apiServers.entries()) {
    await each.watch(members[i % members.length]!, (revision) => {
      // Besides the warm-up, a watch on a lagging follower reports the last of the initial objects.
      if (revision < first) return;
      watchedAt[revision - first] = performance.now();
      missingEvents--;
    });
  }

  const latenciesMs = new Float64Array(count);
  const write = async (i: number, startedAt: number): Promise<void> => {
    const { revision } = await objects.write(apiServers[i % API_SERVERS]!);
    latenciesMs[i] = performance.now() - startedAt;
    sentAt[revision - first] = startedAt;
  };
  const compact = compactor(client);
  await warmUp(warmUpWrites, (i) => objects.write(apiServers[i % API_SERVERS]!), compact);

  const run = async (): Promise<Outcome> => {
    const before = isNew ? { cpuSeconds: 0 } : server.usage();
    const writtenBefore = server.writtenBytes();
    let failure: unknown;
    const pending = new Set<Promise<unknown>>();
    const start = (work: Promise<void>): void => {
      const tracked: Promise<unknown> = work
        .catch((error: unknown) => (failure ??= error))
        .then(() => pending.delete(tracked));
      pending.add(tracked);
    };
    const compactMs = Math.min(MAX_COMPACT_MS, (seconds * 1e3) / (COMPACTIONS + 0.5));
    const compactions = setInterval(() => start(compact()), compactMs);
    const startedAt = performance.now();
    for (let i = 0, dueAt = startedAt; i < count && failure === undefined; i++) {
      // The intervals of a Poisson process.
      dueAt -= (1000 * Math.log(1 - Math.random())) / cluster.writesPerSecond;
      const waitMs = dueAt - performance.now();
      if (waitMs > 0) await sleep(waitMs);
      while (pending.size >= MAX_IN_FLIGHT) await sleep(1);
      start(write(i, Math.min(performance.now(), dueAt + TIMER_SLACK_MS)));
    }
    clearInterval(compactions);
    await Promise.all(pending);
    const endedAt = performance.now();
    if (failure !== undefined) throw failure;
    while (missingEvents > 0 && performance.now() < endedAt + CATCH_UP_MS) await sleep(10);
    if (missingEvents !== 0) throw new Error(`the watches lack ${missingEvents} events`);
    const { cpuSeconds, peakRssBytes } = server.usage();
    return {
      work: { count, seconds: (endedAt - startedAt) / 1e3, latenciesMs: latenciesMs.sort() },
      figures: {
        eventP99Ms: percentile(watchedAt.map((at, i) => at - sentAt[i]!).sort(), 0.99),
        memberCpuSeconds: (cpuSeconds - before.cpuSeconds) / members.length,
        writtenKilobytes: (server.writtenBytes() - writtenBefore) / members.length / count / 1e3,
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

/** Node optimizes a function after a number of calls, so writes without pauses stand for minutes of the traffic. */
async function warmUp(
  writes: number,
  write: (i: number) => Promise<unknown>,
  compact: () => Promise<void>,
): Promise<void> {
  if (writes === 0) return;
  let sent = 0;
  for (let round = 1; round <= WARM_UP_COMPACTIONS; round++) {
    const lane = async (): Promise<void> => {
      while (sent < (writes * round) / WARM_UP_COMPACTIONS) await write(sent++);
    };
    await Promise.all(Array.from({ length: WARM_UP_LANES }, lane));
    await compact();
  }
  // The history of the last round is not left to the run.
  await compact();
  await sleep(SETTLE_MS);
}
