/** The client reports a failure in the same way, whichever server or proxy has sent it. */
import { spawn } from 'node:child_process';
import { createClient, leaseId } from '@kontiki/client';
import { whileLeader } from '@kontiki/client/recipes';
import { findEtcd, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { clientOf, freeAddress, Link, startProxy } from '../proxies.js';

describe.each(findEtcd() ? (['kontiki', 'etcd'] as const) : (['kontiki'] as const))('errors of %s', (kind) => {
  let server: ServerProcess;
  beforeAll(async () => {
    server = await ServerProcess.start({ kind, flags: ['--unsafe-no-fsync'] });
  });
  afterAll(() => server?.dispose());

  async function proxyTo(endpoint: string): Promise<string> {
    if (kind === 'kontiki') return (await startProxy('grpc-proxy', `--endpoints=${endpoint}`)).address;
    const address = await freeAddress();
    const flags = [`--endpoints=${endpoint}`, `--listen-addr=${address}`, `--advertise-client-url=${address}`];
    const proxy = spawn(findEtcd()!, ['grpc-proxy', 'start', ...flags], { cwd: server.directory, stdio: 'ignore' });
    onTestFinished(() => void proxy.kill('SIGKILL'));
    return address;
  }

  it.each(['directly', 'through its proxy'])('%s', async (way) => {
    const link = await Link.to(server.endpoint);
    const endpoints = way === 'directly' ? link.address : await proxyTo(link.address);
    await using client = createClient({ endpoints, timeout: '60s' });
    const codeOf = (call: Promise<unknown>): Promise<unknown> => call.catch(({ code }) => code);
    await client.get('a');
    for (let n = 0; n < 3; n++) await client.put('a', '1', { ttl: '1d' });
    const { revision } = await client.touch('a', { ttl: '1d' });
    await client.update('a', '2', { ifModRevision: revision, ttl: '1d' });
    expect(await client.leases.list()).toHaveLength(1);

    await client.compact(revision);
    const duplicate = client.txn().then((t) => [t.put('b', '1'), t.put('b', '2')]);
    expect(await codeOf(duplicate.commit())).toBe('INVALID_ARGUMENT');
    expect(await codeOf(client.get('a', { revision: 1 }))).toBe('COMPACTED');
    expect(await codeOf(client.get('a', { revision: 1_000 }))).toBe('FUTURE_REVISION');
    expect(await codeOf(client.touch('missing'))).toBe('KEY_NOT_FOUND');
    expect(await codeOf(client.put('b', '1', { lease: leaseId(1n) }))).toBe('LEASE_NOT_FOUND');

    const { maintenance } = clientOf(server.endpoint);
    const noSpace = { memberID: 1n, alarm: 1 } as const;
    await maintenance.alarm({ ...noSpace, action: 1 });
    const reported = new Promise((resolve) => client.on('retry', resolve));
    const leading = whileLeader(client, 'leader', () => 'done');
    expect(await reported).toMatchObject({ code: 'NO_SPACE' });
    await maintenance.alarm({ ...noSpace, action: 2 });
    expect(await leading).toBe('done');

    link.silence();
    const [write, read] = [client.put('b', '1', { timeout: 300 }), client.get('b', { timeout: 300 })];
    expect(await Promise.all([codeOf(write), read.catch(({ retryable }) => retryable)])).toEqual([
      'MAYBE_APPLIED',
      true,
    ]);
  });
});
