import { rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { rpc } from '@kontiki/proto';
import { UnaryCalls } from '../client/calls.js';
import { runLanes } from '../client/lanes.js';
import type { Figures } from '../figure.js';
import { answered } from '../key-space.js';
import { saveBareSnapshot } from '../limits/snapshot.js';
import type { Load, LoadContext } from '../load.js';
import type { RestartTimes } from '../server.js';
import { percentile, spread } from '../spread.js';
import { fillLarge, largeKey, largeRange, PATIENCE, saveSnapshot } from './large-keys.js';

const PAGE_KEYS = 500;
/** Snapshots and starts are repeated within a run, unless the store is so large that each takes long. */
const REPEATS = 3;
const REPEATED_KEYS_MAX = 500_000;
/** How long keys are written before a crash. */
const BEFORE_CRASH_MS = 5_000;

/** The cost of a store with many keys: memory, a page of a list, a snapshot, a restart. */
export const largeStore: Load = {
  name: 'large',
  title: 'a store of many keys',
  conditions: ({ keys }) => `One member has ${keys.toLocaleString('en')} keys.`,
  setup: { flags: ['--quota-backend-bytes=8589934592'] },

  figures: [
    { name: 'loadSeconds', title: 'load the keys, 100 puts per transaction', unit: 's', better: 'less' },
    { name: 'loadedMegabytes', title: 'RSS after loading', unit: 'MB', better: 'less' },
    { name: 'pageMs', title: 'read 500 keys and count the rest', unit: 'ms', better: 'less' },
    { name: 'pageCpuMs', title: "the server's CPU time for that read", unit: 'ms', better: 'less' },
    { name: 'snapshotSeconds', title: 'etcdctl snapshot save', unit: 's', better: 'less' },
    { name: 'snapshotMegabytes', title: 'size of the snapshot', unit: 'MB', better: 'less' },
    { name: 'bareSnapshotSeconds', title: 'save as many bytes from a stub server', unit: 's', better: 'less' },
    { name: 'stopSeconds', title: 'stop', unit: 's', better: 'less' },
    { name: 'restartSeconds', title: 'start until the first answer', unit: 's', better: 'less' },
    { name: 'restartedMegabytes', title: 'RSS after the restart', unit: 'MB', better: 'less' },
    { name: 'crashSeconds', title: 'start after kill -9 while keys are written', unit: 's', better: 'less' },
  ],
  prepare: (stage) => Promise.resolve({ run: async () => ({ figures: await run(stage) }) }),
};

async function run(stage: LoadContext): Promise<Figures> {
  const { server, scratch } = stage;
  const { keys } = stage.shape;
  const repeats = keys <= REPEATED_KEYS_MAX ? REPEATS : 1;
  const loadSeconds = await secondsOf(() => fillLarge(server.client, keys));
  const loadedMegabytes = server.usage().rssBytes / 1e6;
  const pages = await readPages(stage);
  const snapshots: number[] = [];
  const file = join(scratch, 'snapshot');
  let snapshotMegabytes = 0;
  for (let i = 0; i < repeats; i++) {
    snapshots.push(await secondsOf(() => saveSnapshot(server, file)));
    snapshotMegabytes = statSync(file).size / 1e6;
    rmSync(file);
  }
  const bareSnapshotSeconds = await secondsOf(() => saveBareSnapshot(snapshotMegabytes * 1e6, file));
  rmSync(file);
  const restarts: RestartTimes[] = [];
  for (let i = 0; i < repeats; i++) restarts.push(await server.restart());
  const restartedMegabytes = server.usage().rssBytes / 1e6;
  const crashes: RestartTimes[] = [];
  for (let i = 0; i < repeats; i++) crashes.push(await crashWhileWriting(stage));
  const { count } = answered(await server.client.kv.range({ ...largeRange(), countOnly: true }, PATIENCE));
  if (count !== keys) throw new Error(`of ${keys} keys ${count} are there after a restart`);
  return {
    loadSeconds,
    loadedMegabytes,
    ...pages,
    snapshotSeconds: spread(snapshots).median,
    snapshotMegabytes,
    bareSnapshotSeconds,
    stopSeconds: spread(restarts.map(({ stopMs }) => stopMs / 1e3)).median,
    restartSeconds: spread(restarts.map(({ startMs }) => startMs / 1e3)).median,
    restartedMegabytes,
    crashSeconds: spread(crashes.map(({ startMs }) => startMs / 1e3)).median,
  };
}

/** Overwrites keys in the same way as they were loaded, until the server is killed. */
async function crashWhileWriting({ server, shape }: LoadContext): Promise<RestartTimes> {
  const writing = fillLarge(server.client, shape.keys).catch(() => undefined);
  await Promise.race([writing, sleep(BEFORE_CRASH_MS)]);
  const times = await server.crash();
  await writing;
  return times;
}

/**
 * Reads pages from random positions in the store; returns the median time per page. Only the first one is decoded,
 * since that takes the client longer than the server's response.
 */
async function readPages({ server, shape }: LoadContext): Promise<Figures> {
  const { keys, warmUpSeconds, seconds } = shape;
  const calls = await UnaryCalls.open(server, '/etcdserverpb.KV/Range');
  const request = { ...largeRange(), limit: PAGE_KEYS };
  const first = answered(await server.client.kv.range(request, PATIENCE));
  if (first.count !== keys || first.kvs.length !== Math.min(PAGE_KEYS, keys)) {
    throw new Error(`of ${keys} keys ${first.count} are there, ${first.kvs.length} on a page`);
  }
  let refused = 0;
  const lane = (done: () => void): void => {
    const key = largeKey(Math.floor(Math.random() * Math.max(1, keys - PAGE_KEYS)));
    calls.call(rpc.RangeRequest.encode(rpc.RangeRequest.fromPartial({ ...request, key })).finish(), (page) => {
      if (page === undefined) refused++;
      done();
    });
  };
  try {
    await runLanes([lane], warmUpSeconds);
    const before = server.usage().cpuSeconds;
    const { count, latenciesMs } = await runLanes([lane], seconds);
    const cpuSeconds = server.usage().cpuSeconds - before;
    if (refused > 0) throw new Error(`${refused} pages were refused`);
    return { pageMs: percentile(latenciesMs, 0.5), pageCpuMs: (cpuSeconds * 1e3) / count };
  } finally {
    calls.close();
  }
}

async function secondsOf(work: () => Promise<void>): Promise<number> {
  const startedAt = performance.now();
  await work();
  return (performance.now() - startedAt) / 1_000;
}
