/**
 * A snapshot of either server, restored with either tool, starts a cluster of either server. Every member has the data of the snapshot, and
 * old watches end as in a real etcd.
 *
 * `KONTIKI_THOROUGH=1` tries every combination, which takes some minutes.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { toLatin1 } from '@kontiki/std';
import { Client, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { missingUtl, runEtcdctl, runEtcdutl, runKontikictl, warnIfMissing } from './etcdctl.js';
import { ok, readData, writeHistory } from './stored-data.js';
import { TestCluster } from './test-cluster.js';

const KINDS = ['etcd', 'kontiki'] as const;
const TOOLS = { etcdutl: runEtcdutl, kontikictl: runKontikictl } as const;
type Tool = keyof typeof TOOLS;
/** The value of `--bump-revision`, with `--mark-compacted` unless it is 0. */
const BUMPS = [0, 1_000_000] as const;
type Bump = (typeof BUMPS)[number];
const KEEP_REVISIONS = '--force-new-cluster-bump-amount=0';

/** The server of the snapshot, the tool, the server that starts from it, the number of members, the bump. */
type Restore = readonly [from: ServerKind, tool: Tool, into: ServerKind, size: number, bump: Bump];

const SAMPLE: readonly Restore[] = [
  ['etcd', 'kontikictl', 'kontiki', 3, 1_000_000],
  ['kontiki', 'etcdutl', 'kontiki', 1, 0],
  ['kontiki', 'kontikictl', 'etcd', 5, 0],
];
const ALL: readonly Restore[] = KINDS.flatMap((from) =>
  (['etcdutl', 'kontikictl'] as const).flatMap((tool) =>
    KINDS.flatMap((into) => [1, 3, 5].flatMap((size) => BUMPS.map((bump): Restore => [from, tool, into, size, bump]))),
  ),
);
const restores = process.env['KONTIKI_THOROUGH'] === '1' ? ALL : SAMPLE;

/** A client saw the first revision before the snapshot was taken, and the second after it. */
const SEEN = { before: 70, after: 130 } as const;

warnIfMissing(missingUtl);

describe.skipIf(missingUtl)('a cluster restored from a snapshot', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-restored-'));
  const snapshotOf = (kind: ServerKind): string => join(folder, `${kind}.db`);
  /** What clients get from a real etcd that etcdutl restored. */
  const expected = new Map<Bump, unknown>();

  beforeAll(async () => {
    await Promise.all(KINDS.map(saveSnapshot));
    for (const bump of BUMPS) {
      const cluster = await restore(['etcd', 'etcdutl', 'etcd', 1, bump]);
      expected.set(bump, await withClient(cluster.server('m1').endpoint, (client) => observe(client, bump)));
      await cluster.dispose();
    }
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  async function saveSnapshot(kind: ServerKind): Promise<void> {
    const server = await ServerProcess.start({ kind });
    await withClient(server.endpoint, writeHistory);
    expect(await runEtcdctl(server.endpoint, ['snapshot', 'save', snapshotOf(kind)])).toMatchObject({ code: 0 });
    await server.dispose();
  }

  function restore([from, tool, into, size, bump]: Restore): Promise<TestCluster> {
    return TestCluster.found({
      kinds: Array.from({ length: size }, () => into),
      // etcdutl does not record that its 0 was meant, so a single member would raise the revision itself.
      flags: (kind) => (kind === 'kontiki' && tool === 'etcdutl' && bump === 0 ? [KEEP_REVISIONS] : []),
      prepare: async ({ dataDirectory, peerUrl }, name, initialCluster) => {
        const printed = await TOOLS[tool]([
          ...['snapshot', 'restore', snapshotOf(from), `--data-dir=${dataDirectory}`, `--name=${name}`],
          ...[`--initial-cluster=${initialCluster}`, `--initial-advertise-peer-urls=${peerUrl}`],
          ...[`--bump-revision=${bump}`, `--mark-compacted=${bump > 0}`],
        ]);
        expect(printed).toMatchObject({ code: 0 });
      },
    });
  }

  it('ends old watches if its revision was bumped', () => {
    const canceled = { canceled: true, compactRevision: 1_000_125, events: [] };
    expect(expected.get(1_000_000)).toMatchObject({ watches: [canceled, canceled] });
    expect(expected.get(0)).toMatchObject({ watches: [{ canceled: false }] });
  });

  it.each(restores)('from %s, by %s, into %s, %i members, bumped by %i', async (...how) => {
    const [, , , , bump] = how;
    const cluster = await restore(how);
    try {
      for (const { server } of cluster.members.values()) {
        expect(await withClient(server.endpoint, (client) => observe(client, bump))).toEqual(expected.get(bump));
      }
      await withClient(cluster.server('m1').endpoint, checkPassword);
    } finally {
      await cluster.dispose();
    }
  });
});

async function withClient<T>(endpoint: string, use: (client: Client) => Promise<T>): Promise<T> {
  const client = new Client(endpoint);
  try {
    return await use(client);
  } finally {
    client.close();
  }
}

/** The data, and the responses to watches that continue from revisions of the old cluster. */
async function observe(client: Client, bump: Bump): Promise<unknown> {
  const data = await readData(client);
  // Without a bump, the second would wait for a revision that means something else.
  const seen = bump === 0 ? [SEEN.before] : [SEEN.before, SEEN.after];
  return { data, watches: await Promise.all(seen.map((revision) => continueWatch(client, revision))) };
}

/** Watches all keys from a revision, until the watch is canceled or has every event. */
async function continueWatch(client: Client, startRevision: number): Promise<unknown> {
  const latest = ok(await client.kv.range({ key: Uint8Array.of(0) })).header?.revision;
  const events: unknown[] = [];
  return new Promise((resolve) => {
    const stream = client.watch((response) => {
      const { canceled, cancelReason, compactRevision } = response;
      for (const { type, kv } of response.events) events.push([type, kv && toLatin1(kv.key), kv?.modRevision]);
      if (!canceled && response.events.at(-1)?.kv?.modRevision !== latest) return;
      stream.cancel();
      resolve({ canceled, cancelReason, compactRevision, events });
    });
    const value = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), startRevision };
    stream.send({ requestUnion: { $case: 'createRequest', value } });
  });
}

/** The restored user can log in. */
async function checkPassword({ auth }: Client): Promise<void> {
  ok(await auth.userAdd({ name: 'root', password: 'root' }));
  ok(await auth.userGrantRole({ user: 'root', role: 'root' }));
  ok(await auth.authEnable({}));
  expect(await auth.authenticate({ name: 'ann', password: 'wrong' })).toMatchObject({ ok: false });
  ok(await auth.authenticate({ name: 'ann', password: 'secret' }));
}
