import { createHash } from 'node:crypto';
import type { Client, Reply } from '@kontiki-tools/harness';

/** Everything in a member's storage that clients can read. */
export type Content = Readonly<Record<string, unknown>>;

const ALL = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

/** @param pastRevision a revision that is not compacted, since history is part of the content */
export async function contentOf(client: Client, pastRevision: number): Promise<Content> {
  const { kv, maintenance, lease, auth } = client;
  const now = must(await kv.range(ALL));
  const past = must(await kv.range({ ...ALL, revision: pastRevision }));
  const leases = must(await lease.leaseLeases({})).leases.map(({ ID }) => ID);
  const users = must(await auth.userList({})).users;
  const roles = must(await auth.roleList({})).roles;
  return {
    revision: now.header?.revision,
    hash: must(await maintenance.hashKV({ revision: 0 })).hash,
    keys: now.kvs.map(line),
    past: past.kvs.map(line),
    leases: await Promise.all(
      leases
        .sort((a, b) => (a < b ? -1 : 1))
        .map(async (ID) => {
          const { grantedTTL, keys } = must(await lease.leaseTimeToLive({ ID, keys: true }));
          return `${ID} ${grantedTTL} s: ${keys.map(printable).sort().join(' ')}`;
        }),
    ),
    users: await Promise.all(
      users.map(async (name) => `${name}: ${must(await auth.userGet({ name })).roles.join(' ')}`),
    ),
    roles: await Promise.all(
      roles.map(async (role) => {
        const { perm } = must(await auth.roleGet({ role }));
        const permissions = perm.map((each) => `${each.permType} ${printable(each.key)} ${printable(each.rangeEnd)}`);
        return `${role}: ${permissions.join(', ')}`;
      }),
    ),
  };
}

function line(kv: {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: bigint;
}): string {
  const value = createHash('sha256').update(kv.value).digest('hex').slice(0, 16);
  return `${printable(kv.key)} ${kv.createRevision} ${kv.modRevision} ${kv.version} ${kv.lease} ${value}`;
}

function printable(bytes: Uint8Array): string {
  const text = Buffer.from(bytes).toString('latin1');
  return /^[\x21-\x7e]*$/.test(text) ? text : `0x${Buffer.from(bytes).toString('hex')}`;
}

export function must<T>(reply: Reply<T>): T {
  if (!reply.ok) throw new Error(reply.details);
  return reply.response;
}
