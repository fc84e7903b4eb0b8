import { execFile } from 'node:child_process';
import { existsSync, readdirSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Figure, Figures } from '../figure.js';
import { revisionOf } from '../key-space.js';
import type { Load, LoadContext } from '../load.js';
import { catchUp } from './catch-up.js';
import { createObjects, saturate, WATCH_FIGURES } from './kubernetes-largest.js';
import { type ObjectCounts, POD_BYTES } from './kubernetes-objects.js';
import { LARGE_QUOTA } from './large-keys.js';

const LARGEST_GIGABYTES = 20;
/** 100,000 nodes with 20 GB. */
const PODS_PER_NODE = 50;
/** The disk that a member needs for each byte of values: also for history, its log and files that it rewrites. */
const DISK_FACTOR = 2;
/** Of writes that a watcher has missed. They end before the first compaction. */
const BEHIND_SECONDS = 10;
const BEFORE_CRASH_SECONDS = 5;
const CACHES = { warm: 'warm', cold: 'files dropped from the page cache' };

/** A store of ten times the member's memory budget. */
export const largestStore: Load = {
  name: 'largest-store',
  title: 'a store far beyond a budget of 2 GiB',
  setup: { flags: ['--memory-budget=2GiB', LARGE_QUOTA] },
  onlyOnKontiki: true,
  runsMax: 1,
  lacks: ({ gigabytes = LARGEST_GIGABYTES }) => lackOfDisk(gigabytes),
  figures: [
    { name: 'gigabytes', title: 'values of 4 KB', unit: 'GB', better: 'more' },
    { name: 'loadMegabytesPerSecond', title: 'load them, one in each transaction', unit: 'MB/s', better: 'more' },
    { name: 'loadedMegabytes', title: 'RSS after that', unit: 'MB', better: 'less' },
    { name: 'restartSeconds', title: 'start after a stop', unit: 's', better: 'less' },
    { name: 'restartedMegabytes', title: 'RSS after that', unit: 'MB', better: 'less' },
    ...Object.entries(CACHES).flatMap(([cache, what]): Figure[] => [
      { name: `${cache}.perSecond`, title: `${what}: Kubernetes' writes per s`, better: 'more' },
      ...WATCH_FIGURES.map((each) => ({ ...each, name: `${cache}.${each.name}`, title: `${what}: ${each.title}` })),
      { name: `${cache}.catchUpPerSecond`, title: `${what}: events per s of watches that catch up`, better: 'more' },
    ]),
    { name: 'peakMegabytes', title: 'peak RSS during these', unit: 'MB', better: 'less' },
    { name: 'crashSeconds', title: 'start after kill -9 during such writes', unit: 's', better: 'less' },
  ],
  prepare: async (context) => ({ run: async () => ({ figures: await measureLargest(context) }) }),
};

async function measureLargest({ server, shape }: LoadContext): Promise<Figures> {
  const { gigabytes = LARGEST_GIGABYTES } = shape;
  const figures: Record<string, number> = { gigabytes };
  const startedAt = performance.now();
  const objects = await createObjects(server, countsOf(gigabytes));
  figures['loadMegabytesPerSecond'] = (gigabytes * 1e6) / (performance.now() - startedAt);
  figures['loadedMegabytes'] = server.usage().rssBytes / 1e6;
  figures['restartSeconds'] = (await server.restart()).startMs / 1e3;
  figures['restartedMegabytes'] = server.usage().rssBytes / 1e6;
  for (const cache of Object.keys(CACHES)) {
    const prepareCache = async (): Promise<void> => {
      if (cache === 'cold') await dropFromPageCache(server.members[0]!.dataDirectory);
    };
    const revision = await revisionOf(server.client);
    await saturate(server, objects, Math.min(BEHIND_SECONDS, shape.steadySeconds));
    await prepareCache();
    figures[`${cache}.catchUpPerSecond`] = await catchUp(server, revision);
    await prepareCache();
    const { work, figures: ofWatches } = await saturate(server, objects, shape.steadySeconds);
    figures[`${cache}.perSecond`] = work.count / work.seconds;
    for (const [name, value] of Object.entries(ofWatches)) figures[`${cache}.${name}`] = value;
  }
  figures['peakMegabytes'] = server.usage().peakRssBytes / 1e6;
  const writing = saturate(server, objects, Number.POSITIVE_INFINITY);
  // The race handles its failure: before the kill that is an error, afterwards its end.
  await Promise.race([writing, sleep(BEFORE_CRASH_SECONDS * 1e3)]);
  figures['crashSeconds'] = (await server.crash()).startMs / 1e3;
  return figures;
}

function countsOf(gigabytes: number): ObjectCounts {
  const pods = (gigabytes * 1e9) / POD_BYTES;
  return { pods, nodes: pods / PODS_PER_NODE };
}

/** @param gigabytes  of values */
export function lackOfDisk(gigabytes: number): string | undefined {
  const { bavail, bsize } = statfsSync(tmpdir());
  const [needed, free] = [Math.ceil(DISK_FACTOR * gigabytes), Math.floor((bavail * bsize) / 1e9)];
  return free >= needed
    ? undefined
    : `${needed} GB in ${tmpdir()}, where ${free} GB are free: lower --gigabytes, or set TMPDIR`;
}

/** Only the files of this directory. */
async function dropFromPageCache(directory: string): Promise<void> {
  for (const entry of readdirSync(directory, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const file = join(entry.parentPath, entry.name);
    await promisify(execFile)('dd', [`if=${file}`, 'iflag=nocache', 'count=0']).catch((error: unknown) => {
      // The member may have removed it meanwhile.
      if (existsSync(file)) throw error;
    });
  }
}
