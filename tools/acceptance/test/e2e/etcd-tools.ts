import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { ServerProcess } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';

/** Flags of etcdctl, whose defaults are too short for a busy machine. */
export const PATIENCE: readonly string[] = ['--dial-timeout=1m', '--command-timeout=1m'];

/** The first commands of an operator, with etcd's own tools. */
export function etcdTools(etcdctl: string, etcdutl: string | undefined, server: () => ServerProcess): void {
  const ctl = async (...args: string[]): Promise<string> =>
    (await promisify(execFile)(etcdctl, ['--endpoints', server().endpoint, ...PATIENCE, ...args])).stdout;

  it('etcdctl puts, gets and deletes', async () => {
    expect(await ctl('put', 'greeting', 'hello')).toBe('OK\n');
    expect(await ctl('get', 'greeting')).toBe('greeting\nhello\n');
    expect(await ctl('del', 'greeting')).toBe('1\n');
  });

  it('etcdctl endpoint health succeeds', async () => {
    expect(await ctl('endpoint', 'status', '-w', 'table')).toContain(server().endpoint);
    expect(await ctl('alarm', 'list')).toBe('');
    expect(await ctl('check', 'datascale', '--load=s')).toMatch(/^PASS: Approximate system memory used/m);
  });

  it.skipIf(etcdutl === undefined)('a snapshot is one to etcdutl, which restores it', async () => {
    const file = join(server().directory, 'snapshot.db');
    await ctl('put', 'kept', 'yes');
    await ctl('snapshot', 'save', file);
    const { stdout } = await promisify(execFile)(etcdutl!, ['snapshot', 'status', file, '-w', 'json']);
    expect(JSON.parse(stdout)).toMatchObject({ totalKey: expect.any(Number) });
    const restored = join(server().directory, 'restored');
    await promisify(execFile)(etcdutl!, ['snapshot', 'restore', file, '--data-dir', restored]);
    const { stdout: hash } = await promisify(execFile)(etcdutl!, ['hashkv', join(restored, 'member/snap/db')]);
    expect(hash).toMatch(/^\d+, \d+/);
  });
}
