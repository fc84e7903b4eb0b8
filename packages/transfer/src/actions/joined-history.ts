/*
 * Continues the history of a cluster backwards with an archive, so that every action works beyond a compaction.
 *
 *   archive   first ……………………………………… last
 *   cluster                  compacted …………………… current
 */

import type { Key } from '../bytes.js';
import type { Archive, Version } from '../history/archive.js';
import { CompactedError, currentRevision, replay } from '../history/replay.js';
import { isServerError } from '../refusals.js';
import type { KeyRange, Store, StoredKey, Watched } from '../store.js';
import { readLimits } from './plan.js';
import { bytesOf, checkHeld, rangeOf, readKeys, readSelection, type Selected } from './selection.js';

/** Of the keys that were written last, so many are compared. The selected ones may all be gone, which proves nothing. */
const MAX_WITNESSES = 8;
const FIRST_WITNESS_REVISIONS = 64;

/** The archive and the cluster do not form one history. */
export class JoinError extends Error {
  override readonly name = 'JoinError';
  /** `gap`: revisions between them are in neither. `different`: they disagree where they meet. */
  readonly reason: 'gap' | 'different';

  constructor(reason: JoinError['reason'], message: string) {
    super(message);
    this.reason = reason;
  }
}

/** The keys of one revision. */
type State = Map<Key, StoredKey>;

/** A cluster with the archive of its compacted revisions. That is opened only when one of them is needed. */
export class JoinedHistory {
  readonly #store: Store;
  readonly #open: () => Promise<Archive | undefined>;
  #joining: Promise<Archive | undefined> | undefined;

  /** @param open  resolves with `undefined` if there is no archive */
  constructor(store: Store, open: () => Promise<Archive | undefined>) {
    this.#store = store;
    this.#open = open;
  }

  /**
   * The cluster, with a longer history. A compacted revision has only the selected keys, which are held in memory.
   * Its methods also throw JoinError, and the errors of the archive.
   */
  storeFor(selection: readonly Selected[]): Store {
    const store = this.#store;
    const states = new Map<number, readonly StoredKey[]>();
    const keysAt = async (revision: number, error: unknown): Promise<readonly StoredKey[]> => {
      if (!isServerError(error, 'Compacted') || selection[0] === undefined) throw error;
      const range = rangeOf(selection[0]);
      const archive = await this.#join(range, () => this.#findCompaction(range, revision));
      if (archive === undefined || revision < archive.span.first || revision > archive.span.last) throw error;
      if (!states.has(revision)) states.set(revision, await this.#readProven(archive, selection, revision));
      return states.get(revision)!;
    };
    return {
      limits: () => store.limits(),
      hasLease: (id) => store.hasLease(id),
      write: (transaction) => store.write(transaction),
      hasExactProgress: async () => (await store.hasExactProgress?.()) ?? true,
      watch: (range, first, signal) => this.#watch(range, first, signal),
      range: (from, end, options) =>
        store.range(from, end, options).catch(async (error: unknown) => {
          const kvs = await keysAt(options.revision!, error);
          const [start, stop] = [placeOf(kvs, from), end === '\0' ? kvs.length : placeOf(kvs, end)];
          const count = Math.max(stop - start, 0);
          const page = kvs.slice(start, start + Math.min(count, options.limit));
          return { kvs: page, hasMore: count > page.length, count, revision: await currentRevision(store, from) };
        }),
      read: (keys, options) =>
        store.read(keys, options).catch(async (error: unknown) => {
          const kvs = await keysAt(options?.revision ?? 0, error);
          return keys.flatMap((key) => {
            const kv = kvs[placeOf(kvs, key)];
            return kv?.key === key ? kv : [];
          });
        }),
    };
  }

  async *#watch(range: KeyRange, first: number, signal?: AbortSignal): AsyncGenerator<Watched, void> {
    let compacted = 0;
    /** A compaction that overtakes a running watch is the caller's to handle. */
    let hasBegun = false;
    for await (const watched of this.#store.watch(range, first, signal)) {
      if (!hasBegun && watched.compacted) {
        compacted = watched.compacted;
        break;
      }
      hasBegun ||= watched.changes.length > 0;
      yield watched;
    }
    if (compacted === 0) return;
    const archive = await this.#join(range, async () => compacted);
    if (archive === undefined || first > archive.span.last) return yield { changes: [], compacted };
    const { first: oldest, last } = archive.span;
    if (first < oldest) return yield { changes: [], compacted: oldest };
    const isWanted = (key: Key): boolean => key >= range.from && (range.end === '\0' || key < range.end);
    for await (const watched of archive.changesIn({ first: Math.max(first, oldest + 1), last }, isWanted)) {
      signal?.throwIfAborted();
      yield watched;
    }
    yield* this.#store.watch(range, last + 1, signal);
  }

  /** Only a watch tells where the history begins. */
  async #findCompaction(range: KeyRange, compacted: number): Promise<number> {
    try {
      for await (const _ of replay(this.#store, range, { first: compacted, last: compacted + 1 }));
      return compacted + 1;
    } catch (error) {
      if (!(error instanceof CompactedError)) throw error;
      return error.oldest;
    }
  }

  /** @param range  one that the user may read @returns `undefined` unless the archive reaches further back */
  #join(range: KeyRange, findCompaction: () => Promise<number>): Promise<Archive | undefined> {
    const join = async (): Promise<Archive | undefined> => {
      const archive = await this.#open();
      if (archive === undefined) return undefined;
      const compacted = await findCompaction();
      const { first, last } = archive.span;
      const current = await currentRevision(this.#store, range.from || '\0');
      if (last > current) throw different(`it has revision ${last}, and the cluster only ${current}`);
      if (last < compacted)
        throw new JoinError('gap', `it ends at revision ${last}, and the cluster's history begins at ${compacted}`);
      if (first >= compacted) return undefined;
      await this.#checkWitnesses(archive);
      return archive;
    };
    this.#joining ??= join();
    return this.#joining;
  }

  /** Equal cluster ids prove nothing, because a cluster that is founded again has the same one. */
  async #checkWitnesses(archive: Archive): Promise<void> {
    const { first: oldest, last } = archive.span;
    const witnesses: State = new Map();
    const all = (): boolean => true;
    for (let [before, length] = [last, FIRST_WITNESS_REVISIONS]; witnesses.size === 0 && before > oldest; length *= 8) {
      before = Math.max(last - length, oldest);
      await keepNewest(witnesses, archive.versionsIn({ first: before + 1, last }, all));
    }
    if (witnesses.size === 0) await keepNewest(witnesses, archive.versionsUpTo(last, all));
    for (const witness of witnesses.values()) {
      try {
        const found = await readKeys(this.#store, [witness.key], { revision: last, maxTxnOps: 1 });
        if (!isEqual(witness, found.get(witness.key))) throw different(`they have other keys at revision ${last}`);
      } catch (error) {
        if (!isServerError(error, 'PermissionDenied')) throw overtaken(error, last);
      }
    }
  }

  /** @returns the selected keys of a revision, sorted, if the archive leads from them to those of the cluster */
  async #readProven(archive: Archive, selection: readonly Selected[], revision: number): Promise<readonly StoredKey[]> {
    const { last } = archive.span;
    const { maxTxnOps } = await readLimits(this.#store);
    // First, because the archive takes long to read, and the cluster may compact meanwhile.
    const own = await readSelection(this.#store, selection, { revision: last, maxTxnOps }).catch((error: unknown) => {
      throw overtaken(error, last);
    });
    const isWanted = matcherOf(selection);
    const state: State = new Map();
    await applyAll(state, archive.versionsUpTo(revision, isWanted));
    const kvs = [...state.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
    await applyAll(state, archive.versionsIn({ first: revision + 1, last }, isWanted));
    if (own.length !== state.size || !own.every((kv) => isEqual(kv, state.get(kv.key))))
      throw different(`they disagree about these keys at revision ${last}`);
    return kvs;
  }
}

function different(evidence: string): JoinError {
  return new JoinError('different', evidence);
}

/** @param last  the archive's last revision, at which the cluster was read */
function overtaken(error: unknown, last: number): unknown {
  if (!isServerError(error, 'Compacted')) return error;
  return new JoinError('gap', `it ends at revision ${last}, which the cluster has just compacted`);
}

function isEqual(a: StoredKey, b: StoredKey | undefined): boolean {
  return a.modRevision === b?.modRevision && a.createRevision === b.createRevision && a.value === b.value;
}

/** Keeps the keys in the order of their last write. */
function apply(state: State, { isDeleted, ...kv }: Version): void {
  state.delete(kv.key);
  if (!isDeleted) state.set(kv.key, kv);
}

async function keepNewest(witnesses: State, chunks: AsyncIterable<readonly Version[]>): Promise<void> {
  for await (const versions of chunks) {
    for (const version of versions) {
      apply(witnesses, version);
      if (witnesses.size > MAX_WITNESSES) witnesses.delete(witnesses.keys().next().value!);
    }
  }
}

/** @throws TransferError if a plan cannot hold the keys */
async function applyAll(state: State, chunks: AsyncIterable<readonly Version[]>): Promise<void> {
  let bytes = bytesOf([...state.values()]);
  for await (const versions of chunks) {
    for (const version of versions) {
      const before = state.get(version.key);
      bytes += bytesOf(version.isDeleted ? [] : [version]) - bytesOf(before === undefined ? [] : [before]);
      apply(state, version);
    }
    checkHeld(state.size, bytes);
  }
}

function matcherOf(selection: readonly Selected[]): (key: Key) => boolean {
  const keys = new Set(selection.flatMap((entry) => ('key' in entry ? entry.key : [])));
  const folders = selection.flatMap((entry) => ('folder' in entry ? entry.folder : []));
  return (key) => keys.has(key) || folders.some((folder) => key.startsWith(folder));
}

/** The index of the first of the sorted keys that is not before `key`. */
function placeOf(kvs: readonly StoredKey[], key: Key): number {
  let low = 0;
  for (let high = kvs.length; low < high;) {
    const middle = (low + high) >>> 1;
    if (kvs[middle]!.key < key) low = middle + 1;
    else high = middle;
  }
  return low;
}
