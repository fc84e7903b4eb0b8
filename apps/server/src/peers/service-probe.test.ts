import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { PeerRequestError } from './peer-request-error.js';
import { ServiceProbe } from './service-probe.js';

const HEALTHY = '{"health":"true","reason":""}';
const UNHEALTHY = '{"health":"false","reason":"TROUBLE corruption"}';
const failure = (code: string) => new PeerRequestError('REMOTE_UNREACHABLE', code, { cause: { code } });
const [DOWN, REFUSING] = [failure('ECONNREFUSED'), failure('ECONNRESET')];
const PROBES = 300;

function createProbe(client: string | Error, peer: string | Error, ownClientUrls: string[] = []) {
  const clock = new ManualClock();
  const responses = { client, peer };
  const calls = { client: 0, peer: 0 };
  const warnings: unknown[] = [];
  const port = (name: 'client' | 'peer') => ({
    async call([url]: readonly string[]) {
      if (url === undefined) throw new PeerRequestError('REMOTE_UNREACHABLE', 'the member has no URL');
      calls[name]++;
      const body = responses[name];
      if (body instanceof Error) throw body;
      return { status: 200, clusterId: undefined, url, body: Buffer.from(body) };
    },
  });
  const logger = { ...noopLogger, warn: (_: string, fields: unknown) => void warnings.push(fields) };
  const probe = new ServiceProbe({
    toClientUrls: port('client'),
    toPeerUrls: port('peer'),
    ownClientUrls,
    clock,
    logger,
  });
  const ask = () => probe.servesClients({ id: 1n, clientUrls: ['client'], peerUrls: ['peer'] });
  /** Asks every two seconds. */
  const askOften = async (): Promise<boolean[]> => {
    const results: boolean[] = [];
    for (let i = 0; i < PROBES; i++) {
      results.push(await ask());
      await clock.advance(2000);
    }
    return results;
  };
  return { ask, askOften, responses, calls, warnings };
}

it.each([
  ['is healthy behind a closed peer port', HEALTHY, DOWN, true],
  ['says that it is unhealthy', UNHEALTHY, 'false', false],
  ['reads linearizably, and has no HTTP for clients', REFUSING, 'false', true],
  ['has no quorum', DOWN, 'failed linearized read: timeout', false],
  ['is another kind of server', '<html>', '<html>', false],
  ['does not respond', DOWN, DOWN, false],
])('a member that %s', async (_, client, peer, serves) => {
  expect(await createProbe(client, peer).ask()).toBe(serves);
});

it('a client URL that this member advertises too is not asked', async () => {
  expect(await createProbe(UNHEALTHY, 'false', ['client']).ask()).toBe(true);
});

it('warns once and backs off while both ports refuse, and finds the member when one accepts again', async () => {
  const { askOften, responses, calls, warnings } = createProbe(REFUSING, REFUSING);
  expect(await askOften()).not.toContain(true);
  expect(Math.max(calls.client, calls.peer)).toBeLessThan(PROBES / 10);
  expect(warnings).toMatchObject([{ 'client-port': 'ECONNRESET', 'peer-port': 'ECONNRESET' }]);
  responses.peer = 'false';
  expect((await askOften()).slice(-2)).toEqual([true, true]);
});

it('spares a client port that refuses, while the peer port responds', async () => {
  const { askOften, calls, warnings } = createProbe(REFUSING, 'false');
  expect(await askOften()).not.toContain(false);
  expect(calls.client).toBeLessThan(PROBES / 10);
  expect(warnings).toEqual([]);
});

it('finds a member at once that was down for long', async () => {
  const { ask, askOften, responses, warnings } = createProbe(DOWN, DOWN);
  await askOften();
  responses.client = HEALTHY;
  expect(await ask()).toBe(true);
  expect(warnings).toEqual([]);
});
