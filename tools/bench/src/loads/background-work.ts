import { join } from 'node:path';
import { rpc } from '@kontiki/proto';
import { UnaryCalls } from '../client/calls.js';
import { runEtcdctl } from '../etcdctl.js';
import { answered, randomValue } from '../key-space.js';
import type { Load, LoadContext } from '../load.js';
import { fillLarge, LARGE_PREFIX, PATIENCE, saveSnapshot } from './large-keys.js';
import { type Phase, stallLoad } from './stalls.js';

const ASIDE = { aside: true };
/** Concurrent calls that fill a server with leases or versions. */
const CALLS_AT_ONCE = 1_000;
const LEASE_SECONDS = 100_000;

const quiet: Phase = { name: 'quiet', title: 'nothing', work: () => Promise.resolve() };

const compaction: Phase = {
  name: 'compaction',
  title: 'compaction of the history',
  async work({ server: { client } }) {
    const { header } = answered(await client.kv.range({ key: Buffer.from('x') }, PATIENCE));
    answered(await client.kv.compact({ revision: header!.revision, physical: true }, PATIENCE));
  },
};

/** Every operation of a single server that reads or rewrites much of its data. */
export const stalls: Load = stallLoad({
  name: 'stalls',
  title: 'beside',
  async fill({ server, shape }) {
    // Twice, so that half of the history can be compacted.
    const keys = Math.ceil(shape.keys / 4);
    await fillLarge(server.client, keys);
    await fillLarge(server.client, keys);
  },
  phases: [
    quiet,
    {
      name: 'range',
      title: 'a range of all keys',
      work: ({ server }) =>
        runEtcdctl(server.endpoint, ['get', '--prefix', LARGE_PREFIX, '--write-out=protobuf'], ASIDE),
    },
    {
      name: 'hash',
      title: 'HashKV',
      work: async ({ server }) => answered(await server.client.maintenance.hashKV({}, PATIENCE)),
    },
    {
      name: 'snapshot',
      title: 'etcdctl snapshot save',
      work: ({ server, scratch }) => saveSnapshot(server, join(scratch, 'snapshot'), ASIDE),
    },
    { ...compaction, title: 'compaction of half the history' },
    {
      name: 'defragment',
      title: 'defragment',
      work: async ({ server }) => answered(await server.client.maintenance.defragment({}, PATIENCE)),
    },
  ],
});

export const clusterStalls: Load = stallLoad({
  name: 'cluster-stalls',
  title: 'to 3 members beside',
  setup: { members: 3 },
  fill: ({ server, shape }) => fillLarge(server.client, Math.ceil(shape.keys / 4)),
  phases: [
    quiet,
    { name: 'restart', title: 'a follower that restarts', work: ({ server }) => server.restartFollower() },
  ],
});

/** One key with twice as many versions as the large store has keys, like a lock or a counter. */
export const hotKey: Load = stallLoad({
  name: 'hot-key',
  title: 'beside a key with very many versions',
  // With the usual pause of 10 ms, the compaction alone takes more than three minutes.
  setup: { flags: ['--quota-backend-bytes=8589934592', '--compaction-sleep-interval=1ms'] },
  probesTurns: true,
  async fill(stage) {
    const value = randomValue(16);
    const put = rpc.PutRequest.encode(rpc.PutRequest.create({ key: Buffer.from('hot'), value })).finish();
    await callRepeatedly(stage, '/etcdserverpb.KV/Put', put, 2 * stage.shape.keys);
  },
  phases: [quiet, compaction],
  last: {
    name: 'compactionStepMs',
    title: 'no step of the compaction took longer than',
    unit: 'ms',
    better: 'less',
    async read({ server }) {
      const metrics = await (await fetch(`${server.url}/metrics`)).text();
      const buckets = [...metrics.matchAll(/compaction_pause_duration_milliseconds_bucket\{le="(.+)"\} (.+)/g)];
      return Number(buckets.find(([, , count]) => count === buckets.at(-1)![2])?.[1]);
    },
  },
});

/** As many leases as the large store has keys. */
export const manyLeases: Load = stallLoad({
  name: 'leases',
  title: 'beside very many leases',
  phases: [
    quiet,
    {
      name: 'leases',
      title: 'leases that were granted before',
      prepare(stage) {
        const grant = rpc.LeaseGrantRequest.encode(rpc.LeaseGrantRequest.create({ TTL: LEASE_SECONDS })).finish();
        return callRepeatedly(stage, '/etcdserverpb.Lease/LeaseGrant', grant, stage.shape.keys);
      },
      work: () => Promise.resolve(),
    },
  ],
});

/** @throws Error if a call fails */
async function callRepeatedly(
  { server }: LoadContext,
  path: string,
  message: Uint8Array,
  count: number,
): Promise<void> {
  const calls = await UnaryCalls.open(server, path);
  try {
    await new Promise<void>((resolve, reject) => {
      let [sent, done] = [0, 0];
      const call = (): void => {
        if (sent === count) return;
        sent++;
        calls.call(message, (answer) => {
          if (answer === undefined) reject(new Error(`${path} failed: ${calls.failure ?? 'no response'}`));
          else if (++done === count) resolve();
          else call();
        });
      };
      for (let i = 0; i < CALLS_AT_ONCE; i++) call();
    });
  } finally {
    calls.close();
  }
}
