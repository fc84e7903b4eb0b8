import type { MvccStore } from '@kontiki/mvcc';
import { kontiki, rpc } from '@kontiki/proto';
import type { WatchStream } from '@kontiki/rules';
import { PagedArray, PagedColumn } from '@kontiki/std';

const { NO_CHANGE, SENT, QUEUED, NOT_SENT, STARTS_LATER, FILTERED } = kontiki.ClientWatch_Delivery;
const { NOPUT, NODELETE } = rpc.WatchCreateRequest_FilterType;
const OMITS_PUTS = 1;
const OMITS_DELETES = 2;

/** Sends the events of all watchers of one stream. */
interface Sender {
  readonly stream: WatchStream;
  readonly isBackedUp: boolean;
}

/** The stream of each watcher and the events that it has asked for, by its number in the store: 17 bytes for each. */
export class WatcherOwners {
  readonly #store: Pick<MvccStore, 'revision' | 'watchers'>;
  readonly #senders = new PagedArray<Sender>();
  readonly #firstRevisions = new PagedColumn(Float64Array);
  readonly #filters = new PagedColumn(Uint8Array);
  #end = 0;

  constructor(store: Pick<MvccStore, 'revision' | 'watchers'>) {
    this.#store = store;
  }

  /** All numbers in use are below this. */
  get end(): number {
    return this.#end;
  }

  add(watcher: number, { startRevision, filters }: rpc.WatchCreateRequest, sender: Sender): void {
    this.#senders.set(watcher, sender);
    this.#firstRevisions.set(watcher, startRevision || this.#store.revision + 1);
    this.#filters.set(
      watcher,
      (filters.includes(NOPUT) ? OMITS_PUTS : 0) | (filters.includes(NODELETE) ? OMITS_DELETES : 0),
    );
    this.#end = Math.max(this.#end, watcher + 1);
  }

  remove(watcher: number): void {
    this.#senders.set(watcher, undefined);
  }

  /** @returns `undefined` if the number is not in use */
  streamOf(watcher: number): WatchStream | undefined {
    return this.#senders.get(watcher)?.stream;
  }

  /** What has become of the last change of a key in the watcher's range. */
  deliveryOf(watcher: number, { changeRevision, exists }: kontiki.ClientsKey): kontiki.ClientWatch_Delivery {
    if (changeRevision === 0) return NO_CHANGE;
    if (this.#firstRevisions.get(watcher) > changeRevision) return STARTS_LATER;
    if ((this.#filters.get(watcher) & (exists ? OMITS_PUTS : OMITS_DELETES)) !== 0) return FILTERED;
    if (this.#store.watchers.nextRevisionOf(watcher) <= changeRevision) return NOT_SENT;
    return this.#senders.get(watcher)!.isBackedUp ? QUEUED : SENT;
  }
}
