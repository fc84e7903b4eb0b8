import { spawnSync } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Client, ok, ServerProcess } from '@kontiki-tools/harness';
import { describe, expect, it, onTestFinished } from 'vitest';
import { availableMemoryBytes, heapLimitBytes } from '../src/member/system/process-memory.js';

describe.runIf(process.platform === 'linux' && heapLimitBytes() < availableMemoryBytes())('kontikid', () => {
  const PROGRAM = fileURLToPath(new URL('../bin/kontikid.js', import.meta.url));
  const OBSERVER = `process.on('exit', () => console.error(JSON.stringify({
    pid: process.pid, argv0: process.argv0, bytes: process.getBuiltinModule('v8').getHeapStatistics().heap_size_limit })))`;

  function run(options = '', descriptors: readonly number[] = []): number {
    const env = { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(OBSERVER)} ${options}` };
    const child = spawnSync(process.execPath, [PROGRAM, '--version'], {
      ...{ env, argv0: 'etcd', encoding: 'utf8' },
      stdio: ['ignore', 'pipe', 'pipe', ...descriptors],
    });
    expect(String(child.stdout)).toContain('etcd Version');
    const seen = JSON.parse(String(child.stderr));
    expect(seen).toMatchObject({ pid: child.pid, argv0: 'etcd' });
    return seen.bytes;
  }

  it('raises the limit of its heap to the available memory, in the same process', () => {
    expect(run()).toBeGreaterThanOrEqual(availableMemoryBytes());
  });

  it('keeps a limit that the user has set', () => {
    expect(run('--max-old-space-size=100')).toBeLessThan(256 * 2 ** 20);
  });

  it('keeps its limit rather than lose a file that its parent has passed on', () => {
    const descriptor = openSync(PROGRAM, 'r');
    onTestFinished(() => closeSync(descriptor));
    expect(run('', [descriptor])).toBeLessThan(availableMemoryBytes());
  });
});

it('a member with a small heap refuses keys before they fill it, and deletes them', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki', env: { NODE_OPTIONS: '--max-old-space-size=80' } });
  onTestFinished(() => server.dispose());
  const client = new Client(server.endpoint);
  onTestFinished(() => client.close());
  const { ID: lease } = await ok(client.lease.leaseGrant({ TTL: 600 }));
  const fill = async (): Promise<void> => {
    for (let i = 0; i < 100; i++) {
      const put = (_: unknown, n: number) => {
        const key = Buffer.from(`${n}/${i}`.padEnd(10_000, '/'));
        return { request: { $case: 'requestPut' as const, value: { key, lease } } };
      };
      await ok(client.kv.txn({ success: Array.from({ length: 100 }, put) }));
    }
  };
  await expect(fill()).rejects.toThrow('--max-old-space-size');
  const { deleted } = await ok(client.kv.deleteRange({ key: Buffer.of(0), rangeEnd: Buffer.of(0) }));
  expect(deleted).toBeGreaterThan(2000);
});
