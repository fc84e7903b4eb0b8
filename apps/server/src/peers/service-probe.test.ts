import { expect, it } from 'vitest';
import { probeService } from './service-probe.js';

const HEALTHY = '{"health":"true","reason":""}';
const UNHEALTHY = '{"health":"false","reason":"TROUBLE corruption"}';
const member = { clientUrls: ['client'], peerUrls: ['peer'] };
const responding = (body: string | undefined) => ({
  async call([url]: readonly string[]) {
    if (url === undefined || body === undefined) throw new Error('unreachable');
    return { status: 200, clusterId: undefined, url, body: Buffer.from(body) };
  },
});

it.each([
  ['is healthy behind a closed peer port', HEALTHY, undefined, true],
  ['says that it is unhealthy', UNHEALTHY, 'false', false],
  ['reads linearizably, and has no HTTP for clients', undefined, 'false', true],
  ['has no quorum', undefined, 'failed linearized read: timeout', false],
  ['is another kind of server', '<html>', '<html>', false],
  ['does not respond', undefined, undefined, false],
])('a member that %s', async (_, client, peer, serves) => {
  const ports = { toClientUrls: responding(client), toPeerUrls: responding(peer), ownClientUrls: [] };
  expect(await probeService(member, ports)).toBe(serves);
});

it('a client URL that this member advertises too is not asked', async () => {
  const ports = { toClientUrls: responding(UNHEALTHY), toPeerUrls: responding('false'), ownClientUrls: ['client'] };
  expect(await probeService(member, ports)).toBe(true);
});
