import { withReason } from '@kontiki/daemon/log';
import { ManualClock } from '@kontiki/std/testing';
import { beforeEach, expect, it } from 'vitest';
import { RecentWarnings } from './recent-warnings.js';
import { type MemberCondition, peerErrorsOf, type ReportedWarning, withStates } from './warning-states.js';

const clock = new ManualClock();
let warnings: RecentWarnings;
beforeEach(() => {
  warnings = new RecentWarnings(clock);
});

it('counts repetitions, tells causes and peers apart, and forgets all but the configuration', () => {
  warnings.record('unknown key', { key: 'typo' }, true);
  for (const [id, error] of [
    ['a', 'port 1'],
    ['a', 'port 22'],
    ['a', 'timeout'],
    ['b', 'timeout'],
  ]) {
    clock.advanceSync(10);
    warnings.record('lost', { 'peer-id': id, error });
  }
  expect(warnings.list()).toMatchObject([{ ageMs: 0 }, { count: 1 }, { count: 2, ageMs: 20 }, {}]);
  clock.advanceSync(30 * 86_400_000);
  expect(warnings.list()).toMatchObject([{ fields: { key: 'typo' } }]);
});

it('keeps a rare warning during a flood, and stays small', () => {
  const words = Array.from({ length: 500 }, (_, i) => String.fromCharCode(0x400 + i));
  warnings.record('rare');
  for (const word of words) warnings.record(`rejected: ${word}`, { error: word.repeat(20_000) });
  expect(warnings.list().map(({ message }) => message)).toContain('rare');
  for (const word of words) warnings.record(word);
  expect(warnings.list().length).toBeLessThan(words.length);
  warnings.record('long', { error: 'x'.repeat(100_000) });
  expect(JSON.stringify(warnings.list()).length).toBeLessThan(100_000);
});

it('keeps no secrets and no data of clients', () => {
  const fields = ['user', 'key', 'value', 'request content', 'discovery-password', 'token'].map((name) => [name, 'XX']);
  warnings.record('cannot reach https://u:XX@XX@host/', {
    ...Object.fromEntries(fields),
    ...{ bytes: Buffer.from('XX'), nested: { a: 'XX' }, urls: ['http://XX@host'], path: '/a?auth=XX' },
    error: new Error('eyJXX.XX.XX password=XX -----BEGIN PRIVATE KEY-----\nXX'),
  });
  expect(JSON.stringify(warnings.list())).toMatch(/^(?!.*XX).*host/);
});

it.each([
  ['the peer has returned', 1, 30_000, 'ended'],
  ['the peer is away', 1, undefined, undefined],
  ['the connection is older', 1, 3_600_000, undefined],
  ['the link keeps failing', 20, 30_000, undefined],
])('judges a warning about a link if %s', (_, count, connectedMs, state) => {
  for (let i = 0; i < count; i++) warnings.record('lost', withReason('peer-disconnected', { 'peer-id': 'a' }));
  clock.advanceSync(60_000);
  const now: MemberCondition = {
    ...{ isServing: true, hasAlarm: false, hasInvalidCertificateFiles: false, trouble: [] },
    connectedMs: new Map([['a', connectedMs]]),
    peerHasProblem: () => undefined,
  };
  expect(withStates(warnings.list(), now)[0]!.state).toBe(state);
});

it('names the kinds of error with peers, without addresses', () => {
  warnings.record('no stream', withReason('no-peer-stream', { error: 'getaddrinfo ENOTFOUND db.internal' }));
  expect(peerErrorsOf(warnings.list())).toEqual(['outgoing: ENOTFOUND']);
});

it('names an error of this process by its reason, whatever its text says', () => {
  warnings.record('no stream', withReason('peer-read-timeout', { error: 'db.internal is silent' }));
  expect(peerErrorsOf(warnings.list())).toEqual(['outgoing: read timeout']);
});

it('judges a warning by its reason, which is not reported', () => {
  warnings.record('starting', withReason('not-serving', {}));
  warnings.record('bad files', withReason('invalid-certificate-files', {}));
  const states = (isHealthy: boolean): readonly ReportedWarning[] =>
    withStates(warnings.list(), {
      isServing: isHealthy,
      hasAlarm: false,
      hasInvalidCertificateFiles: !isHealthy,
      trouble: [],
      connectedMs: new Map(),
      peerHasProblem: () => undefined,
    });
  expect(states(false).map(({ state }) => state)).toEqual([undefined, undefined]);
  expect(states(true).map(({ state }) => state)).toEqual(['ended', 'ended']);
  expect(JSON.stringify(states(true))).not.toMatch(/not-serving|invalid-certificate-files/);
});
