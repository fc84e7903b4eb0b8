import type { Key } from './bytes.js';
import { type Entry, nameOf } from './entries.js';
import { TransferError } from './messages.js';
import type { Put, Store } from './store.js';

const DEFAULT_MAX_REQUEST_BYTES = 1.5 * 2 ** 20;
/** etcd's default. Larger transactions would delay other clients, also where they are allowed. */
const MAX_TXN_OPS = 128;
const MAX_BATCH_BYTES = 1_000_000;
/** Upper bounds of what the encoding adds to a put with its condition, and to a transaction with its user. */
const PUT_OVERHEAD_BYTES = 40;
const REQUEST_OVERHEAD_BYTES = 256;
/** Of a value that is replaced, so much is kept for the preview. The values in the cluster have no limit in sum. */
const MAX_KEPT_BYTES = 4096;
const MAX_ALL_KEPT_BYTES = 64 * 2 ** 20;
/** No key has it as its modification revision. */
const NEVER = -1;

/** A key of the file, compared with the cluster. */
export interface Change extends Entry, Put {
  readonly kind: 'new' | 'changed' | 'equal';
  /** Of a changed key: the beginning of its present value, and the whole length. */
  readonly before?: { readonly start: string; readonly length: number };
}

export interface ImportPlan {
  /** In the order of their keys. */
  readonly changes: readonly Change[];
  readonly counts: Readonly<Record<Change['kind'], number>>;
  /** The new and changed keys, in groups that the cluster accepts as one transaction. */
  readonly batches: readonly (readonly Change[])[];
  /** Whether the permissions have to be tried before the first write. */
  readonly isRestricted: boolean;
}

export interface ImportOptions {
  /** Ends the work before its next request. */
  readonly signal?: AbortSignal;
  /** In keys. */
  readonly onProgress?: (step: 'comparing' | 'checking' | 'writing', done: number, total: number) => void;
}

/**
 * Compares the keys of a file with the cluster, and checks them against its limits. Changes nothing.
 *
 * @throws TransferError, the errors of the store, or the reason of the signal
 */
export async function planImport(
  store: Store,
  entries: readonly Entry[],
  { signal, onProgress }: ImportOptions = {},
): Promise<ImportPlan> {
  const { maxRequestBytes = DEFAULT_MAX_REQUEST_BYTES, maxTxnOps, freeBytes, isRestricted } = await store.limits();
  const maxOps = Math.min(maxTxnOps ?? MAX_TXN_OPS, MAX_TXN_OPS);
  const maxBytes = Math.min(maxRequestBytes - REQUEST_OVERHEAD_BYTES, MAX_BATCH_BYTES);
  const checkSize = ({ key, line }: Entry, size: number): void => {
    const bytes = size + REQUEST_OVERHEAD_BYTES;
    if (bytes > maxRequestBytes)
      throw new TransferError('transfer.valueSize', { line, key: nameOf(key), bytes, max: maxRequestBytes });
  };
  // Not even read: such a request would be refused without naming the key.
  for (const entry of entries) checkSize(entry, entry.key.length);
  const changes: Change[] = [];
  const counts = { new: 0, changed: 0, equal: 0 };
  const keptBytes = Math.min(MAX_KEPT_BYTES, Math.floor(MAX_ALL_KEPT_BYTES / entries.length));
  for (const batch of batchesOf(entries, maxOps, maxBytes)) {
    signal?.throwIfAborted();
    const existing = new Map((await store.read(batch.map(({ key }) => key))).map((kv) => [kv.key, kv]));
    for (const { key, value, line } of batch) {
      const kv = existing.get(key);
      const kind = kv === undefined ? 'new' : kv.value === value ? 'equal' : 'changed';
      const change: Change = { key, value, line, kind, expected: kv?.modRevision ?? 0 };
      if (kind !== 'equal') checkSize(change, sizeOf(change));
      changes.push(kind === 'changed' ? { ...change, before: startOf(kv!.value, keptBytes) } : change);
      counts[kind]++;
    }
    onProgress?.('comparing', changes.length, entries.length);
  }
  const puts = changes.filter(({ kind }) => kind !== 'equal');
  const bytes = puts.reduce((sum, { key, value }) => sum + key.length + value.length + PUT_OVERHEAD_BYTES, 0);
  if (freeBytes !== undefined && bytes > Math.max(freeBytes, 0))
    throw new TransferError('transfer.quota', { bytes, free: Math.max(freeBytes, 0) });
  return { changes, counts, batches: batchesOf(puts, maxOps, maxBytes), isRestricted };
}

/** How an import has ended. Planned again, it goes on where it was: what is written is equal then. */
export type ImportOutcome = {
  /** The first so many of the new and changed keys are written. */
  readonly written: number;
  /** The last of them. */
  readonly lastKey: Key | undefined;
} & (
  | { readonly kind: 'complete' | 'stopped' }
  /** One of the next keys has changed since the plan was made. None of them was written. */
  | { readonly kind: 'conflict' }
  /** The request with the next `unconfirmed` keys has failed. If it got no response, they may all be written. */
  | { readonly kind: 'failed'; readonly unconfirmed: number; readonly error: unknown }
);

/** Writes the new and changed keys in their order, one transaction after the other. Does not reject. */
export async function applyImport(
  store: Pick<Store, 'write'>,
  plan: ImportPlan,
  { signal, onProgress }: ImportOptions = {},
): Promise<ImportOutcome> {
  let written = 0;
  let lastKey: Key | undefined;
  let unconfirmed = 0;
  try {
    const trials = trialsOf(plan);
    const total = plan.counts.new + plan.counts.changed;
    for (const [i, trial] of trials.entries()) {
      if (signal?.aborted) return { kind: 'stopped', written, lastKey };
      await store.write(trial);
      onProgress?.('checking', Math.floor((total * (i + 1)) / trials.length), total);
    }
    for (const batch of plan.batches) {
      if (signal?.aborted) return { kind: 'stopped', written, lastKey };
      unconfirmed = batch.length;
      if (!(await store.write(batch))) return { kind: 'conflict', written, lastKey };
      written += batch.length;
      lastKey = batch.at(-1)!.key;
      unconfirmed = 0;
      onProgress?.('writing', written, total);
    }
    return { kind: 'complete', written, lastKey };
  } catch (error) {
    return { kind: 'failed', written, lastKey, unconfirmed, error };
  }
}

/**
 * Transactions whose condition never holds. A server checks their size and permissions like those of any other, so it
 * refuses now what it would refuse half way: etcd does not tell its limits, and no server tells what a certificate may do.
 */
function trialsOf({ batches, isRestricted }: ImportPlan): readonly (readonly Put[])[] {
  if (batches.length < 2) return [];
  const sizes = batches.map((batch) => batch.reduce((sum, put) => sum + sizeOf(put), 0));
  const largest = batches[sizes.indexOf(sizes.reduce((a, b) => Math.max(a, b)))]!;
  const longest = batches.reduce((a, b) => (b.length > a.length ? b : a));
  return batches
    .filter((batch) => isRestricted || batch === largest || batch === longest)
    .map((batch) => batch.map(({ key, value }) => ({ key, value: batch === largest ? value : '', expected: NEVER })));
}

/** The condition names the key, too. */
function sizeOf({ key, value }: Entry): number {
  return 2 * key.length + value.length + PUT_OVERHEAD_BYTES;
}

function batchesOf<Item extends Entry>(items: readonly Item[], maxOps: number, maxBytes: number): readonly Item[][] {
  const batches: Item[][] = [];
  let bytes = Number.POSITIVE_INFINITY;
  for (const item of items) {
    bytes += sizeOf(item);
    if (bytes > maxBytes || batches.at(-1)!.length >= maxOps) {
      batches.push([]);
      bytes = sizeOf(item);
    }
    batches.at(-1)!.push(item);
  }
  return batches;
}

function startOf(value: string, maxBytes: number): NonNullable<Change['before']> {
  if (value.length <= maxBytes) return { start: value, length: value.length };
  // A slice would keep all of the value in memory. A character that is cut would make text look like other bytes.
  return {
    start: atob(btoa(value.slice(0, maxBytes))).replace(/[\xc0-\xff][\x80-\xbf]{0,3}$/, ''),
    length: value.length,
  };
}
