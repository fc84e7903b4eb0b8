/**
 * Tests with etcd, if it is installed: we can read its log after SIGKILL during writes, and it starts from a log that
 * we wrote, with sync markers and several segments.
 */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { SeededRandom } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import { findEtcd, ServerProcess } from '@kontiki-tools/harness';
import { afterEach, describe, expect, it } from 'vitest';
import { Wal, type WalRecord } from '../src/index.js';
import { collect, options } from './support.js';

const METADATA = 1;
const ENTRY = 2;
const STATE = 3;

let etcd: ServerProcess;
afterEach(() => etcd?.dispose());

async function call(path: string, body: Record<string, string>): Promise<{ count?: string }> {
  const encoded = Object.fromEntries(
    Object.entries(body).map(([key, text]) => [key, Buffer.from(text).toString('base64')]),
  );
  const answer = await fetch(`${etcd.clientUrl}/v3/kv/${path}`, { method: 'POST', body: JSON.stringify(encoded) });
  if (!answer.ok) throw new Error(await answer.text());
  return (await answer.json()) as { count?: string };
}

/** Makes concurrent puts and kills etcd meanwhile; returns at least `count` acknowledged keys. */
async function putAndKill(count: number, name: string): Promise<string[]> {
  const acknowledged: string[] = [];
  let killed: Promise<unknown> | undefined;
  const callers = Array.from({ length: 24 }, async (_, caller) => {
    for (let i = 0; ; i++) {
      const key = `${name}-${caller}-${i}`;
      try {
        await call('put', { key, value: `${key} `.repeat(1 + (i % 200)) });
      } catch (error) {
        if (killed === undefined) throw error;
        return;
      }
      acknowledged.push(key);
      if (acknowledged.length >= count) killed ??= etcd.kill();
    }
  });
  await Promise.all(callers);
  await killed;
  return acknowledged;
}

function keysIn(records: readonly WalRecord[]): string {
  return records
    .filter(({ type }) => type === ENTRY)
    .map(({ data }) => Buffer.from(data).toString('latin1'))
    .join('\n');
}

describe.skipIf(findEtcd() === undefined)('a real etcd', () => {
  it('killed under load, leaves a log that is read up to the last acknowledged write; it starts from ours', async () => {
    etcd = await ServerProcess.start({ kind: 'etcd' });
    const acknowledged = await putAndKill(300, 'first');

    const place = { directory: join(etcd.dataDirectory, 'member/wal') };
    const { wal, records } = await Wal.open(options(nodeFileSystem, place));
    const all = await collect(records);
    await wal.verify();
    await wal.close();
    const found = keysIn(all);
    for (const key of acknowledged) expect(found).toContain(`${key} `);

    // The same records in our own segments, with random batches.
    rmSync(place.directory, { recursive: true });
    const head = (written: readonly WalRecord[]): WalRecord[] =>
      [written.find(({ type }) => type === METADATA), written.findLast(({ type }) => type === STATE)].filter(
        (one) => one !== undefined,
      );
    const written = all.slice(0, 2);
    const copy = await Wal.create({
      ...options(nodeFileSystem, { ...place, segmentBytes: 8_000, head: () => head(written) }),
      initial: all.slice(1, 2),
    });
    const random = new SeededRandom(11);
    for (let at = 2; at < all.length;) {
      const batch = all.slice(at, at + 1 + random.int(8));
      at += batch.length;
      written.push(...batch);
      const entries = written.filter(({ type }) => type === ENTRY).length;
      await copy.append(batch, { sync: random.int(3) > 0, nextPosition: entries + 1 });
    }
    expect(copy.segments.length).toBeGreaterThan(2);
    await copy.close();

    // Without its database, etcd can only restore the keys from the log.
    rmSync(join(etcd.dataDirectory, 'member/snap/db'));
    await etcd.startAgain();
    for (const key of acknowledged) expect(await call('range', { key }), key).toMatchObject({ count: '1' });
    // It continues the log; after another kill we can read it again.
    const more = await putAndKill(100, 'second');
    const again = await Wal.open(options(nodeFileSystem, place));
    const foundAgain = keysIn(await collect(again.records));
    await again.wal.close();
    for (const key of more) expect(foundAgain).toContain(`${key} `);
  });
});
