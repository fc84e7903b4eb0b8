import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { AuthError } from '@kontiki/auth';
import { findRoute, type HttpRequest, type HttpResponse } from '@kontiki/daemon/http';
import { MetricValue } from '@kontiki/daemon/metrics';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { CallAuthorization } from '../admission/authorization.js';
import { ActivityRecorder } from './activity.js';
import { readConsoleFiles } from './files.js';
import type { ConsoleKeysPorts } from './keys.js';
import type { CallLogs } from './logs.js';
import type { ConsoleMembersPorts } from './members.js';
import { consoleRoutes } from './routes.js';

const files = new Map([
  ['index.html', gzipSync('<!doctype html>')],
  ['assets/main-1a2b.js', gzipSync('run()')],
]);

/** Knows one token, of a user with the role root. */
const logs: CallLogs = {
  authorizer: {
    isOpen: false,
    create: ({ metadata }) =>
      ({
        async admit() {
          if (metadata('authorization') !== 'of-root') throw new AuthError('DENIED', 'permission denied');
        },
      }) as unknown as CallAuthorization,
  },
  recent: () => ['{"number":1}', '{"number":2}'],
  search: async () => '{"problem":"off"}',
  slowest: () => [{ time: 5, tookMs: 7, method: '/etcdserverpb.KV/Put', remote: '', content: 'key:"a"' }],
};

/** All metrics are 7. */
const seven = new MetricValue();
seven.set(7);
const activity = new ActivityRecorder({ series: () => [{ labels: {}, cell: seven }] }, new ManualClock(), () => [
  [7, 100],
]);

async function get(url: string, headers: HttpRequest['headers'] = {}, method = 'GET'): Promise<HttpResponse> {
  const routes = consoleRoutes({
    files,
    settings: { member: 'm1', clusterId: 'c1', isReadOnly: true, kontikictl: 'kontikictl' },
    activity,
    logs,
    members: {} as ConsoleMembersPorts,
    keys: {} as ConsoleKeysPorts,
  });
  const route = findRoute(routes, method, url);
  if (!('handler' in route)) return route;
  const { path, query } = route;
  const { signal } = new AbortController();
  const request = { method, path, query, headers, body: new Uint8Array(), signal, peer: '', identity: undefined };
  return (await route.handler(request)) as HttpResponse;
}

it('serves the page with a policy that allows no other server', async () => {
  const { status, headers, body } = await get('/console/');
  expect([status, String(body)]).toEqual([200, '<!doctype html>']);
  expect(headers).toMatchObject({ 'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-cache' });
  const policy = headers['Content-Security-Policy']!.split('; ');
  expect(policy).toContain("default-src 'none'");
  expect(policy).toContain("frame-ancestors 'none'");
  expect(policy.join()).not.toMatch(/unsafe|http|\*|data:/);
});

it('sends files as they are stored to clients that accept gzip', async () => {
  const { headers, body } = await get('/console/assets/main-1a2b.js', { 'accept-encoding': 'gzip, br' });
  expect(headers).toMatchObject({ 'Content-Encoding': 'gzip', 'Cache-Control': expect.stringContaining('immutable') });
  expect(String(gunzipSync(body as Uint8Array))).toBe('run()');
});

it('tells the page whether it may offer changes', async () => {
  expect(JSON.parse(String((await get('/console/settings.json')).body))).toMatchObject({
    member: 'm1',
    isReadOnly: true,
    needsLogin: true,
  });
});

it.each([
  ['audit', { lines: [{ number: 1 }, { number: 2 }] }],
  ['audit-search', { problem: 'off' }],
  ['slow', { requests: [expect.objectContaining({ tookMs: 7, content: 'key:"a"' })] }],
])('has %s.json for root only', async (name, content) => {
  const url = `/console/${name}.json`;
  expect(await get(url)).toMatchObject({ status: 403, body: expect.stringContaining('permission') });
  const { status, body } = await get(url, { authorization: 'of-root' });
  expect([status, JSON.parse(String(body))]).toEqual([200, content]);
});

it('tells which revisions can be read, and when they were written', async () => {
  const { body } = await get('/console/revisions.json');
  expect(JSON.parse(String(body))).toEqual({ oldest: 7, newest: 7, times: [[7, expect.any(Number)]] });
  expect(JSON.parse(String((await get('/console/load.json')).body))).toMatchObject({ times: [], readsPerSecond: [] });
});

it('redirects to the folder, and has nothing but its files', async () => {
  expect(await get('/console')).toMatchObject({ status: 307, headers: { Location: '/console/' } });
  expect(await get('/console/package.json')).toMatchObject({ status: 404 });
  expect(await get('/console/', {}, 'POST')).toMatchObject({ status: 405 });
});

it('reads all files of a folder, and needs none', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-console-'));
  try {
    mkdirSync(join(folder, 'assets'));
    writeFileSync(join(folder, 'index.html.gz'), 'a');
    writeFileSync(join(folder, 'assets', 'b.js.gz'), 'b');
    writeFileSync(join(folder, 'assets', 'b.js'), 'not compressed');
    expect([...(await readConsoleFiles(folder)).keys()].sort()).toEqual(['assets/b.js', 'index.html']);
  } finally {
    rmSync(folder, { recursive: true });
  }
  expect(await readConsoleFiles(folder)).toEqual(new Map());
});
