import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { join } from 'node:path';
import { Cluster, freePorts, ok } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

const program = join(import.meta.dirname, '../../bin/kontikictl.js');
const PATIENCE = { timeout: 60_000, interval: 200 };
const QUOTA_BYTES = 6_000_000;
const VALUE_BYTES = 1500;

it('three members accept ten times their quota in rewrites, and a running backup has no gap', async () => {
  const flags = [
    `--quota-backend-bytes=${QUOTA_BYTES}`,
    '--emergency-compaction-retention=10',
    '--election-timeout=3000',
  ];
  const cluster = await Cluster.start({ size: 3, kind: 'kontiki', flags });
  onTestFinished(() => cluster.dispose());
  const options = { cwd: cluster.directory, env: { ETCDCTL_ENDPOINTS: cluster.members[0]!.endpoint } };
  const metrics = `127.0.0.1:${(await freePorts(1))[0]}`;
  const words = [program, 'backup', 'run', '--to=backup', `--listen-metrics=${metrics}`];
  const backup = spawn(process.execPath, words, { ...options, stdio: 'ignore' });
  onTestFinished(() => void backup.kill('SIGKILL'));
  const newest = async (): Promise<number> =>
    Number(
      /^kontiki_backup_newest_point_revision (\d+)/m.exec(await (await fetch(`http://${metrics}/metrics`)).text())?.[1],
    );
  await expect.poll(newest, PATIENCE).toBe(1);

  let [puts, revision] = [0, 1];
  const put = () =>
    ({
      request: {
        $case: 'requestPut',
        value: { key: Buffer.from(`k/${puts++ % 1000}`), value: randomBytes(VALUE_BYTES) },
      },
    }) as const;
  await Promise.all(
    cluster.members.map(async ({ client }) => {
      for (; puts * VALUE_BYTES < 10 * QUOTA_BYTES; revision++)
        await ok(client.kv.txn({ success: Array.from({ length: 40 }, put) }, { timeoutMs: PATIENCE.timeout }));
    }),
  );

  await expect.poll(newest, PATIENCE).toBe(revision);
  backup.kill('SIGTERM');
  await once(backup, 'exit');
  // A gap would begin a second chain.
  const listed = String(execFileSync(process.execPath, [program, 'backup', 'list', '--from=backup'], options));
  expect(listed).not.toContain('chain');
});
