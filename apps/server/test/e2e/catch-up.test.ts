import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Deferred } from '@kontiki/std';
import { Client, freePorts, ok, ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

const MIB = 2 ** 20;
const PATIENCE = { timeoutMs: 60_000 };
const POLLING = { timeout: 60_000, interval: 50 };
/** The leader keeps 4 MiB of entries in memory. */
const FLAGS = ['--memory-budget=128MiB'];

/** Forwards connections. The first that has carried 1 MiB is paused. @returns resolves then, with what continues it */
async function startProxy(port: number, targetPort: number): Promise<Deferred<() => void>> {
  const paused = new Deferred<() => void>();
  const sockets: Socket[] = [];
  let hasPaused = false;
  const proxy = createServer((near) => {
    const far = connect(targetPort, '127.0.0.1');
    sockets.push(near, far);
    near.on('error', () => far.destroy()).on('close', () => far.end());
    far.on('error', () => near.destroy()).pipe(near);
    near.on('data', (chunk) => {
      far.write(chunk);
      if (hasPaused || near.bytesRead < MIB) return;
      hasPaused = true;
      near.pause();
      paused.resolve(() => near.resume());
    });
  }).listen(port, '127.0.0.1');
  onTestFinished(() => {
    proxy.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(proxy, 'listening');
  return paused;
}

it('one snapshot is enough for a new member, although more is written meanwhile than fits into memory', async () => {
  const leader = await ServerProcess.start({ kind: 'kontiki', flags: FLAGS });
  onTestFinished(() => leader.dispose());
  const client = new Client(leader.endpoint);
  onTestFinished(() => client.close());
  let keys = 0;
  const write = async (count: number): Promise<void> => {
    for (let i = 0; i < count; i++) {
      await ok(client.kv.put({ key: Buffer.from(`k/${keys++}`), value: Buffer.alloc(MIB / 2, keys) }, PATIENCE));
    }
  };
  await write(16);

  const [clientPort, peerPort, proxyPort] = (await freePorts(3)) as [number, number, number];
  const advertisedPeerUrl = `http://127.0.0.1:${proxyPort}`;
  const { members } = await ok(client.cluster.memberAdd({ peerURLs: [advertisedPeerUrl], isLearner: true }));
  const directory = mkdtempSync(join(tmpdir(), 'kontiki-catch-up-'));
  const initialCluster = (): string => members.map(({ name, peerURLs }) => `${name || 'added'}=${peerURLs[0]}`).join();
  const member = { name: 'added', clientPort, peerPort, advertisedPeerUrl, directory, initialCluster };
  const added = ServerProcess.ofMember({
    kind: 'kontiki',
    flags: FLAGS,
    member: { ...member, initialClusterState: () => 'existing' },
  });
  onTestFinished(async () => {
    await added.dispose();
    rmSync(directory, { recursive: true, force: true });
  });
  const paused = await startProxy(proxyPort, peerPort);
  const files = (): string[] =>
    readdirSync(join(leader.dataDirectory, 'member/snap')).filter((name) => name.endsWith('.snap.db'));
  added.launch();
  const resume = await paused.promise;
  await write(40);
  const filesMeanwhile = files();
  resume();

  const other = new Client(added.endpoint);
  onTestFinished(() => other.close());
  const all = { key: Buffer.from('k/'), rangeEnd: Buffer.from('k0'), countOnly: true, serializable: true };
  await expect.poll(async () => (await ok(other.kv.range(all))).count, POLLING).toBe(keys);
  expect(leader.log(MIB).match(/captured a snapshot/g)).toHaveLength(1);
  expect(filesMeanwhile).not.toEqual([]);
  await expect.poll(files, POLLING).toEqual([]);
});
