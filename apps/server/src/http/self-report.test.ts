import type { HttpRequest } from '@kontiki/daemon/http';
import { expect, it } from 'vitest';
import type { CallCredentials } from '../admission/authorization.js';
import { comparableSettingsOf } from '../config/comparable-settings.js';
import { reportedSettingsOf } from '../config/reported-settings.js';
import { RefusedPeers } from '../observability/refused-peers.js';
import { options } from '../testing/parse-options.js';
import { type SelfReportPorts, selfReportHandler } from './self-report.js';

const PUBLIC = ['id', 'revision', 'keys', 'refusedPeers', 'identity', 'identityConflicts'];
const KNOWN = [...PUBLIC, 'warnings', 'comparableSettings'];
const NEEDS_PASSWORD = [...PUBLIC, 'acceptsPassword'];
const basic = (login: string) => ({ authorization: `Basic ${btoa(login)}` });
const ALL = [...KNOWN, 'settings', 'troubleReasons', 'sizes'];

/** Like a member without a leader, it admits root and never confirms a denial. */
function authorize({ metadata, identity }: CallCredentials): { admit(): Promise<void> } {
  return { admit: () => ((metadata('token') ?? identity) === 'root' ? Promise.resolve() : new Promise(() => {})) };
}

it.each<
  [string, Partial<HttpRequest> & { hasAuth?: boolean; isServing?: boolean; hasLeader?: boolean }, readonly string[]]
>([
  ['anyone without authentication', { hasAuth: false }, ALL],
  ['anyone before the member has joined', { hasAuth: false, isServing: false }, [...PUBLIC, 'peerErrors']],
  ['anyone while a member with users catches up', { isServing: false }, PUBLIC],
  ["root's certificate before the member has joined", { identity: 'root', isServing: false }, KNOWN],
  ['another certificate before the member has joined', { identity: 'alice', isServing: false }, PUBLIC],
  ["root's password without a leader", { headers: basic('root:a:b'), hasLeader: false }, ALL],
  ['a wrong password without a leader', { headers: basic('root:a'), hasLeader: false }, NEEDS_PASSWORD],
  ["root's password where a login is possible", { headers: basic('root:a:b') }, PUBLIC],
  [
    "root's password while the users are replayed",
    { headers: basic('root:a:b'), hasLeader: false, isServing: false },
    PUBLIC,
  ],
  ['an anonymous caller', {}, PUBLIC],
  ['another user', { headers: { authorization: 'alice' } }, PUBLIC],
  ["root's token", { headers: { authorization: 'root' } }, ALL],
  ["root's certificate", { identity: 'root' }, ALL],
  ["a web page with root's certificate", { identity: 'root', headers: { origin: 'https://example.com' } }, PUBLIC],
])(
  'reports only what is permitted to %s',
  async (_, { hasAuth = true, isServing = true, hasLeader = true, ...request }, fields) => {
    const handler = selfReportHandler({
      member: {
        consensus: { memberId: 1n, hasLeader, servesClients: true },
        store: { revision: 1, size: 0 },
        trouble: { kinds: [] },
        peerGuard: { identity: 'empty-1', conflicts: [] },
      },
      settings: reportedSettingsOf(options([])),
      warnings: () => [],
      comparableSettings: () => ({}),
      checkPeers: () => {},
      isRootPassword: async (name: string, password: string) => name === 'root' && password === 'a:b',
      refusedPeers: { list: () => [] },
      gate: { isOpen: isServing },
      authorizer: { isOpen: !hasAuth, create: authorize },
      scheduler: { run: async () => ({ entries: [] }) },
      clock: { after: (_ms: number, run: () => void) => ({ cancel: clearImmediate.bind(null, setImmediate(run)) }) },
    } as unknown as SelfReportPorts);
    const query = new URLSearchParams('sizes=true');
    const { body } = await handler({ method: 'GET', headers: {}, query, ...request } as HttpRequest);
    expect(Object.keys(JSON.parse(String(body)))).toEqual(fields);
  },
);

it.each([
  ['http://127.0.0.1:2379,http://[::1]:2379', [], 'local'],
  ['http://0.0.0.0:2379', [], 'plaintext'],
  ['https://0.0.0.0:2379', ['--auto-tls'], 'tls'],
  ['https://0.0.0.0:2379,http://localhost:1', ['--cert-file=c', '--key-file=k', '--trusted-ca-file=a'], 'mutual-tls'],
])('reports the exposure of %s', (urls, flags, exposure) => {
  const parsed = options([`--listen-client-urls=${urls}`, '--advertise-client-urls=http://localhost:2379', ...flags]);
  expect(reportedSettingsOf(parsed).clientExposure).toBe(exposure);
});

it('remembers only recent refusals, and not all of very many', () => {
  let nowMs = 0;
  const refused = new RefusedPeers({ monotonic: () => nowMs });
  for (let id = 1n; id <= 0xfffn; id++) refused.record(id, 'origin');
  expect(refused.list().length).toBeLessThan(0xfff);
  expect(refused.list()).toContainEqual({ id: 'fff', reason: 'origin' });
  nowMs += 3_600_000;
  expect(refused.list()).toEqual([]);
});

it('compares effective settings, but no names, addresses, paths or secrets', () => {
  const settingsOf = (own: string, ...flags: readonly string[]) =>
    comparableSettingsOf(
      options([
        ...['name', 'data-dir', 'initial-cluster-token', 'audit-log', 'cert-file', 'key-file'].map(
          (flag) => `--${flag}=${own}`,
        ),
        `--advertise-client-urls=http://${own}:2379`,
        `--auth-token=jwt,sign-method=HS256,priv-key=${own}`,
        ...flags,
      ]),
    );
  expect(settingsOf('a', '--auto-compaction-retention=60m', '--max-txn-ops=7')).toEqual({
    ...settingsOf('b', '--auto-compaction-retention=1'),
    'max-txn-ops': '7',
  });
});
