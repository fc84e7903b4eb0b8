import { execFile, spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { freePorts, type ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { PATIENCE } from './etcd-tools.js';

/** nginx in front of the server: gRPC on one port, HTTP on another. */
export function proxy(nginx: string, etcdctl: string, server: () => ServerProcess): void {
  let grpc: number;
  let http: number;
  let end: (() => Promise<unknown>) | undefined;

  beforeAll(async () => {
    const folder = join(server().directory, 'nginx');
    mkdirSync(folder);
    [grpc, http] = (await freePorts(2)) as [number, number];
    const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((use) => `${use}_temp_path tmp-${use};`);
    writeFileSync(
      join(folder, 'nginx.conf'),
      `daemon off; master_process off; pid nginx.pid; error_log error.log;
       events {}
       http {
         access_log off; ${temporary.join(' ')}
         server { listen 127.0.0.1:${grpc} http2; location / { grpc_pass grpc://${server().endpoint}; } }
         server { listen 127.0.0.1:${http}; location / { proxy_pass ${server().clientUrl}; } }
       }`,
    );
    const child = spawn(nginx, ['-p', folder, '-c', 'nginx.conf', '-e', 'error.log'], { stdio: 'ignore' });
    const exited = new Promise((resolve) => child.once('exit', resolve));
    process.once('exit', () => child.kill('SIGKILL'));
    end = () => {
      child.kill('SIGTERM');
      return exited;
    };
  });
  afterAll(() => end?.());

  const ctl = async (...args: string[]): Promise<string> =>
    (await promisify(execFile)(etcdctl, ['--endpoints', `127.0.0.1:${grpc}`, ...PATIENCE, ...args])).stdout;

  it('/readyz succeeds through it', async () => {
    const status = (): Promise<unknown> =>
      fetch(`http://127.0.0.1:${http}/readyz`).then(({ status }) => status, String);
    await expect.poll(status, { timeout: 20_000 }).toBe(200);
  });

  it('etcdctl puts, gets, and watches through it', async () => {
    expect(await ctl('put', 'proxied', 'yes')).toBe('OK\n');
    expect(await ctl('get', 'proxied', '--print-value-only')).toBe('yes\n');
    const { header } = JSON.parse(await ctl('get', 'proxied', '-w', 'json')) as { header: { revision: number } };
    const from = `--rev=${header.revision}`;
    const watch = spawn(etcdctl, ['--endpoints', `127.0.0.1:${grpc}`, ...PATIENCE, 'watch', 'proxied', from]);
    let seen = '';
    for await (const chunk of watch.stdout) {
      seen += String(chunk);
      if (seen.endsWith('yes\n')) watch.kill('SIGINT');
    }
    expect(seen).toBe('PUT\nproxied\nyes\n');
  });

  it('the JSON gateway works through it', async () => {
    const answer = await fetch(`http://127.0.0.1:${http}/v3/kv/range`, {
      method: 'POST',
      body: '{"key":"cHJveGllZA=="}',
    });
    expect(await answer.json()).toMatchObject({ kvs: [{ value: 'eWVz' }], count: '1' });
  });
}
