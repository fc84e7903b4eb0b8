import { copy, toLatin1 } from '@kontiki/std';
import type { Backend, VersionCursor } from './backend/backend.js';
import { readFields } from './codec.js';
import type { StoreState } from './store-state.js';
import { DeleteRunFolder } from './txn/delete-runs.js';
import { runBlocking } from './txn/steps.js';
import type { Event, Key, StoredChange } from './types.js';
import { EventCursor } from './watch/event-cursor.js';
import type { PlannedEvents } from './watch/planned-events.js';
import { eventOf } from './watch/shared-event.js';
import type { WatchHistory } from './watch/watch-history.js';

/** Size of one read, which takes an event-loop iteration. More than is written in one, so that watchers catch up under any load. */
const CHUNK_BYTES = 512 * 1024;
/** A chunk is passed on in parts that fit the batch of a watcher. What does not fit would have to be read again. */
const PART_CHANGES = 500;
/** Watchers that catch up in different scans share a version of this length, if the cache has it. */
const LONG_VERSION_BYTES = 64 * 1024;

/** The changes of a store, for watchers that catch up. */
export class HistoryReader implements WatchHistory {
  readonly #state: () => StoreState;
  readonly #plannedDeletes: number;

  /** @param plannedDeletes  see `WatchHubOptions` */
  constructor(state: () => StoreState, plannedDeletes: number = Number.POSITIVE_INFINITY) {
    this.#plannedDeletes = plannedDeletes;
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
      yield* readChanges(state.backend, fromRevision, toRevision, this.#plannedDeletes);
    } finally {
      state.release();
    }
  }

  at(key: Key, revision: number): Uint8Array | undefined {
    const { versions } = this.#state();
    const found = revision < versions.compactedRevision ? undefined : versions.index.at(key, revision);
    return found && (versions.history.readOnce?.(found.ordinal) ?? versions.load(found.ordinal));
  }

  nextChange(key: Key, revision: number): number {
    return this.#state().versions.index.nextMain(key, revision);
  }

  read(planned: PlannedEvents): Event[] {
    const cursor = new EventCursor(this.#state().versions, planned);
    const events: Event[] = [];
    for (; runBlocking(cursor.fill()); cursor.advance()) {
      const item = cursor.peek()!;
      const encodedKv = item.type === 'put' ? copy(item.encodedKv) : item.encodedKv;
      const { encodedPrevKv } = item;
      events.push(eventOf(item.type, encodedKv, encodedPrevKv && copy(encodedPrevKv)));
    }
    return events;
  }
}

async function* readChanges(
  { history }: Backend,
  fromRevision: number,
  toRevision: number,
  plannedDeletes: number,
): AsyncGenerator<readonly StoredChange[]> {
  const folder = new DeleteRunFolder(plannedDeletes);
  const read = folder.changes;
  /** Index of the first change of the last revision, which may continue in the next chunk. */
  let last = 0;
  const takeComplete = (): StoredChange[] => {
    const complete = read.splice(0, last);
    last = 0;
    return complete;
  };
  for await (const versions of history.scan({ fromMain: fromRevision, chunkBytes: CHUNK_BYTES, passing: true })) {
    let isPastEnd = false;
    while (versions.next()) {
      isPastEnd = versions.main > toRevision;
      if (isPastEnd) break;
      const change = toChange(versions, history);
      if (read.length > 0 && read[read.length - 1]!.revision.main !== change.revision.main) last = read.length;
      folder.add(change, versions.ordinal);
      if (last >= PART_CHANGES) yield takeComplete();
    }
    if (isPastEnd) break;
    if (last > 0) yield takeComplete();
  }
  if (read.length > 0) yield read;
}

function toChange(version: VersionCursor, history: Backend['history']): StoredChange {
  const { bytes, start, end, main, sub, tombstone } = version;
  const cached = end - start >= LONG_VERSION_BYTES ? history.readCached?.(version.ordinal) : undefined;
  // The memory of the chunk is reused.
  const encoded =
    cached !== undefined && 2 * cached.length >= cached.buffer.byteLength ? cached : copy(bytes.subarray(start, end));
  const { keyStart, keyEnd } = readFields(encoded);
  const key = toLatin1(encoded, keyStart, keyEnd);
  return { key, type: tombstone ? 'delete' : 'put', encoded, revision: { main, sub } };
}
