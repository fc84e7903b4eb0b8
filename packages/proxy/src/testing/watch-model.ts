import { rpc } from '@kontiki/proto';
import type { FakeStream } from './fake-servers.js';

/** The history that all servers share. Each revision changes one or more keys of one letter each. */
export class History {
  /** By revision. */
  readonly changes: (readonly string[])[] = [[], []];
  compacted = 0;

  get revision(): number {
    return this.changes.length - 1;
  }

  /** The events of a watcher in a half-open range of revisions. */
  eventsOf({ key, rangeEnd }: rpc.WatchCreateRequest, from: number, to: number): { key: string; revision: number }[] {
    const [first, end] = [key[0]!, rangeEnd[0] ?? key[0]! + 1];
    return this.changes
      .slice(from, to)
      .flatMap((keys, i) => keys.map((each) => ({ key: each, revision: from + i })))
      .filter((event) => first <= event.key.charCodeAt(0) && event.key.charCodeAt(0) < end);
  }
}

interface ModelWatcher {
  readonly request: rpc.WatchCreateRequest;
  nextRevision: number;
  isCompacted: boolean;
}

/** The rules of etcd for one watch stream, in steps that a test orders as it likes. Responses wait in `outbox`. */
export class WatchModel {
  readonly watchers: Map<bigint, ModelWatcher> = new Map();
  readonly outbox: Uint8Array[] = [];
  readonly #history: History;
  readonly #stream: FakeStream;
  readonly #value: Uint8Array;

  /** @param value  of every event */
  constructor(history: History, stream: FakeStream, value: Uint8Array) {
    this.#history = history;
    this.#stream = stream;
    this.#value = value;
  }

  /** Handles the next request, if there is one. @param isPermitted  whether a watcher may be created */
  handleRequest(isPermitted = true): void {
    const message = this.#stream.requests.shift();
    const request = message && rpc.WatchRequest.decode(message).requestUnion;
    if (request?.$case === 'createRequest') {
      const { watchId, startRevision } = request.value;
      if (!isPermitted) return this.respond({ watchId: -1n, created: true, canceled: true, cancelReason: 'denied' });
      const nextRevision = startRevision || this.#history.revision + 1;
      this.watchers.set(watchId, { request: request.value, nextRevision, isCompacted: false });
      this.respond({ watchId, created: true });
    } else if (request?.$case === 'cancelRequest') {
      if (this.watchers.delete(request.value.watchId)) this.respond({ ...request.value, canceled: true });
    } else if (request?.$case === 'progressRequest') {
      const all = [...this.watchers.values()];
      if (all.length > 0 && all.every((watcher) => this.#isSynced(watcher))) this.respond({ watchId: -1n });
    }
  }

  /** Sends a watcher the events of some revisions. */
  sendEvents(watchId: bigint, revisions: number = Number.POSITIVE_INFINITY): void {
    const watcher = this.watchers.get(watchId)!;
    const { request, nextRevision, isCompacted } = watcher;
    const { compacted, revision } = this.#history;
    if (isCompacted || nextRevision > revision) return;
    if (nextRevision < compacted) {
      watcher.isCompacted = true;
      return this.respond({ watchId, canceled: true, compactRevision: compacted, header: { revision: 0 } });
    }
    watcher.nextRevision = Math.min(nextRevision + revisions, revision + 1);
    const events = this.#history
      .eventsOf(request, nextRevision, watcher.nextRevision)
      .map((event) => ({ kv: { key: Buffer.from(event.key), value: this.#value, modRevision: event.revision } }));
    while (request.fragment && events.length > 1) this.respond({ watchId, events: [events.shift()!], fragment: true });
    if (events.length > 0) this.respond({ watchId, events });
  }

  /** The periodic notification. */
  notifyProgress(): void {
    for (const [watchId, watcher] of this.watchers) {
      if (watcher.request.progressNotify && this.#isSynced(watcher)) this.respond({ watchId });
    }
  }

  /** Lets responses arrive at the proxy. */
  transmit(count: number = Number.POSITIVE_INFINITY): void {
    for (const message of this.outbox.splice(0, count)) this.#stream.responses.push(message);
  }

  respond(fields: Parameters<typeof rpc.WatchResponse.fromPartial>[0]): void {
    const response = rpc.WatchResponse.fromPartial({ header: { revision: this.#history.revision }, ...fields });
    this.outbox.push(rpc.WatchResponse.encode(response).finish());
  }

  #isSynced({ request, nextRevision, isCompacted }: ModelWatcher): boolean {
    const { revision } = this.#history;
    return !isCompacted && nextRevision > revision && request.startRevision <= revision;
  }
}
