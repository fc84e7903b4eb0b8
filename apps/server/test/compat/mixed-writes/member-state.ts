/** Reads what must be equal on all members. It takes most of it from a snapshot, which also has the password hashes. */
import { DatabaseReader } from '@kontiki/bbolt';
import { auth, BinaryReader, lease, rpc } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import { type Client, ok } from '@kontiki-tools/harness';

const ALL_KEYS = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

async function openSnapshot(client: Client): Promise<DatabaseReader> {
  const chunks: Uint8Array[] = [];
  const stream = client.raw.duplex('/etcdserverpb.Maintenance/Snapshot', (message) => {
    chunks.push(rpc.SnapshotResponse.decode(message).blob);
  });
  stream.send(new Uint8Array(0));
  stream.end();
  const { code, details } = await stream.ended;
  if (code !== 0) throw new Error(`no snapshot: ${details}`);
  const file = Buffer.concat(chunks);
  return DatabaseReader.open({ sizeBytes: file.length, read: async (at, length) => file.subarray(at, at + length) });
}

/** The bytes of the name, the hash and the roles, and whether the user has no password. etcd also stores unknown options. */
function userText(value: Uint8Array): string {
  const reader = new BinaryReader(value);
  const parts: string[] = [];
  while (reader.pos < reader.end) {
    const [isOptions, content] = [reader.tag() >> 3 === 4, toLatin1(reader.bytes())];
    parts.push(isOptions ? `no password: ${content.startsWith('\x08\x01')}` : content);
  }
  return parts.join(' ');
}

export async function stateOf(client: Client) {
  // The read is linearizable, so the member has applied all writes.
  const { kvs, header } = await ok(client.kv.range(ALL_KEYS));
  const snapshot = await openSnapshot(client);
  const table = async <T>(name: string, read: (value: Uint8Array) => T): Promise<Record<string, T>> => {
    const rows: Record<string, T> = {};
    for await (const records of snapshot.records(Buffer.from(name))) {
      for (const [key, value] of records) rows[toLatin1(key)] = read(value);
    }
    return rows;
  };
  const { members } = await ok(client.cluster.memberList({}));
  return {
    revision: header!.revision,
    keys: kvs.map((kv) => ({ ...kv, key: toLatin1(kv.key), value: toLatin1(kv.value) })),
    leases: await table('lease', (value) => lease.Lease.decode(value).TTL),
    users: await table('authUsers', userText),
    // etcd may list a permission twice, and sorts those of one key in any order.
    roles: await table('authRoles', (value) => {
      const list = auth.Role.decode(value).keyPermission;
      return new Set(list.map(({ permType, key, rangeEnd }) => `${permType} ${toLatin1(key)} ${toLatin1(rangeEnd)}`));
    }),
    authRevision: (await ok(client.auth.authStatus({}))).authRevision,
    alarms: Object.keys(await table('alarm', () => true)),
    peerUrls: members.map(({ peerURLs }) => peerURLs),
  };
}
