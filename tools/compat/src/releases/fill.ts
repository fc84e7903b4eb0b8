import { setTimeout as pause } from 'node:timers/promises';
import type { Client } from '@kontiki-tools/harness';
import { must } from './content.js';

/** The compacted revision after {@link fill}. */
const OLDEST_REVISION = 150;
/** A revision between that and the current one. */
export const PAST_REVISION = 180;

const utf8 = new TextEncoder();

/** Stores some of everything that a member can store. */
export async function fill(client: Client): Promise<void> {
  const { kv, lease, auth } = client;
  const put = async (key: string | Uint8Array, value: string, leaseId = 0n): Promise<void> => {
    const bytes = typeof key === 'string' ? utf8.encode(key) : key;
    must(await kv.put({ key: bytes, value: utf8.encode(value), lease: leaseId }));
  };
  for (let i = 0; i < 120; i++) await put(`app/${i % 40}`, `value ${i}`);
  must(await kv.deleteRange({ key: utf8.encode('app/1'), rangeEnd: utf8.encode('app/2') }));
  for (const [id, ttl] of [
    [11n, 3_600],
    [12n, 7_200],
  ] as const) {
    must(await lease.leaseGrant({ ID: id, TTL: ttl }));
    for (let i = 0; i < 5; i++) await put(`leased/${id}/${i}`, 'held', id);
  }
  await put(Uint8Array.of(0, 255, 1), 'bytes that are no text');
  await put('large', 'x'.repeat(200_000));
  await put('empty', '');
  must(
    await kv.txn({
      success: [1, 2, 3].map((i) => ({
        request: { $case: 'requestPut', value: { key: utf8.encode(`together/${i}`), value: utf8.encode('1') } },
      })),
    }),
  );
  for (let i = 0; i < 60; i++) await put(`app/${i % 7}`, `later ${i}`);
  must(await kv.compact({ revision: OLDEST_REVISION, physical: true }));
  must(await auth.roleAdd({ name: 'reader' }));
  must(
    await auth.roleGrantPermission({
      name: 'reader',
      perm: { permType: 0, key: utf8.encode('app/'), rangeEnd: utf8.encode('app0') },
    }),
  );
  must(await auth.userAdd({ name: 'ann', password: 'secret' }));
  must(await auth.userGrantRole({ user: 'ann', role: 'reader' }));
  // The database is written shortly after the log: a killed member must have both.
  await pause(500);
}
