import { join } from 'node:path';
import { runEtcdctl } from '../etcdctl.js';
import { answered } from '../key-space.js';
import type { Load } from '../load.js';
import { fillLarge, LARGE_PREFIX, PATIENCE, saveSnapshot } from './large-keys.js';
import { type Phase, stallLoad } from './stalls.js';

const ASIDE = { aside: true };

const quiet: Phase = { name: 'quiet', title: 'no maintenance', work: () => Promise.resolve() };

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
  title: 'during maintenance',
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
