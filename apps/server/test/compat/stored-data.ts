import { toLatin1 } from '@kontiki/std';
import type { Client, Reply } from '@kontiki-tools/harness';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const ALL_KEYS = { key: bytes('\0'), rangeEnd: bytes('\0') };
const LEASE = 0x7001n;

/** The revision up to which {@link writeHistory} compacts. */
const COMPACTED = 60;

/** Writes overwritten and deleted keys, a large value, leases, a user with a role, and compacts. Each server has the same data afterwards. */
export async function writeHistory({ kv, lease, auth }: Client): Promise<void> {
  await lease.leaseGrant({ TTL: 3000, ID: LEASE });
  await lease.leaseGrant({ TTL: 4000, ID: 0x7002n });
  for (let i = 0; i < 120; i++) await kv.put({ key: bytes(`key/${i % 30}`), value: bytes(`value ${i}`) });
  await kv.put({ key: bytes('big'), value: new Uint8Array(200_000).fill(7) });
  await kv.put({ key: bytes('leased'), value: bytes('a'), lease: LEASE });
  await kv.deleteRange({ key: bytes('key/1'), rangeEnd: bytes('key/2') });
  await kv.compact({ revision: COMPACTED, physical: true });
  await kv.put({ key: bytes('key/1'), value: bytes('came back') });
  await auth.roleAdd({ name: 'reader' });
  await auth.roleGrantPermission({ name: 'reader', perm: { permType: 0, key: bytes('a'), rangeEnd: bytes('b') } });
  await auth.userAdd({ name: 'ann', password: 'secret' });
  await auth.userGrantRole({ user: 'ann', role: 'reader' });
  await lease.leaseRevoke({ ID: 0x7002n });
}

/** The response. @throws Error if the call failed */
export function ok<T>(reply: Reply<T>): T {
  if (!reply.ok) throw new Error(`${reply.code}: ${reply.details}`);
  return reply.response;
}

/** Keys with their revisions, hashes, leases, users and roles, as a client sees them. */
export async function readData({ kv, lease, auth, maintenance }: Client): Promise<unknown> {
  // Linearizable: the member has applied everything when it responds.
  const { kvs, header } = ok(await kv.range(ALL_KEYS));
  const hashes: unknown[] = [];
  for (const revision of [COMPACTED + 1, 90, 0]) {
    const reply = await maintenance.hashKV({ revision });
    if (!reply.ok) hashes.push(reply);
    else {
      const { hash, compactRevision, hashRevision } = reply.response;
      hashes.push({ hash, compactRevision, hashRevision });
    }
  }
  const { grantedTTL, keys } = ok(await lease.leaseTimeToLive({ ID: LEASE, keys: true }));
  return {
    revision: header?.revision,
    hashes,
    // Strings compare quickly.
    kvs: kvs.map((kv) => ({ ...kv, key: toLatin1(kv.key), value: toLatin1(kv.value) })),
    leases: ok(await lease.leaseLeases({})).leases,
    lease: { grantedTTL, keys: keys.map((key) => toLatin1(key)) },
    users: ok(await auth.userList({})).users,
    roles: ok(await auth.userGet({ name: 'ann' })).roles,
    permissions: ok(await auth.roleGet({ role: 'reader' })).perm,
  };
}
