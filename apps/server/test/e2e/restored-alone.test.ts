/**
 * A member that was restored without the others, and its neighbours, must never both serve. Further orders of events are
 * in `tools/sim/test/property/lone-restore.test.ts`.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findEarlierKontiki, freePorts, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { missingUtl, runKontikictl } from '../compat/etcdctl.js';

const PATIENCE = { timeout: 60_000, interval: 100 };
const root = mkdtempSync(join(tmpdir(), 'kontiki-restored-alone-'));
const snapshot = join(root, 'snapshot.db');

const ctl = async ({ endpoint }: ServerProcess, ...args: string[]): Promise<string> =>
  (await runKontikictl([`--endpoints=${endpoint}`, '--command-timeout=30s', ...args])).stdout;

beforeAll(async () => {
  const source = await ServerProcess.start({ kind: 'kontiki' });
  await ctl(source, 'put', 'key', 'restored');
  await ctl(source, 'snapshot', 'save', snapshot);
  await source.dispose();
});
afterAll(() => rmSync(root, { recursive: true }));

/** Three members that are not started. `createAt` makes another process for the same addresses and directory. */
async function createMembers(kindOfOthers: 'kontiki' | 'etcd' = 'kontiki') {
  const [ports, parent] = [await freePorts(6), mkdtempSync(join(root, 'cluster-'))];
  const urlOf = (i: number): string => `http://127.0.0.1:${ports[2 * i + 1]}`;
  const initialCluster = [0, 1, 2].map((i) => `m${i}=${urlOf(i)}`).join();
  const createAt = (i: number, options: Parameters<typeof ServerProcess.start>[0]): ServerProcess => {
    const [name, directory] = [`m${i}`, `${parent}/m${i}`];
    mkdirSync(directory, { recursive: true });
    const addresses = { clientPort: ports[2 * i]!, peerPort: ports[2 * i + 1]!, advertisedPeerUrl: urlOf(i) };
    const cluster = { initialCluster: () => initialCluster, initialClusterState: () => 'new' as const };
    const server = ServerProcess.ofMember({ ...options, member: { name, directory, ...addresses, ...cluster } });
    onTestFinished(async () => void (await server.kill()));
    return server;
  };
  const first = createAt(0, { kind: 'kontiki' });
  return { first, others: [1, 2].map((i) => createAt(i, { kind: kindOfOthers })), createAt };
}

async function restore({ dataDirectory }: ServerProcess): Promise<void> {
  rmSync(dataDirectory, { recursive: true, force: true });
  const { code, stderr } = await runKontikictl(['snapshot', 'restore', snapshot, `--data-dir=${dataDirectory}`]);
  expect(code, stderr).toBe(0);
}

async function startAll(servers: ServerProcess[]): Promise<void> {
  for (const server of servers) server.launch();
  for (const server of servers) await server.ready();
}

/** Reads until the member refuses in this state. Fails if it serves a read before. */
async function expectRefusal({ clientUrl }: ServerProcess, state: string): Promise<void> {
  const body = JSON.stringify({ key: btoa('key'), serializable: true });
  const read = async () => (await fetch(`${clientUrl}/v3/kv/range`, { method: 'POST', body })).text();
  await expect.poll(read, PATIENCE).toMatch(new RegExp(`${state}|header`));
  expect(await read()).toContain(state);
}

/** As the refusal says, to keep their data. */
async function restartAll(servers: ServerProcess[]): Promise<void> {
  for (const server of servers) await server.kill();
  await startAll(servers);
}

const valueAt = (server: ServerProcess): Promise<string> => ctl(server, 'get', 'key', '--print-value-only');

it('it refuses clients while the members of its flags run, also after a kill, and never once it has served', async () => {
  const { first, others } = await createMembers();
  await startAll([first, ...others]);
  await ctl(first, 'put', 'key', 'current');
  // Without a leader, only its flags lead to the remaining member.
  for (const server of [first, others[1]!]) await server.kill();
  await restore(first);
  for (let start = 0; start < 2; start++) {
    await first.kill();
    first.launch();
    await expectRefusal(first, 'restored_alone');
  }
  expect(first.log(1e6)).toMatch(new RegExp(`restored alone.*${others[0]!.peerUrl}.*stop the other members`));
  const { findings } = JSON.parse(await ctl(first, 'doctor', '--command-timeout=5s', '--write-out=json'));
  expect(findings).toContainEqual(expect.objectContaining({ rule: 'member-isolated', severity: 'critical' }));
  await others[0]!.kill();
  await first.ready();
  await first.kill();
  await startAll([first]);
  for (const server of others) server.launch();
  for (const server of others) await expectRefusal(server, 'identity_conflict');
  expect(await valueAt(first)).toBe('restored\n');
  await first.kill();
  await restartAll(others);
  await startAll([first]);
  expect([await valueAt(first), await valueAt(others[0]!)]).toEqual(['restored\n', 'current\n']);
});

it('it refuses clients while a leader that runs etcd calls it', async ({ skip }) => {
  skip(missingUtl);
  const { first, others } = await createMembers('etcd');
  await startAll([first, ...others]);
  await first.stop();
  await ctl(others[0]!, 'put', 'key', 'current');
  await restore(first);
  first.launch([`--initial-cluster=m0=${first.peerUrl}`]);
  await expectRefusal(first, 'restored_alone');
  // The member that remains goes on calling, but has no leader.
  await others[0]!.kill();
  await first.ready();
  expect(await valueAt(first)).toBe('restored\n');
});

it('a directory that release 0.6.0 has run serves beside the others', async ({ skip }) => {
  const kontiki = findEarlierKontiki('0.6.0');
  skip(kontiki === undefined);
  const { first, others, createAt } = await createMembers();
  await startAll(others);
  await ctl(others[0]!, 'put', 'key', 'current');
  await restore(first);
  first.launch();
  await expectRefusal(first, 'restored_alone');
  await first.stop();
  const earlier = createAt(0, { kind: 'kontiki', kontiki: kontiki! });
  await startAll([earlier]);
  await earlier.kill();
  await startAll([first]);
  expect(await valueAt(first)).toBe('restored\n');
});
