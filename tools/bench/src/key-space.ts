import { setTimeout as sleep } from 'node:timers/promises';
import type { Client, Reply } from '@kontiki-tools/harness';

/** The number of keys. A power of ten, so that any digits in a key's place are a valid key. */
export const KEY_SPACE = 10_000;
export const VALUE_BYTES = 256;

const FILL_BATCH = 100;
const SETTLE_MS = 100;

/** The n-th key: a prefix and eight digits. */
export function keyOf(n: number): Uint8Array {
  return Buffer.from(`bench/${String(n).padStart(8, '0')}`, 'latin1');
}

/** Random bytes, which cannot be compressed. */
export function randomValue(bytes: number = VALUE_BYTES): Uint8Array {
  const value = new Uint8Array(bytes);
  for (let at = 0; at < bytes; at += QUOTA_BYTES) crypto.getRandomValues(value.subarray(at, at + QUOTA_BYTES));
  return value;
}

/** The maximum that getRandomValues returns at once. */
const QUOTA_BYTES = 65_536;

export function randomKey(): number {
  return Math.floor(Math.random() * KEY_SPACE);
}

/** Puts every key, in few large transactions, so that every key's revision has the same encoded length. */
export async function fillKeySpace({ client }: { readonly client: Client }, valueBytes = VALUE_BYTES): Promise<void> {
  for (let first = 0; first < KEY_SPACE; first += FILL_BATCH) {
    const puts = Array.from({ length: FILL_BATCH }, (_, i) => ({
      key: keyOf(first + i),
      value: randomValue(valueBytes),
    }));
    const success = puts.map((value) => ({ request: { $case: 'requestPut' as const, value } }));
    answered(await client.kv.txn({ success }));
  }
  const { count } = answered(await client.kv.range({ key: keyOf(0), rangeEnd: keyOf(KEY_SPACE), countOnly: true }));
  if (count !== KEY_SPACE) throw new Error(`${KEY_SPACE} keys were put and ${count} are there`);
}

export async function revisionOf(client: Client): Promise<number> {
  return answered(await client.kv.range({ key: keyOf(0), countOnly: true })).header!.revision;
}

/** The revision once it no longer changes: cancelled calls may still be in progress. */
export async function settledRevisionOf(client: Client): Promise<number> {
  let seen = await revisionOf(client);
  for (let still = 0; still < 3;) {
    await sleep(SETTLE_MS);
    const now = await revisionOf(client);
    still = now === seen ? still + 1 : 0;
    seen = now;
  }
  return seen;
}

/** The number of keys that have been written since. */
export async function keysWrittenAfter(client: Client, revision: number): Promise<number> {
  const { kvs } = answered(await client.kv.range({ key: keyOf(0), rangeEnd: keyOf(KEY_SPACE), keysOnly: true }));
  return kvs.filter(({ modRevision }) => modRevision > revision).length;
}

/** @throws Error if the call failed */
export function answered<T>(reply: Reply<T>): T {
  if (!reply.ok) throw new Error(`status ${reply.code}: ${reply.details}`);
  return reply.response;
}
