import { copy } from '@kontiki/std';
import type { Backend, VersionCursor } from './backend/backend.js';
import { latin1Between, readFields } from './codec.js';
import type { StoreState } from './store-state.js';
import type { Key, StoredChange } from './types.js';
import type { WatchHistory } from './watch/watch-history.js';

/** Size of one read, which takes an event-loop iteration. More than is written in one, so that watchers catch up under any load. */
const CHUNK_BYTES = 512 * 1024;
/** A chunk is passed on in parts that fit the batch of a watcher. What does not fit would have to be read again. */
const PART_CHANGES = 500;

/** The changes of a store, for watchers that catch up. */
export class HistoryReader implements WatchHistory {
  readonly #state: () => StoreState;

  constructor(state: () => StoreState) {
    this.#state = state;
  }

  get revision(): number {
    return this.#state().revision;
  }

  get compactedRevision(): number {
    return this.#state().versions.compactedRevision;
  }

  async *scan(fromRevision: number, toRevision: number): AsyncGenerator<readonly StoredChange[]> {
    const state = this.#state();
    state.acquire();
    try {
      yield* readChanges(state.backend, fromRevision, toRevision);
    } finally {
      state.release();
    }
  }

  at(key: Key, revision: number): Uint8Array | undefined {
    const { versions } = this.#state();
    const found = revision < versions.compactedRevision ? undefined : versions.index.at(key, revision);
    return found && (versions.history.readOnce?.(found.ordinal) ?? versions.load(found.ordinal));
  }
}

async function* readChanges(
  { history }: Backend,
  fromRevision: number,
  toRevision: number,
): AsyncGenerator<readonly StoredChange[]> {
  let read: StoredChange[] = [];
  /** Index of the first change of the last revision, which may continue in the next chunk. */
  let last = 0;
  const takeComplete = (): StoredChange[] => {
    const complete = read;
    read = complete.splice(last);
    last = 0;
    return complete;
  };
  for await (const versions of history.scan({ fromMain: fromRevision, chunkBytes: CHUNK_BYTES, passing: true })) {
    let isPastEnd = false;
    while (versions.next()) {
      isPastEnd = versions.main > toRevision;
      if (isPastEnd) break;
      const change = toChange(versions);
      if (read.length > 0 && read[read.length - 1]!.revision.main !== change.revision.main) last = read.length;
      read.push(change);
      if (last >= PART_CHANGES) yield takeComplete();
    }
    if (isPastEnd) break;
    if (last > 0) yield takeComplete();
  }
  if (read.length > 0) yield read;
}

function toChange({ bytes, start, end, main, sub, tombstone }: VersionCursor): StoredChange {
  // The memory of the chunk is reused.
  const encoded = copy(bytes.subarray(start, end));
  const { keyStart, keyEnd } = readFields(encoded);
  const key = latin1Between(encoded, keyStart, keyEnd);
  return { key, type: tombstone ? 'delete' : 'put', encoded, revision: { main, sub } };
}
