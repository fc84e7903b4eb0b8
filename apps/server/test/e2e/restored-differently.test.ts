/** Founders have the same ids and logs whatever they were restored from. Those with different data must not form a cluster. */
import { mkdirSync } from 'node:fs';
import { restoreSnapshot } from '@kontiki/datadir/offline';
import { freePorts, poll, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, expect, it } from 'vitest';
import { runKontikictl } from '../compat/etcdctl.js';

const servers: ServerProcess[] = [];
afterAll(() => Promise.all(servers.map((server) => server.dispose())));

const ctl = async ({ endpoint }: ServerProcess, ...args: string[]): Promise<string> =>
  (await runKontikictl([`--endpoints=${endpoint}`, ...args])).stdout;

it('a member that was restored from another snapshot, or not at all, is refused and says why', async () => {
  const source = await ServerProcess.start({ kind: 'kontiki' });
  servers.push(source);
  for (const value of ['early', 'late']) {
    await ctl(source, 'put', 'key', value);
    await ctl(source, 'snapshot', 'save', `${source.directory}/${value}.db`);
  }
  await source.stop();
  const points = ['late', 'late', 'late', 'early', undefined];
  const ports = await freePorts(2 * points.length);
  const urlOf = (i: number): string => `http://127.0.0.1:${ports[2 * i + 1]}`;
  const initialCluster = points.map((_, i) => `m${i}=${urlOf(i)}`).join();
  const members: ServerProcess[] = [];
  for (const [i, point] of points.entries()) {
    const [name, directory] = [`m${i}`, `${source.directory}/m${i}`];
    mkdirSync(directory);
    const addresses = { clientPort: ports[2 * i]!, peerPort: ports[2 * i + 1]!, advertisedPeerUrl: urlOf(i) };
    const cluster = { initialCluster: () => initialCluster, initialClusterState: () => 'new' as const };
    const server = ServerProcess.ofMember({ kind: 'kontiki', member: { name, directory, ...addresses, ...cluster } });
    members.push(server);
    servers.unshift(server);
    if (point === undefined) continue;
    const member = { name, dataDirectory: server.dataDirectory, initialCluster, initialAdvertisePeerUrls: urlOf(i) };
    await restoreSnapshot({ file: `${source.directory}/${point}.db`, ...member });
  }
  const [equal, others] = [members.slice(0, 3), members.slice(3)];
  for (const server of equal) server.launch();
  for (const server of equal) await server.ready();
  // They remember what they were restored from.
  for (const server of equal) await server.stop();
  for (const server of members) server.launch();
  for (const server of equal) await server.ready();

  expect(await ctl(equal[0]!, 'put', 'key', 'new')).toBe('OK\n');
  for (const server of others) {
    const says = (): boolean => server.log().includes('restored from different points');
    expect(await poll(says, { timeoutMs: 60_000 })).toBe(true);
    expect(await ctl(server, 'get', 'key', '--consistency=s', '--command-timeout=1s')).not.toContain('new');
  }
});
