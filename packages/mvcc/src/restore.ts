import { LargeMap, toLatin1 } from '@kontiki/std';
import type { Backend } from './backend/backend.js';
import { readMarks } from './backend/layout.js';
import { loadCachedIndex } from './cached-index.js';
import { readFields } from './codec.js';
import { MvccError } from './errors.js';
import { KeyIndex } from './index/key-index.js';
import { keyOrder } from './index/key-order.js';
import type { Key } from './types.js';

/** The state of a store, read from its backend. */
export interface Restored {
  readonly index: KeyIndex;
  readonly revision: number;
  readonly compactedRevision: number;
  /** Revision of a compaction that was requested but has not finished. */
  readonly interrupted: number | undefined;
  /** Leases of the existing keys that have one. */
  readonly leases: LargeMap<Key, bigint>;
  /** The cached index has all versions below this ordinal; undefined if there is none. */
  readonly savedFrom: number | undefined;
  /** Compacted tombstones that the cached index needs. */
  readonly retained: readonly number[];
}

export interface RestoreOptions {
  /** Only for callers that save it again, because it must be maintained until then. Decoding it blocks the event loop. Default false. */
  readonly useCachedIndex?: boolean;
  /** Called every few milliseconds; may throw to abort. Absent: the restore may block the event loop. */
  readonly yieldIfDue?: () => Promise<void>;
  /** Nothing is served meanwhile, so the steps between two calls of `yieldIfDue` may be ten times as long. */
  readonly isUrgent?: boolean;
  /** See `MvccOptions`. */
  readonly keyHeapBytes?: number | undefined;
}

/**
 * How much is read from the backend at a time, and how many versions are sorted by key before they are added to the index, so that
 * consecutive ones are in the same node. Fewer if their keys are long: a key is a string for each of its versions in the batch.
 */
const STEPS = {
  rebuild: { chunkBytes: 4 << 20, batchSize: 200_000, batchKeyBytes: 4 << 20 },
  /** After a cached index, which may fill the memory. The keys of a larger batch would outlive a garbage collection. */
  replay: { chunkBytes: 512 << 10, batchSize: 20_000, batchKeyBytes: 256 << 10 },
  /** Each takes only a few milliseconds. */
  yielding: { chunkBytes: 128 << 10, batchSize: 500, batchKeyBytes: 4 << 20 },
} as const;

/** Columns of a version: main revision, ordinal, 1 for a tombstone, createRevision, version. */
const COLUMNS = 5;

/**
 * Rebuilds the in-memory state of a store from its cached index, if there is one, and all later versions. Throws `CORRUPT`.
 *
 * An interrupted compaction may have removed any of the versions below its revision, even the newest of all. So the restored revision is
 * never below that of the compaction.
 */
export async function restore(
  backend: Backend,
  {
    useCachedIndex = false,
    yieldIfDue,
    isUrgent = false,
    keyHeapBytes = Number.POSITIVE_INFINITY,
  }: RestoreOptions = {},
): Promise<Restored> {
  const { scheduled, finished } = readMarks(backend);
  const compactedRevision = Math.max(scheduled ?? -1, finished ?? -1);
  const cached = useCachedIndex ? await loadCachedIndex(backend) : undefined;
  const { index, leases, revision } = cached ?? {
    index: new KeyIndex(),
    leases: new LargeMap<Key, bigint>(),
    revision: 0,
  };
  index.limitHeap(keyHeapBytes);
  const { chunkBytes, batchSize, batchKeyBytes } =
    STEPS[isUrgent || cached !== undefined ? 'replay' : yieldIfDue === undefined ? 'rebuild' : 'yielding'];
  let batch = new Batch();
  let lease = 0n;
  let newest = Math.max(1, revision);
  const scan = backend.history.scan({ fromMain: revision + 1, chunkBytes, passing: true, keysOnly: true });
  for await (const versions of scan) {
    while (versions.next()) {
      const { main, bytes } = versions;
      if (main < newest) throw new MvccError('CORRUPT', `revision ${main} is stored out of order`);
      newest = main;
      const fields = readFields(bytes, versions.start, versions.end);
      const key = toLatin1(bytes, fields.keyStart, fields.keyEnd);
      batch.add(key, main, versions.ordinal, versions.tombstone, fields.createRevision, fields.version);
      if (fields.hasLease) {
        // Consecutive keys often have the same lease, and then share one bigint.
        const stored = fields.lease();
        if (stored !== lease) lease = stored;
        leases.set(key, lease);
      } else if (leases.size > 0) leases.delete(key);
      if (batch.size < batchSize && batch.keyBytes < batchKeyBytes) continue;
      batch.addTo(index);
      batch = new Batch();
      await yieldIfDue?.();
    }
    await yieldIfDue?.();
  }
  batch.addTo(index);
  const retained: number[] = [];
  if (cached !== undefined && finished !== undefined) {
    // The cached index may have versions that were compacted after they were saved.
    index.compactStep('', finished, Number.POSITIVE_INFINITY, (ordinal, tombstone) => {
      if (tombstone && ordinal >= cached.from) retained.push(ordinal);
    });
  }
  return {
    index,
    revision: Math.max(newest, compactedRevision),
    compactedRevision,
    interrupted: scheduled !== undefined && scheduled > (finished ?? -1) ? scheduled : undefined,
    leases,
    savedFrom: cached?.from,
    retained,
  };
}

/** Collects versions in order of revision, and adds them to the index in order of their keys. */
class Batch {
  keyBytes = 0;
  readonly #keys: Key[] = [];
  #numbers = new Float64Array(1000 * COLUMNS);

  get size(): number {
    return this.#keys.length;
  }

  add(key: Key, main: number, ordinal: number, tombstone: boolean, createRevision: number, version: number): void {
    const at = this.#keys.length * COLUMNS;
    if (at === this.#numbers.length) this.#grow();
    const numbers = this.#numbers;
    numbers[at] = main;
    numbers[at + 1] = ordinal;
    numbers[at + 2] = tombstone ? 1 : 0;
    numbers[at + 3] = createRevision;
    numbers[at + 4] = version;
    this.#keys.push(key);
    this.keyBytes += key.length;
  }

  #grow(): void {
    const larger = new Float64Array(2 * this.#numbers.length);
    larger.set(this.#numbers);
    this.#numbers = larger;
  }

  addTo(index: KeyIndex): void {
    const numbers = this.#numbers;
    for (const i of keyOrder(this.#keys)) {
      const at = i * COLUMNS;
      const tombstone = numbers[at + 2] === 1;
      index.restore(this.#keys[i]!, numbers[at]!, numbers[at + 1]!, tombstone, numbers[at + 3]!, numbers[at + 4]!);
    }
  }
}
