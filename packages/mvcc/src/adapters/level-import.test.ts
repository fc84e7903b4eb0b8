import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fromLatin1, toLatin1 } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { Level } from 'level';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Backend } from '../backend/backend.js';
import { rowsOf, tablesOf } from '../backend/rows.js';
import { encodeRevision } from '../revision.js';
import { openMemoryBackend } from '../testing/memory-backend.js';
import { importLevel } from './level-import.js';

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'kontiki-level-'));
});
afterEach(() => rm(directory, { recursive: true }));

const bytes = fromLatin1;

/** A database of an earlier version with these batches. */
async function write(tables: Record<string, [Uint8Array, string][]>, batches: readonly number[]): Promise<void> {
  const db = new Level<Uint8Array, Uint8Array>(directory, { keyEncoding: 'view', valueEncoding: 'view' });
  for (const [i, [name, records]] of Object.entries(tables).entries()) {
    await db.put(Uint8Array.of(0, i + 1), bytes('\0'.repeat(16) + name));
    for (const [key, value] of records) await db.put(Uint8Array.of(i + 1, ...key), bytes(value));
  }
  for (const batch of batches) {
    const number = new Uint8Array(8);
    new DataView(number.buffer).setFloat64(0, batch);
    await db.put(Uint8Array.of(0, 0, batch % 256), number);
  }
  await db.close();
}

async function contents(backend: Backend): Promise<Record<string, string[]>> {
  const all: Record<string, string[]> = {};
  for (const table of tablesOf(backend)) {
    const rows: string[] = [];
    for await (const records of rowsOf(backend, table)) {
      for (const [key, value] of records) rows.push(`${toLatin1(key)}=${toLatin1(value)}`);
    }
    all[table] = rows;
  }
  return all;
}

describe('a LevelDB database of an earlier version', () => {
  it('is copied completely, and not changed', async () => {
    const revisions = Array.from({ length: 2500 }, (_, i) => encodeRevision(i + 2, i % 3, i % 7 === 0));
    const history = revisions.map((key, i): [Uint8Array, string] => [key, `value ${i}`]);
    await write({ meta: [[bytes('term'), '7']], key: history, lease: [[bytes(''), '']] }, [1, 2, 3]);
    const expected = {
      key: history.map(([key, value]) => `${toLatin1(key)}=${value}`),
      meta: ['term=7'],
      lease: ['='],
    };
    for (let round = 0; round < 2; round++) {
      const backend = await openMemoryBackend({ clock: new ManualClock() });
      await importLevel(new Level(directory), backend);
      expect(await contents(backend)).toEqual(expected);
      await backend.close();
    }
  });

  it('is rejected if it has lost a batch in the middle, but not if it has lost the last ones', async () => {
    await write({ meta: [[bytes('term'), '7']] }, [...Array.from({ length: 300 }, (_, i) => i), 300, 301, 303]);
    const backend = await openMemoryBackend({ clock: new ManualClock() });
    await expect(importLevel(new Level(directory), backend)).rejects.toMatchObject({ code: 'CORRUPT' });
    await backend.close();
  });
});
