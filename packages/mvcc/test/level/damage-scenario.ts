import assert from 'node:assert/strict';
import { fromLatin1, type SeededRandom, toLatin1 } from '@kontiki/std';
import { portableClock as clock, type LevelStorage, openLevelBackend } from '../../src/adapters/level.js';
import { all, single } from '../../src/range.js';
import { MvccStore } from '../../src/store.js';
import type { RangeResult } from '../../src/types.js';

export async function write(db: LevelStorage, random: SeededRandom, count: number): Promise<void> {
  await using backend = await openLevelBackend({ db, commitIntervalMs: 1e9 });
  await using store = await MvccStore.open({ backend, clock, compactionPauseMs: 0 });
  for (let i = 0; i < count; i++) {
    const key = `k${random.int(count / 2)}`;
    if (i % 5 === 4) store.deleteRange(single(key));
    else store.put(key, fromLatin1(`${random.bits64()}`));
  }
  backend.put('table', fromLatin1('row'), fromLatin1(`${store.revision}`));
  await store.compact(store.revision - count / 2).done;
}

function corrupt(error: { code?: string }): 'CORRUPT' {
  if (error.code === 'CORRUPT') return error.code;
  throw error;
}

/** @returns the result of each way to read, or `CORRUPT` */
export async function read(db: LevelStorage, afterOpen?: () => unknown): Promise<string[]> {
  await using backend = await openLevelBackend({ db, cacheBytes: 0 });
  await using store = await MvccStore.open({ backend, clock });
  await afterOpen?.();
  const textOf = ({ kvs }: RangeResult): string =>
    kvs.map(({ key, value, modRevision }) => `${toLatin1(key)}@${modRevision}=${toLatin1(value)}`).join();
  const scan = async (keysOnly: boolean): Promise<string> => {
    let text = '';
    for await (const at of backend.history.scan({ fromMain: store.compactedRevision, keysOnly }))
      while (at.next()) text += `${at.main}:${keysOnly ? '' : toLatin1(at.bytes)},`;
    return text;
  };
  const reads = [
    async () => `${store.revision} ${store.size} ${backend.get('table', fromLatin1('row'))?.join()}`,
    async () => textOf(store.range(all())),
    async () => textOf(await store.rangeInSlices(all(), { revision: store.compactedRevision })),
    async () => `${(await store.hash()).hash}`,
    () => scan(false),
    () => scan(true),
  ];
  return await Promise.all(reads.map((each) => each().catch(corrupt)));
}

/** @returns whether damage was reported */
export async function check(reading: Promise<string[]>, expected: readonly string[]): Promise<boolean> {
  const results = await reading.catch((error) => [corrupt(error)]);
  for (const [i, result] of results.entries()) if (result !== 'CORRUPT') assert.equal(result, expected[i]);
  return results.includes('CORRUPT');
}
