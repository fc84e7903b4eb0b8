import { Client, findEtcdOf, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { describe, expect, it, onTestFinished } from 'vitest';

/** What runbooks and alerts look for in the log, and which flags start a server: the same cases for etcd and Kontiki. */
const etcd = findEtcdOf('3.7');
const kinds: readonly ServerKind[] = etcd === undefined ? ['kontiki'] : ['kontiki', 'etcd'];

describe.each(kinds)('%s', (kind) => {
  async function start(...flags: string[]): Promise<ServerProcess> {
    const server = await ServerProcess.start({ kind, flags, ...(etcd && { etcd }) });
    onTestFinished(() => server.dispose());
    return server;
  }

  function lineOf(server: ServerProcess, message: string): unknown {
    const lines = server.log(1 << 20).split('\n');
    return JSON.parse(lines.slice(0, -1).find((line) => line.includes(`"msg":"${message}"`)) ?? 'null');
  }

  it('logs its options, snapshots, checks of compactions and a skipped defragmentation', async () => {
    const server = await start(
      ...['--snapshot-count=5', '--snapshot-catchup-entries=7', '--bootstrap-defrag-threshold-megabytes=100'],
      ...['--feature-gates=CompactHashCheck=true', '--compact-hash-check-time=200ms'],
      ...['--auto-compaction-retention=010', '--v2-deprecation=write-only'],
    );
    await server.stop();
    await server.startAgain();
    const client = new Client(server.endpoint);
    for (let i = 0; i < 10; i++) await client.kv.put({ key: Buffer.from('a') });
    client.close();
    const logged = (message: string) => expect.poll(() => lineOf(server, message), { timeout: 30_000 });
    await logged('starting an etcd server').toMatchObject({
      'election-timeout': '1s',
      'snapshot-catchup-entries': 7,
      'quota-backend-bytes': 2 ** 31,
      'compact-check-time-interval': '200ms',
      'auto-compaction-mode': 'periodic',
      'auto-compaction-retention': '10h0m0s',
      'v2-deprecation': 'write-only',
    });
    await logged('saved snapshot to disk').toMatchObject({ 'snapshot-index': expect.any(Number) });
    await logged('finished compaction hash check').toMatchObject({ 'number-of-hashes-checked': 0 });
    await logged('Skipping defragmentation').toMatchObject({ 'bootstrap-defrag-threshold-bytes': 100 * 2 ** 20 });
  });

  it.each([
    ['1h', '1h0m0s'],
    ['08', '8ns'],
  ])('takes the retention %s in revision mode', async (retention, shown) => {
    const server = await start('--auto-compaction-mode=revision', `--auto-compaction-retention=${retention}`);
    await expect
      .poll(() => lineOf(server, 'starting an etcd server'), { timeout: 30_000 })
      .toMatchObject({ 'auto-compaction-retention': shown });
  });

  it.each([
    ['--v2-deprecation=not-yet', 'invalid value "not-yet" for flag -v2-deprecation'],
    [
      '--listen-metrics-urls=https://127.0.0.1:0',
      'client TLS key/cert (--cert-file, --key-file) must be provided for metrics secure url',
    ],
  ])('does not start with %s', async (flag, message) => {
    await expect(start(flag)).rejects.toThrow(message);
  });
});
