import { until } from '@kontiki-tools/harness';
import type { Figure } from '../figure.js';
import type { Load, Work } from '../load.js';
import type { BenchServer } from '../server.js';
import { percentile } from '../spread.js';
import { Watchers } from '../streams/watchers.js';
import { ApiServer, RESOURCES, type Resource, watchOf } from './api-server.js';
import { compactor, KubernetesObjects, type ObjectCounts } from './kubernetes-objects.js';
import { LARGE_QUOTA, PATIENCE } from './large-keys.js';
import { SAMPLE_EVERY, WatchDelays } from './watch-delays.js';

const IN_FLIGHT = 2000;
const COMPACT_MS = 15_000;

export const WATCH_FIGURES: readonly Figure[] = [
  { name: 'watchP99Ms', title: "p99 from a write's response to its event", unit: 'ms', better: 'less' },
  { name: 'endedWatches', title: 'watches ended by a compaction', better: 'less' },
];

export interface Saturated {
  readonly work: Work;
  readonly figures: { readonly watchP99Ms: number; readonly endedWatches: number };
  readonly generatorCores: number;
}

/** 100,000 nodes and 500,000 pods, with the default of `--keys`, and as many writes as the member takes. */
export const kubernetesLargest: Load = {
  name: 'kubernetes-largest',
  title: 'Kubernetes, largest cluster, saturated',
  setup: { flags: [LARGE_QUOTA] },
  figures: WATCH_FIGURES,
  async prepare({ server, shape }) {
    const objects = await createObjects(server, { nodes: shape.keys / 10, pods: shape.keys / 2 });
    return { run: () => saturate(server, objects, shape.steadySeconds) };
  },
};

export async function createObjects(server: BenchServer, counts: ObjectCounts): Promise<KubernetesObjects> {
  const apiServer = await ApiServer.open([server]);
  try {
    return await KubernetesObjects.create(server.client, { ...counts, apiServer, lanes: IN_FLIGHT });
  } finally {
    apiServer.close();
  }
}

/** One API server writes as fast as it can, watches with previous values, and compacts. */
export async function saturate(server: BenchServer, objects: KubernetesObjects, seconds: number): Promise<Saturated> {
  let failure: unknown;
  const fail = (error: unknown): void => void (failure ??= error);
  const apiServer = await ApiServer.open([server]);
  const watches = new Map(RESOURCES.map((resource) => [resource, new WatchDelays(() => performance.now())]));
  const open = new Map<Resource, Watchers>();
  const watch = async (resource: Resource, startRevision = 0): Promise<void> => {
    const delays = watches.get(resource)!;
    open.get(resource)?.close();
    const watchers = await Watchers.open(server, [[{ ...watchOf(resource), startRevision }]], (revision) =>
      delays.received(revision),
    );
    open.set(resource, watchers);
    watchers.failed.catch((error: Error) => {
      const revision = watchers.compactRevision;
      return revision === undefined ? fail(error) : watch(resource, delays.compacted(revision)).catch(fail);
    });
  };
  const compact = compactor(server.client);
  const compactions = setInterval(() => compact().catch(fail), COMPACT_MS);
  try {
    for (const resource of RESOURCES) await watch(resource);
    const latenciesMs: number[] = [];
    let count = 0;
    const [startedAt, cpuBefore] = [performance.now(), process.cpuUsage()];
    const lane = async (): Promise<void> => {
      for (let sentAt = startedAt; sentAt < startedAt + seconds * 1e3 && failure === undefined; count++) {
        const { resource, revision } = await objects.write(apiServer);
        watches.get(resource)!.answered(revision);
        const now = performance.now();
        if (revision % SAMPLE_EVERY === 0) latenciesMs.push(now - sentAt);
        sentAt = now;
      }
    };
    await Promise.all(Array.from({ length: IN_FLIGHT }, () => lane().catch(fail)));
    const took = (performance.now() - startedAt) / 1e3;
    const { user, system } = process.cpuUsage(cpuBefore);
    clearInterval(compactions);
    const all = [...watches.values()];
    await until(() => failure !== undefined || all.every((each) => each.hasCaughtUp), 'the last events', PATIENCE);
    if (failure !== undefined) throw failure;
    if (all.some(({ missing }) => missing !== 0)) throw new Error('a watch did not get one event for each write');
    return {
      work: { count, seconds: took, latenciesMs: Float64Array.from(latenciesMs).sort() },
      figures: {
        watchP99Ms: percentile(Float64Array.from(all.flatMap(({ delaysMs }) => delaysMs)).sort(), 0.99),
        endedWatches: all.reduce((sum, { ends }) => sum + ends, 0),
      },
      generatorCores: (user + system) / 1e6 / took,
    };
  } finally {
    clearInterval(compactions);
    apiServer.close();
    for (const watchers of open.values()) watchers.close();
  }
}
