import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findChromium, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

/** `@kontiki/client/web` as it is published, in a page of another origin than the server's. */
const browser = findChromium();

const client = fileURLToPath(new URL('../../../../packages/client/dist/', import.meta.url));

const page = (endpoint: string): string => `<!doctype html><script type="module">
  const told = [];
  const tell = () => fetch('/told', { method: 'POST', body: JSON.stringify(told) });
  try {
    const { createClient } = await import('/client/web/index.js');
    const client = createClient({
      endpoints: '${endpoint}',
      timeout: '30s',
      auth: { username: 'root', password: 'secret' },
    });
    const watch = client.watch({ prefix: 'page/' });
    const from = await watch.ready();
    await client.put('page/a', 'ü');
    told.push((await client.get('page/a')).value);
    const lease = await client.lease({ ttl: '60s' });
    const { ok } = await client.create('page/b', 'leased', { lease });
    told.push(ok);
    await lease[Symbol.asyncDispose ?? Symbol.for('Symbol.asyncDispose')]();
    for await (const event of watch) {
      told.push(event.type + ' ' + event.key + ' ' + (event.revision - from));
      if (event.type === 'delete') break;
    }
    await client.get('page/a', { revision: 1e6 }).catch(({ code }) => told.push(code));
    await client.close();
  } catch (error) {
    told.push(String(error?.stack ?? error));
  }
  await tell();
</script>`;

describe.skipIf(browser === undefined)('the client in a browser', () => {
  const directory = mkdtempSync(join(tmpdir(), 'kontiki-browser-'));
  let server: ServerProcess;
  let pages: Server;
  let running: ChildProcess | undefined;
  let told: (text: string) => void;

  const serve = (request: IncomingMessage, response: ServerResponse): void => {
    const { url = '' } = request;
    if (url === '/')
      response.writeHead(200, { 'Content-Type': 'text/html; charset=utf-8' }).end(page(server.clientUrl));
    else if (url.startsWith('/client/') && url.endsWith('.js')) {
      const code = readFileSync(join(client, url.slice('/client/'.length)));
      response.writeHead(200, { 'Content-Type': 'text/javascript' }).end(code);
    } else if (url === '/told') {
      const chunks: Buffer[] = [];
      request.on('data', (chunk: Buffer) => chunks.push(chunk));
      request.on('end', () => {
        response.end();
        told(Buffer.concat(chunks).toString());
      });
    } else response.writeHead(404).end();
  };

  beforeAll(async () => {
    pages = createServer(serve);
    await new Promise<void>((resolve) => pages.listen(0, '127.0.0.1', resolve));
    const origin = `http://127.0.0.1:${(pages.address() as AddressInfo).port}`;
    server = await ServerProcess.start({ kind: 'kontiki', flags: [`--cors=${origin}`] });
    for (const [path, body] of [
      ['user/add', { name: 'root', password: 'secret' }],
      ['user/grant', { user: 'root', role: 'root' }],
      ['enable', {}],
    ] as const) {
      await fetch(`${server.clientUrl}/v3/auth/${path}`, { method: 'POST', body: JSON.stringify(body) });
    }
  });

  afterAll(async () => {
    // It has children of its own: the whole group goes.
    if (running?.pid !== undefined) process.kill(-running.pid, 'SIGKILL');
    pages.close();
    await server.dispose();
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  });

  it('logs in, puts, gets, keeps a lease and watches', async () => {
    const { port } = pages.address() as AddressInfo;
    const result = new Promise<string>((resolve) => {
      told = resolve;
    });
    const args = [...browser!.args, '--headless=new', `--user-data-dir=${directory}`, `http://127.0.0.1:${port}/`];
    running = spawn(browser!.executablePath, args, { detached: true, stdio: 'ignore' });
    expect(JSON.parse(await result)).toEqual([
      'ü',
      true,
      'put page/a 1',
      'put page/b 2',
      'delete page/b 3',
      'FUTURE_REVISION',
    ]);
  });
});
