import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http2';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runInProcess } from './in-process.js';

it.each(['quota set a/ --max-keys 10k', 'quota set a/ --max-writes 1.5'])(
  '%s is rejected in plain words',
  async (line) => {
    const { code, stderr } = await runInProcess(line.split(' '));
    expect([code, stderr]).toEqual([1, expect.stringMatching(/flag: "\S+" is not a whole number\n/)]);
  },
);

it.skipIf(process.platform === 'win32')('reaches a socket by each form of its path', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'k-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const server = createServer((request, response) => {
    request.resume();
    response.setHeader('content-type', 'application/grpc');
    response.addTrailers({ 'grpc-status': '0' });
    response.end(Buffer.alloc(5));
  });
  onTestFinished(() => void server.close());
  const path = join(folder, 'm:1');
  await once(server.listen(path), 'listening');
  for (const form of [path, `//${path}`, relative('.', path), `//${relative('.', path)}`]) {
    expect(await runInProcess(['get', 'a', `--endpoints=unix:${form}`]), form).toMatchObject({ code: 0 });
  }
});
