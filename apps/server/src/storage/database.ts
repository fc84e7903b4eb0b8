import { compactedHistory, snapshotRows, snapshotTables } from '@kontiki/datadir';
import type { Backend } from '@kontiki/mvcc';
import { HISTORY_TABLE } from '@kontiki/mvcc/internal';
import { type Clock, crc32c, type Gauge, type Histogram, toLatin1 } from '@kontiki/std';
import { timed } from './timed.js';

/** Size, defragmentation and hash of the database of this member. */
export interface Database {
  sizeBytes(): number;
  sizeInUseBytes(): number;
  /** Frees the disk space of deleted data. See `Backend.defragment`. */
  readonly defragment: Backend['defragment'];
  /** CRC-32C over all tables, without the keys in `LOCAL_KEYS`. */
  hash(): Promise<number>;
}

export interface DatabaseMetrics {
  readonly defragSeconds: Histogram;
  /** 1 while the database is being defragmented. */
  readonly defragInflight: Gauge;
  readonly hashSeconds: Histogram;
}

/** Keys whose values differ between members with equal data, such as the applied index. */
const LOCAL_KEYS: Readonly<Record<string, readonly string[]>> = {
  meta: ['consistent_index', 'term', 'storageVersion'],
};

/** The backend as the maintenance service uses it. */
export function databaseOf(backend: Backend, clock: Clock, metrics: DatabaseMetrics): Database {
  let defragmenting = 0;
  return {
    sizeBytes: () => backend.sizeBytes(),
    // The backend estimates it as an average; the API has an integer.
    sizeInUseBytes: () => Math.round(backend.sizeInUseBytes()),
    async defragment(options) {
      metrics.defragInflight.set(1);
      defragmenting++;
      try {
        await timed(clock, [metrics.defragSeconds], () => backend.defragment(options));
      } finally {
        if (--defragmenting === 0) metrics.defragInflight.set(0);
      }
    },
    hash: () => timed(clock, [metrics.hashSeconds], () => hashTables(backend)),
  };
}

/** CRC-32C over every table in order of its name: the name, then each key and value. */
async function hashTables(backend: Backend): Promise<number> {
  let hash = 0;
  // A member creates a table at its first use, which may never come on another member with the same data.
  for (const table of snapshotTables(backend)) {
    hash = crc32c(new TextEncoder().encode(table), hash);
    if (table === HISTORY_TABLE) {
      for await (const rows of compactedHistory(backend))
        while (rows.next()) hash = crc32c(rows.value, crc32c(rows.key, hash));
      continue;
    }
    const skipped = LOCAL_KEYS[table] ?? [];
    for await (const chunk of snapshotRows(backend, table)) {
      for (const [key, value] of chunk) {
        if (skipped.includes(toLatin1(key))) continue;
        hash = crc32c(value, crc32c(key, hash));
      }
    }
  }
  return hash;
}
