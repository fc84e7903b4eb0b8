import type { HttpRequest } from '@kontiki/daemon/http';
import { expect, it } from 'vitest';
import type { CallCredentials } from '../admission/authorization.js';
import { reportedSettingsOf } from '../config/reported-settings.js';
import { RefusedPeers } from '../observability/refused-peers.js';
import { options } from '../testing/parse-options.js';
import { type SelfReportPorts, selfReportHandler } from './self-report.js';

const PUBLIC = ['id', 'revision', 'keys', 'refusedPeers', 'identity', 'identityConflicts'];
const ALL = [...PUBLIC, 'settings', 'troubleReasons', 'sizes'];

/** Like a member without a leader, it admits root and never confirms a denial. */
function authorize({ metadata, identity }: CallCredentials): { admit(): Promise<void> } {
  return { admit: () => ((metadata('token') ?? identity) === 'root' ? Promise.resolve() : new Promise(() => {})) };
}

it.each<[string, Partial<HttpRequest> & { hasAuth?: boolean; isServing?: boolean }, readonly string[]]>([
  ['anyone without authentication', { hasAuth: false }, ALL],
  ['anyone before the member has joined', { hasAuth: false, isServing: false }, PUBLIC],
  ['an anonymous caller', {}, PUBLIC],
  ['another user', { headers: { authorization: 'alice' } }, PUBLIC],
  ["root's token", { headers: { authorization: 'root' } }, ALL],
  ["root's certificate", { identity: 'root' }, ALL],
  ["a web page with root's certificate", { identity: 'root', headers: { origin: 'https://example.com' } }, PUBLIC],
])('reports only what is permitted to %s', async (_, { hasAuth = true, isServing = true, ...request }, fields) => {
  const handler = selfReportHandler({
    member: {
      consensus: { memberId: 1n },
      store: { revision: 1, size: 0 },
      trouble: { kinds: [] },
      peerGuard: { identity: 'empty-1', conflicts: [] },
    },
    settings: reportedSettingsOf(options([])),
    refusedPeers: { list: () => [] },
    gate: { isOpen: isServing },
    authorizer: { isOpen: !hasAuth, create: authorize },
    scheduler: { run: async () => ({ entries: [] }) },
    clock: { after: (_ms: number, run: () => void) => ({ cancel: clearImmediate.bind(null, setImmediate(run)) }) },
  } as unknown as SelfReportPorts);
  const query = new URLSearchParams('sizes=true');
  const { body } = await handler({ method: 'GET', headers: {}, query, ...request } as HttpRequest);
  expect(Object.keys(JSON.parse(String(body)))).toEqual(fields);
});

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
