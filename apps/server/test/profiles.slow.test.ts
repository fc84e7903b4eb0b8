import { gunzipSync } from 'node:zlib';
import { afterEach, expect, it } from 'vitest';
import { fieldsOf } from '../src/testing/protobuf-fields.js';
import { InProcess } from './in-process.js';

const servers: InProcess[] = [];
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.dispose()));
});

async function start(...flags: readonly string[]): Promise<string> {
  const server = await InProcess.start(flags);
  servers.push(server);
  return `http://${server.endpoint}/debug/pprof/`;
}

/** The texts of a profile: types, units, functions and files. */
async function textsOf(response: Response): Promise<readonly string[]> {
  const fields = fieldsOf(gunzipSync(await response.arrayBuffer()));
  expect(fields.get(2)!.length).toBeGreaterThan(0);
  return fields.get(6)!.map((text) => Buffer.from(text as Uint8Array).toString());
}

it('profiles of CPU time and memory are served with --enable-pprof, one at a time', async () => {
  const base = await start('--enable-pprof');
  const first = fetch(`${base}profile?seconds=0.5`);
  await fetch(base);
  const second = await fetch(`${base}profile?seconds=0.5`);
  expect([second.status, await second.text()]).toEqual([
    500,
    'Could not enable CPU profiling: cpu profiling already in use\n',
  ]);
  expect((await textsOf(await first)).slice(0, 5)).toEqual(['', 'samples', 'count', 'cpu', 'nanoseconds']);
  expect((await textsOf(await fetch(`${base}heap`))).slice(0, 3)).toEqual(['', 'inuse_space', 'bytes']);
  const devTools = await fetch(`${base}heap?format=devtools`);
  expect(await devTools.json()).toMatchObject({ head: { callFrame: { functionName: '(root)' } } });
});

it('they are not for web pages, and other servers have none', async () => {
  const base = await start('--enable-pprof');
  for (const [path, status] of Object.entries({ 'profile?seconds=0': 400, goroutine: 404 })) {
    expect((await fetch(`${base}${path}`)).status).toBe(status);
  }
  expect((await fetch(`${base}heap`, { headers: { origin: 'http://example.com' } })).status).toBe(403);
  expect((await fetch(await start())).status).toBe(404);
});
