import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { MvccStore, single } from '@kontiki/mvcc';
import type { FileBackend } from '@kontiki/mvcc/files';
import { markScheduled, NaiveStore } from '@kontiki/mvcc/internal';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { streamDatabaseOf } from '../../snapshot/snapshot-file.js';

/** What is done to a store; a compaction may end with the process. */
export type Step =
  | { readonly kind: 'put'; readonly key: string; readonly bytes: number }
  | { readonly kind: 'delete'; readonly key: string }
  | { readonly kind: 'compact'; readonly back: number }
  | { readonly kind: 'interrupted compaction'; readonly back: number };

const key = fc.nat({ max: 12 }).map((n) => `key/${n}`);

/** Histories of few keys, each often changed. */
export const steps: fc.Arbitrary<readonly Step[]> = fc.array(
  fc.oneof(
    { weight: 10, arbitrary: fc.record({ kind: fc.constant('put' as const), key, bytes: fc.nat({ max: 3000 }) }) },
    { weight: 4, arbitrary: fc.record({ kind: fc.constant('delete' as const), key }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('compact' as const), back: fc.nat({ max: 8 }) }) },
    {
      weight: 1,
      arbitrary: fc.record({ kind: fc.constant('interrupted compaction' as const), back: fc.nat({ max: 8 }) }),
    },
  ),
  { minLength: 20, maxLength: 60, size: 'max' },
);

/** The same history in a real backend and in the reference model. */
export interface RandomStore {
  readonly backend: FileBackend;
  readonly model: NaiveStore;
}

export async function makeRandomStore(history: readonly Step[]): Promise<RandomStore> {
  const clock = new ManualClock();
  const backend = await openMemoryBackend({ clock });
  const store = await MvccStore.open({ backend, clock, compactionPauseMs: 0 });
  const model = new NaiveStore();
  let isInterrupted = false;
  for (const step of history) {
    if (step.kind === 'put') {
      const value = new Uint8Array(step.bytes).fill(step.bytes);
      store.put(step.key, value);
      model.txn({ compares: [], success: [{ kind: 'put', key: step.key, value }], failure: [] });
    } else if (step.kind === 'delete') {
      store.deleteRange(single(step.key));
      model.txn({ compares: [], success: [{ kind: 'delete', range: single(step.key) }], failure: [] });
    } else {
      const revision = store.revision - step.back;
      // After one that was interrupted the process has ended: there is no other before it starts again.
      if (isInterrupted || revision <= Math.max(1, model.compactedRevision)) continue;
      model.compact(revision);
      if (step.kind === 'compact') await store.compact(revision).done;
      else {
        markScheduled(backend, revision);
        isInterrupted = true;
      }
    }
  }
  await store.close();
  return { backend, model };
}

/** Writes the file that `Maintenance.Snapshot` gives to clients. */
export async function writeSnapshot(path: string, backend: FileBackend): Promise<void> {
  const { pieces } = await streamDatabaseOf(backend);
  const parts: Uint8Array[] = [];
  for await (const piece of pieces) parts.push(piece.slice());
  const database = Buffer.concat(parts);
  writeFileSync(path, Buffer.concat([database, createHash('sha256').update(database).digest()]));
}
