/**
 * Kontiki on the data directory of a stopped etcd: the same member with the same history; and etcd again on its own files, with the commands that
 * the log names.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  Client,
  Container,
  findEtcd,
  findEtcdOf,
  freePorts,
  type MemberOptions,
  ServerProcess,
} from '@kontiki-tools/harness';
import { afterAll, describe, expect, it } from 'vitest';
import { missingUtl, runEtcdutl, warnIfMissing } from './etcdctl.js';
import { ok, readData, writeHistory } from './stored-data.js';

const etcd = findEtcd();
const etcd36 = findEtcdOf('3.6');
const folder = mkdtempSync(join(tmpdir(), 'kontiki-etcd-directory-'));
const servers: ServerProcess[] = [];
warnIfMissing(etcd === undefined);

afterAll(async () => {
  await Promise.all(servers.map((server) => server.dispose()));
  rmSync(folder, { recursive: true, force: true });
});

const text = (value: string): Uint8Array => new TextEncoder().encode(value);

async function withClient<T>(server: ServerProcess, use: (client: Client) => Promise<T>): Promise<T> {
  const client = new Client(server.endpoint);
  try {
    return await use(client);
  } finally {
    client.close();
  }
}

/** What clients see, without the times and terms of this process. */
async function contents(client: Client): Promise<unknown> {
  const { header, members } = ok(await client.cluster.memberList({}));
  return { data: await readData(client), members, ids: [header?.clusterId, header?.memberId] };
}

/** A member without others, in a directory of its own. */
async function newMember(): Promise<MemberOptions> {
  const directory = mkdtempSync(join(folder, 'member-'));
  const [clientPort, peerPort] = (await freePorts(2)) as [number, number];
  const advertisedPeerUrl = `http://127.0.0.1:${peerPort}`;
  return {
    name: 'm1',
    clientPort,
    peerPort,
    advertisedPeerUrl,
    initialCluster: () => `m1=${advertisedPeerUrl}`,
    initialClusterState: () => 'new',
    directory,
  };
}

interface Scenario {
  readonly binary: string | undefined;
  readonly stop: 'stop' | 'kill';
  readonly flags?: readonly string[];
  readonly isWalSeparate?: true;
}

const SCENARIOS: Readonly<Record<string, Scenario>> = {
  'after a clean stop, with a log of its own': { binary: etcd, stop: 'stop', isWalSeparate: true },
  'killed before its database had anything': {
    binary: etcd,
    stop: 'kill',
    flags: ['--backend-batch-interval=10m', '--backend-batch-limit=1000000'],
  },
  'of release 3.6, killed, with snapshots': { binary: etcd36, stop: 'kill', flags: ['--snapshot-count=20'] },
};

describe('the directory of an etcd', () => {
  for (const [name, { binary, stop, flags = [], isWalSeparate }] of Object.entries(SCENARIOS)) {
    it.skipIf(binary === undefined)(`${name} is opened, and etcd can go back to it`, async () => {
      const member = await newMember();
      const { directory } = member;
      const wal = isWalSeparate ? [`--wal-dir=${join(directory, 'log')}`] : [];
      const original = ServerProcess.ofMember({ kind: 'etcd', etcd: binary!, member, flags: [...flags, ...wal] });
      const kontiki = ServerProcess.ofMember({ kind: 'kontiki', member, flags: wal });
      servers.push(original, kontiki);
      await original.startAgain();
      const before = await withClient(original, async (client) => {
        await writeHistory(client);
        return contents(client);
      });
      await original[stop]();

      await kontiki.startAgain();
      expect(await withClient(kontiki, contents)).toEqual(before);
      await withClient(kontiki, ({ kv }) => kv.put({ key: text('only'), value: text('in Kontiki') }));
      await kontiki.stop();

      const [, commands] = /"to-go-back":"stop this server, then: ([^"]+)"/.exec(kontiki.log(100_000))!;
      execFileSync('/bin/sh', ['-c', commands!]);
      expect(existsSync(join(directory, 'data/member/snap/etcd'))).toBe(false);
      await original.startAgain();
      expect(await withClient(original, contents)).toEqual(before);
      await original.stop();
    });
  }

  it.skipIf(etcd === undefined || !Container.isPossible())(
    'whose log exceeds the memory is opened, twice',
    async () => {
      const member = await newMember();
      const original = ServerProcess.ofMember({ kind: 'etcd', member });
      const kontiki = ServerProcess.ofMember({ kind: 'kontiki', member, container: new Container(128) });
      servers.push(original, kontiki);
      await original.startAgain();
      const before = await withClient(original, async (client) => {
        // These entries store nothing.
        const compare = [{ key: new Uint8Array(1_000_000).fill(1) }];
        const failure = [{ request: { $case: 'requestDeleteRange', value: { key: text('none') } } } as const];
        for (let i = 0; i < 120; i++) ok(await client.kv.txn({ compare, failure }));
        await writeHistory(client);
        return contents(client);
      });
      await original.kill();
      for (let start = 0; start < 2; start++) {
        await kontiki.startAgain();
        expect(await withClient(kontiki, contents)).toEqual(before);
        await kontiki.kill();
      }
    },
  );

  it.skipIf(missingUtl)('that was restored with a higher revision ends the watches from before', async () => {
    const member = await newMember();
    const original = ServerProcess.ofMember({ kind: 'etcd', member });
    servers.push(original);
    await original.startAgain();
    await withClient(original, writeHistory);
    await original.stop();
    const restored = join(member.directory, 'restored');
    const database = join(original.dataDirectory, 'member', 'snap', 'db');
    const flags = ['--skip-hash-check', '--bump-revision=1000000', '--mark-compacted', '--name=m1'];
    const peers = [
      `--initial-cluster=${member.initialCluster()}`,
      `--initial-advertise-peer-urls=${member.advertisedPeerUrl}`,
    ];
    const printed = await runEtcdutl(['snapshot', 'restore', database, `--data-dir=${restored}`, ...flags, ...peers]);
    expect(printed).toMatchObject({ code: 0 });

    const kontiki = ServerProcess.ofMember({ kind: 'kontiki', member, flags: [`--data-dir=${restored}`] });
    servers.push(kontiki);
    await kontiki.startAgain();
    await withClient(kontiki, async (client) => {
      const canceled = new Promise<number>((resolve) => {
        const stream = client.watch(({ canceled: isCanceled, compactRevision }) => {
          if (isCanceled) resolve(compactRevision);
        });
        const value = { key: text('key/1'), startRevision: 100 };
        stream.send({ requestUnion: { $case: 'createRequest', value } });
      });
      expect(await canceled).toBeGreaterThan(1_000_000);
      const { header } = ok(await client.kv.put({ key: text('key/1'), value: text('later') }));
      expect(header?.revision).toBeGreaterThan(1_000_000);
    });
    await kontiki.stop();
  });
});
