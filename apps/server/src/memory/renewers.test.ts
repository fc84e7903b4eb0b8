import { LeaseTable } from '@kontiki/lease';
import { expect, it } from 'vitest';
import { estimateData } from './estimate.js';
import { type Client, Renewers } from './renewers.js';

function clientOf(userAgent: string): Client {
  return { id: 1, address: '', sinceMs: 0, isProxy: false, userAgent, user: '', connections: 1, leases: 0 };
}

function setUp(): { readonly leases: LeaseTable; readonly renewers: Renewers } {
  const leases = new LeaseTable();
  for (const id of [1n, -2n]) leases.grant(id, 10, 0);
  return { leases, renewers: new Renewers(leases) };
}

it('counts the renewers in the estimate until their leases are gone', () => {
  const { leases, renewers } = setUp();
  const store = { size: 0, deletionBytes: 0, indexSize: { keys: 0, keyBytes: 0, oldVersions: 0 } };
  const [first, second] = [clientOf('first'), clientOf('a longer one')];
  for (const id of [1n, -2n]) renewers.record(id, first, '', 1);
  renewers.record(1n, second, 'ann', 2);
  expect(renewers.of(1n)).toEqual({ client: second, user: 'ann', atMs: 2 });
  expect(estimateData(store, leases, 1, renewers.bytes).liveBytes).toBeGreaterThan(
    estimateData(store, leases).liveBytes,
  );
  leases.revoke(1n);
  leases.restore([]);
  expect([renewers.bytes, ...renewers.all()]).toEqual([0]);
});

it('remembers nothing of a lease that does not exist here', () => {
  const { renewers } = setUp();
  renewers.record(3n, clientOf(''), '', 1);
  expect([renewers.bytes, ...renewers.all()]).toEqual([0]);
});

it('takes no more memory while it is low, and does not name an earlier renewer instead', () => {
  const { renewers } = setUp();
  renewers.record(1n, clientOf('earlier'), '', 1);
  renewers.record(1n, clientOf('later'), '', 2, { isLow: true });
  expect([renewers.bytes, ...renewers.all()]).toEqual([0]);
});
