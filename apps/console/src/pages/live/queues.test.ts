import { expect, it } from 'vitest';
import type { Lease } from '../../api/leases.js';
import type { KeyValue } from '../../api/range-response.js';
import { readQueues } from './queues.js';

const lease = (id: string, ...keys: readonly string[]): Lease => ({
  id,
  remainingSeconds: 5,
  grantedSeconds: 10,
  keys,
});
const kv = (key: string, createRevision: number, id: string): KeyValue => ({
  key,
  value: new Uint8Array(),
  createRevision,
  modRevision: createRevision,
  version: 1,
  lease: id,
});

it('puts the oldest key first, also if its lease is not among those that were read: it holds the lock', async () => {
  const all = [kv('job/a1', 9, 'a1'), kv('job/b2', 7, 'b2'), kv('job/c3', 5, ''), kv('job/x/a1', 8, 'a1')];
  const range = async (from: string) => {
    const kvs = all.filter(({ key }) => key.startsWith(from));
    return { kvs, count: kvs.length, revision: 9 };
  };
  const queues = await readQueues({ range }, [lease('a1', 'job/a1', 'job/x/a1', 'service/x', '/a1'), lease('c3')]);
  expect(queues.map(({ name, contenders }) => `${name}: ${contenders.map((each) => each.lease)}`)).toEqual([
    'job: b2,a1',
    'job/x: a1',
  ]);
});
