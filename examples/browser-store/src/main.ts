import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

/** Builds the page for browsers. Fails if a module of Node is needed. */
async function bundle(): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(new URL('notes.ts', import.meta.url))],
    conditions: ['@kontiki/source'],
    bundle: true,
    format: 'esm',
    platform: 'browser',
    write: false,
  });
  return outputFiles[0]!.text;
}

/** Serves the page on this machine. @param port  0 for any free one */
export async function run(print: (line: string) => void, port: number): Promise<Server> {
  const page = await readFile(new URL('../page/index.html', import.meta.url), 'utf8');
  const script = await bundle();
  const server = createServer((request, response) => {
    const isScript = request.url === '/notes.js';
    response.setHeader('content-type', isScript ? 'text/javascript' : 'text/html; charset=utf-8');
    response.end(isScript ? script : page);
  });
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  print(`open http://127.0.0.1:${(server.address() as AddressInfo).port}/ in a browser`);
  return server;
}

if (process.argv[1] === import.meta.filename) await run(console.log, 7130);
