import { rpc } from '@kontiki/proto';
import type { World } from '../world/world.js';
import { type KeyModel, spanOf, versionOf } from './key-model.js';
import { Watcher } from './watcher.js';

/** The id of a progress notification for all watchers of a stream. */
const ALL = -1n;

/** Follows the messages of one `Watch` stream, and checks each of its watchers. */
export class WatchStream {
  readonly #world: World;
  readonly #keys: KeyModel;
  readonly #name: string;
  /** Requests that are not confirmed yet, in their order. */
  readonly #requested: rpc.WatchCreateRequest[] = [];
  readonly #watchers = new Map<bigint, Watcher>();
  /** Watchers that the client has cancelled. */
  readonly #unwanted = new Set<bigint>();

  constructor(world: World, keys: KeyModel, name: string) {
    this.#world = world;
    this.#keys = keys;
    this.#name = name;
  }

  /** The first event that a watcher has not received, if there is one. */
  get missing(): string | undefined {
    if (this.#requested.length > 0) return `a watcher of ${this.#name} is not created`;
    return [...this.#watchers].flatMap(([id, { missing }]) => (this.#unwanted.has(id) ? [] : (missing ?? [])))[0];
  }

  sent(message: Uint8Array): void {
    const request = rpc.WatchRequest.decode(message).requestUnion;
    if (request?.$case === 'createRequest') this.#requested.push(request.value);
    if (request?.$case === 'cancelRequest') this.#unwanted.add(request.value.watchId);
  }

  received(message: Uint8Array): void {
    const { header, watchId, created, canceled, compactRevision, events } = rpc.WatchResponse.decode(message);
    const [id, revision] = [watchId, header?.revision ?? 0];
    if (created) {
      const request = this.#requested.shift()!;
      if (!canceled) this.#watchers.set(id, this.#create(id, request, revision));
    }
    if (compactRevision > 0) {
      this.#world.count('branch watcher cancelled by a compaction');
      this.#watchers.get(id)?.compacted(compactRevision);
    }
    if (canceled) this.#watchers.delete(id);
    if (created || canceled) return;
    if (events.length === 0) this.#world.count('branch progress notification');
    const changes = events.map(({ kv, prevKv }) => ({ now: versionOf(kv!), before: prevKv && versionOf(prevKv) }));
    for (const [each, watcher] of this.#watchers) {
      if (each === id || (id === ALL && !this.#unwanted.has(each))) watcher.received(revision, changes);
    }
  }

  #create(id: bigint, request: rpc.WatchCreateRequest, revision: number): Watcher {
    const { NOPUT, NODELETE } = rpc.WatchCreateRequest_FilterType;
    return new Watcher(this.#world, this.#keys, {
      name: `${id} of ${this.#name}`,
      span: spanOf(request),
      from: request.startRevision > 0 ? request.startRevision : revision + 1,
      hasPuts: !request.filters.includes(NOPUT),
      hasDeletes: !request.filters.includes(NODELETE),
      hasPrevious: request.prevKv,
    });
  }
}
