import { expect, it } from 'vitest';
import type { Lease } from '../../api/leases.js';
import type { KeyValue } from '../../api/range-response.js';
import { contendingKeys, queuesOf } from './queues.js';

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

it('finds locks and elections among the keys of leases', () => {
  const leases = [lease('a1', 'job/a1', 'service/x'), lease('b2', 'job/b2', '/b2'), lease('c3')];
  expect(contendingKeys(leases)).toEqual(['job/a1', 'job/b2']);
});

it('puts the oldest key first: it holds the lock', () => {
  const leases = [lease('a1', 'job/a1'), lease('b2', 'job/b2', 'backup/b2')];
  const queues = queuesOf(leases, [kv('job/a1', 9, 'a1'), kv('job/b2', 7, 'b2'), kv('backup/b2', 8, 'b2')]);
  expect(
    queues.map(({ name, contenders }) => [name, contenders.map((each) => [each.lease.id, each.fencingToken])]),
  ).toEqual([
    ['backup', [['b2', 8]]],
    [
      'job',
      [
        ['b2', 7],
        ['a1', 9],
      ],
    ],
  ]);
});
