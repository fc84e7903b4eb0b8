import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client, findEtcdOf, freePorts, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, expect, it } from 'vitest';

const etcd36 = findEtcdOf('3.6');
const etcd37 = findEtcdOf('3.7');

/** One member whose program changes; ports and data stay. */
interface RollingMember {
  server: ServerProcess;
  /** Starts another program on the same directory. */
  replace(kind: ServerKind, etcd?: string): Promise<void>;
}

const root = mkdtempSync(join(tmpdir(), 'kontiki-rolling-'));
const members: RollingMember[] = [];
let isWriting = true;
afterAll(async () => {
  isWriting = false;
  await Promise.all(members.map(({ server }) => server.dispose()));
  rmSync(root, { recursive: true, force: true, maxRetries: 5 });
});

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Writes through every member in turn until the end of the test. @returns the keys that were acknowledged */
function write(): { readonly acknowledged: Set<string>; readonly ended: Promise<void> } {
  const acknowledged = new Set<string>();
  const one = async (): Promise<void> => {
    for (let i = 0; isWriting; i++) {
      const client = new Client(members[i % members.length]!.server.endpoint);
      for (let n = 0; n < 50 && isWriting; n++) {
        const key = `${i}/${n}`;
        const reply = await client.kv.put({ key: bytes(key), value: bytes('v') }, { timeoutMs: 2000 });
        if (!reply.ok) break;
        acknowledged.add(key);
      }
      client.close();
    }
  };
  return { acknowledged, ended: one() };
}

/** Every member has each acknowledged write, and all have the same data. */
async function check(acknowledged: ReadonlySet<string>): Promise<void> {
  const expected = [...acknowledged];
  const clients = members.map(({ server }) => new Client(server.endpoint));
  try {
    const reads = await Promise.all(
      clients.map(({ kv }) => kv.range({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), keysOnly: true })),
    );
    const revisions = reads.map((read) => {
      if (!read.ok) throw new Error(read.details);
      const keys = new Set(read.response.kvs.map(({ key }) => Buffer.from(key).toString()));
      expect(expected.filter((key) => !keys.has(key))).toEqual([]);
      return read.response.header!.revision;
    });
    const revision = Math.min(...revisions);
    const hashes = await Promise.all(clients.map(({ maintenance }) => maintenance.hashKV({ revision })));
    expect(new Set(hashes.map((each) => (each.ok ? each.response.hash : each.details))).size).toBe(1);
  } finally {
    for (const client of clients) client.close();
  }
}

async function clusterVersion(): Promise<string> {
  const response = await fetch(`${members[0]!.server.clientUrl}/version`);
  return ((await response.json()) as { etcdcluster: string }).etcdcluster;
}

it.skipIf(etcd36 === undefined || etcd37 === undefined)(
  'a cluster with Kontiki goes from etcd 3.6 to 3.7 and back under load, and loses nothing',
  async () => {
    const ports = await freePorts(6);
    const peer = (i: number): string => `http://127.0.0.1:${ports[2 * i + 1]}`;
    const initialCluster = [0, 1, 2].map((i) => `m${i}=${peer(i)}`).join();
    for (const i of [0, 1, 2]) {
      const directory = join(root, `m${i}`);
      mkdirSync(directory);
      const create = (kind: ServerKind, etcd?: string): ServerProcess =>
        ServerProcess.ofMember({
          kind,
          ...(etcd !== undefined && { etcd }),
          member: {
            name: `m${i}`,
            clientPort: ports[2 * i]!,
            peerPort: ports[2 * i + 1]!,
            advertisedPeerUrl: peer(i),
            initialCluster: () => initialCluster,
            initialClusterState: () => 'new',
            directory,
          },
        });
      const member: RollingMember = {
        server: i === 0 ? create('kontiki') : create('etcd', etcd36),
        async replace(kind, etcd) {
          await member.server.stop();
          member.server = create(kind, etcd);
          await member.server.startAgain();
        },
      };
      members.push(member);
    }
    for (const { server } of members) server.launch();
    await Promise.all(members.map(({ server }) => server.ready()));
    await expect.poll(clusterVersion, { timeout: 30_000 }).toBe('3.6.0');
    const { acknowledged, ended } = write();

    for (const member of members.slice(1)) {
      await member.replace('etcd', etcd37);
      await check(acknowledged);
    }
    await expect.poll(clusterVersion, { timeout: 30_000 }).toBe('3.7.0');

    const client = new Client(members[0]!.server.endpoint);
    const enabled = await client.maintenance.downgrade({ action: 1, version: '3.6' });
    client.close();
    expect(enabled).toMatchObject({ ok: true });
    await expect.poll(clusterVersion, { timeout: 30_000 }).toBe('3.6.0');
    // etcd 3.7 rewrites its storage before the older version can open it.
    for (const { server } of members.slice(1)) {
      const status = new Client(server.endpoint);
      await expect
        .poll(async () => status.maintenance.status({}).then((each) => each.ok && each.response.storageVersion), {
          timeout: 30_000,
        })
        .toBe('3.6.0');
      status.close();
    }
    for (const member of members.slice(1)) {
      await member.replace('etcd', etcd36);
      await check(acknowledged);
    }
    isWriting = false;
    await ended;
    await check(acknowledged);
    expect(acknowledged.size).toBeGreaterThan(100);
  },
);
