import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createClient } from '@kontiki/client';
import { lock } from '@kontiki/client/recipes';
import {
  Client,
  findEarlierKontiki,
  findEtcdOf,
  freePorts,
  ok,
  type ServerOptions,
  ServerProcess,
} from '@kontiki-tools/harness';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';

const etcd36 = findEtcdOf('3.6');
const etcd37 = findEtcdOf('3.7');
const earlier = findEarlierKontiki();

/** One member whose program changes; ports and data stay. */
interface RollingMember {
  server: ServerProcess;
  /** Starts another program on the same directory. */
  replace(program: ServerOptions): Promise<void>;
}

let root: string;
let members: RollingMember[];
let isWriting: boolean;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'kontiki-rolling-'));
  members = [];
  isWriting = true;
});
afterEach(async () => {
  isWriting = false;
  await Promise.all(members.map(({ server }) => server.dispose()));
  rmSync(root, { recursive: true, force: true, maxRetries: 5 });
});

async function startCluster(programs: readonly ServerOptions[]): Promise<void> {
  const ports = await freePorts(2 * programs.length);
  const peer = (i: number): string => `http://127.0.0.1:${ports[2 * i + 1]}`;
  const initialCluster = programs.map((_, i) => `m${i}=${peer(i)}`).join();
  for (const [i, first] of programs.entries()) {
    const directory = join(root, `m${i}`);
    mkdirSync(directory);
    const create = (program: ServerOptions): ServerProcess =>
      ServerProcess.ofMember({
        ...program,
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
      server: create(first),
      async replace(program) {
        await member.server.stop();
        member.server = create(program);
        await member.server.startAgain();
      },
    };
    members.push(member);
  }
  for (const { server } of members) server.launch();
  await Promise.all(members.map(({ server }) => server.ready()));
}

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

async function countHashes(clients: readonly Client[]): Promise<number> {
  const reads = await Promise.all(clients.map(({ kv }) => ok(kv.range({ key: bytes('any') }))));
  const revision = Math.min(...reads.map(({ header }) => header!.revision));
  const replies = await Promise.all(clients.map(({ maintenance }) => ok(maintenance.hashKV({ revision }))));
  return new Set(replies.map(({ hash }) => hash)).size;
}

/** Every member has each acknowledged write, and all have the same data. */
async function check(acknowledged: ReadonlySet<string>): Promise<void> {
  const expected = [...acknowledged];
  const clients = members.map(({ server }) => new Client(server.endpoint));
  try {
    const reads = await Promise.all(
      clients.map(({ kv }) => kv.range({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), keysOnly: true })),
    );
    for (const read of reads) {
      if (!read.ok) throw new Error(read.details);
      const keys = new Set(read.response.kvs.map(({ key }) => Buffer.from(key).toString()));
      expect(expected.filter((key) => !keys.has(key))).toEqual([]);
    }
    // A compaction between two requests changes the hash.
    await expect.poll(() => countHashes(clients), { timeout: 30_000 }).toBe(1);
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
    const old = { kind: 'etcd', etcd: etcd36! } as const;
    await startCluster([{ kind: 'kontiki' }, old, old]);
    await expect.poll(clusterVersion, { timeout: 30_000 }).toBe('3.6.0');
    const { acknowledged, ended } = write();

    for (const member of members.slice(1)) {
      await member.replace({ kind: 'etcd', etcd: etcd37! });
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
      await member.replace(old);
      await check(acknowledged);
    }
    isWriting = false;
    await ended;
    await check(acknowledged);
    expect(acknowledged.size).toBeGreaterThan(100);
  },
);

it.skipIf(earlier === undefined)(
  'a cluster of the previous release is upgraded and rolled back under load, and loses no write and no lease',
  async () => {
    const old: ServerOptions = { kind: 'kontiki', kontiki: earlier! };
    await startCluster([old, old, old]);
    const { acknowledged, ended } = write();
    // Each holder begins at another member.
    const holders = members.map((_, first) =>
      createClient({ endpoints: members.map((_, i) => members[(first + i) % members.length]!.server.clientUrl) }),
    );
    onTestFinished(async () => void (await Promise.all(holders.map((holder) => holder.close()))));
    const locks = await Promise.all(holders.map((holder, i) => lock(holder, `locks/${i}`, { ttl: '10s' })));
    await holders[0]!.put('leased', 'is never renewed', { ttl: '1h' });
    const { lease } = (await holders[0]!.get('leased'))!;
    for (const program of [{ kind: 'kontiki' } as const, old]) {
      for (const member of members) {
        await member.replace(program);
        const count = acknowledged.size;
        await expect.poll(() => acknowledged.size, { timeout: 30_000 }).toBeGreaterThan(count + 150);
        await check(acknowledged);
        expect(locks.map(({ isHeld }) => isHeld)).toEqual([true, true, true]);
        expect(await holders[0]!.count({ prefix: 'locks/' })).toBe(locks.length);
        expect(await holders[0]!.get('leased')).toMatchObject({ lease });
      }
    }
    isWriting = false;
    await ended;
    await check(acknowledged);
  },
);
