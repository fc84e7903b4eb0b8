import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it, vi } from 'vitest';
import { PeerCheck } from './peer-check.js';
import { PeerRequestError } from './peer-request-error.js';

const RESET = new PeerRequestError('REMOTE_UNREACHABLE', 'reset');

it.each<[string, readonly (string | Error | undefined)[], RegExp]>([
  ['has the same key', ['own'], /^$/],
  ['does not know the request', [undefined], /^$/],
  ['is still starting', [new PeerRequestError('REMOTE_REFUSED', '503')], /^$/],
  ['fails once', [RESET, 'own'], /^$/],
  ['keeps failing', [RESET], /^new connections/],
  [
    'fails for another reason',
    [
      RESET,
      RESET,
      new PeerRequestError('REMOTE_TIMEOUT', 'late'),
      new PeerRequestError('REMOTE_TIMEOUT', 'late'),
      'own',
    ],
    /^new connections.*,new connections/,
  ],
  ['has another key', ['other'], /signing key/],
])('checks a peer that %s', async (_, responses, logged) => {
  const [clock, warn] = [new ManualClock(), vi.fn()];
  let calls = 0;
  const text = async (): Promise<string | undefined> => {
    const response = responses[Math.min(calls++, responses.length - 1)];
    if (response instanceof Error) throw response;
    return response;
  };
  const check = new PeerCheck({
    ...{ clock, tokenKeyId: 'own', remote: { text }, logger: { ...noopLogger, warn } },
    connectedPeers: () => [{ id: 1n, peerUrls: ['https://peer:2380'] }],
    isAuthEnabled: () => true,
  });
  await clock.advance(300_000);
  check.stop();
  expect(warn.mock.calls.map(([message]) => message).join()).toMatch(logged);
  expect(warn.mock.calls.length).toBeLessThan(calls / 2);
});
