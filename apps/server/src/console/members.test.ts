import type { HttpRequest, HttpResponse } from '@kontiki/daemon/http';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { MemberStatus } from '../peers/status.js';
import { type ConsoleMembersPorts, consoleMembersHandler } from './members.js';

const status: MemberStatus = { version: '0.1.0', sizeBytes: 2048, usedBytes: 1024, lags: {} };

/** Member 1 shows the page, 10 leads, 11 is an etcd, 12 does not respond, and 13 is not connected. */
function portsOf(clock: ManualClock, requested: string[]): ConsoleMembersPorts {
  return {
    memberId: 1n,
    clock,
    members: () =>
      [1n, 10n, 11n, 12n, 13n].map((id) => ({ id, name: `m${id}`, isLearner: id === 13n, peerUrls: [`http://${id}`] })),
    isConnected: (id) => id !== 13n,
    alarms: () => [],
    status: () => status,
    async statusOf([url]) {
      requested.push(url!);
      if (url === 'http://10') return { ...status, lags: { '1': 0, a: 0, b: 3, c: 900, d: 5000 } };
      if (url === 'http://11') return { version: 'etcd 3.6.1', lags: {} };
      throw new Error('no response in time');
    },
  };
}

async function get(handler: ReturnType<typeof consoleMembersHandler>): Promise<unknown> {
  const { body } = (await handler({ method: 'GET' } as HttpRequest)) as HttpResponse;
  return JSON.parse(String(body));
}

it('shows the state of all members on a follower, with what the leader knows', async () => {
  const handler = consoleMembersHandler(portsOf(new ManualClock(), []));
  const known = { isLearner: false, isConnected: true, version: '0.1.0', sizeBytes: 2048, usedBytes: 1024 };
  expect(await get(handler)).toEqual({
    '1': { name: 'm1', ...known, lag: 0 },
    a: { name: 'm10', ...known, lag: 0 },
    b: { name: 'm11', isLearner: false, isConnected: true, version: 'etcd 3.6.1', lag: 3 },
    c: { name: 'm12', isLearner: false, isConnected: true, lag: 900 },
    d: { name: 'm13', isLearner: true, isConnected: false, lag: 5000 },
  });
});

it('has the alarms of each member, and those of the cluster with this one', async () => {
  const alarms = () => [
    { memberId: 10n, name: 'NOSPACE' },
    { memberId: 0n, name: 'CORRUPT' },
  ];
  const handler = consoleMembersHandler({ ...portsOf(new ManualClock(), []), alarms });
  expect(await get(handler)).toMatchObject({ '1': { alarms: ['CORRUPT'] }, a: { alarms: ['NOSPACE'] } });
});

it('requests each connected member at most once a second', async () => {
  const clock = new ManualClock();
  const requested: string[] = [];
  const handler = consoleMembersHandler(portsOf(clock, requested));
  await Promise.all([get(handler), get(handler)]);
  await clock.advance(999);
  await get(handler);
  expect(requested).toEqual(['http://10', 'http://11', 'http://12']);
  await clock.advance(1);
  await get(handler);
  expect(requested).toHaveLength(6);
});
