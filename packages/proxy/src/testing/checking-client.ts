import { rpc } from '@kontiki/proto';
import { FakeClient } from './fake-servers.js';
import type { History } from './watch-model.js';

export type WatchOptions = Partial<rpc.WatchCreateRequest>;

interface Watched {
  readonly request: rpc.WatchCreateRequest;
  /** The revision of its first event. */
  readonly from: number;
  readonly events: { key: string; revision: number }[];
  /** The client knows that it has every event before. */
  nextRevision: number;
  isOpen: boolean;
}

/** A client that checks each response against the history. */
export class CheckingClient {
  readonly stream: FakeClient;
  readonly watched: Map<bigint, Watched> = new Map();
  readonly responses: rpc.WatchResponse[] = [];
  readonly violations: string[] = [];
  /** The revision at the last request for progress that has no response; 0 if there is none. */
  awaitedProgress = 0;
  readonly #history: History;
  readonly #creating: rpc.WatchCreateRequest[] = [];
  #inFragments: bigint | undefined;

  constructor(history: History, headers?: Readonly<Record<string, string>>) {
    this.#history = history;
    this.stream = new FakeClient((message) => this.#check(rpc.WatchResponse.decode(message)), headers);
  }

  watch(range: string, options: WatchOptions = {}): void {
    const keys = { key: Buffer.from(range[0]!), rangeEnd: Buffer.from(range.slice(1)) };
    const value = rpc.WatchCreateRequest.create({ ...keys, ...options });
    this.#creating.push(value);
    this.#send({ $case: 'createRequest', value });
  }

  cancel(watchId: bigint): void {
    this.#send({ $case: 'cancelRequest', value: { watchId } });
  }

  requestProgress(): void {
    this.awaitedProgress = this.#history.revision;
    this.#send({ $case: 'progressRequest', value: {} });
  }

  /** Checks that a watcher has exactly the events before a revision. */
  checkComplete(id: bigint, nextRevision: number): void {
    const { request, from, events } = this.watched.get(id)!;
    const [got, due] = [events, this.#history.eventsOf(request, from, nextRevision)].map((all) => JSON.stringify(all));
    if (got !== due) this.violations.push(`before ${nextRevision}, watcher ${id} has ${got} instead of ${due}`);
    this.watched.get(id)!.nextRevision = nextRevision;
  }

  #send(requestUnion: rpc.WatchRequest['requestUnion']): void {
    this.stream.requests.push(rpc.WatchRequest.encode({ requestUnion }).finish());
  }

  #check(response: rpc.WatchResponse): void {
    const { watchId, created, canceled, compactRevision, events, fragment } = response;
    const { revision } = response.header!;
    this.responses.push(response);
    if (this.#inFragments !== undefined && this.#inFragments !== watchId) this.violations.push('amid fragments');
    this.#inFragments = fragment ? watchId : undefined;
    if (created) {
      const request = this.#creating.shift()!;
      const from = request.startRevision || revision + 1;
      if (!canceled) this.watched.set(watchId, { request, from, events: [], nextRevision: from, isOpen: true });
      return;
    }
    if (watchId === -1n) {
      if (revision >= this.awaitedProgress) this.awaitedProgress = 0;
      for (const [id, { isOpen, from }] of this.watched) {
        if (isOpen && from <= revision + 1) this.checkComplete(id, revision + 1);
      }
      return;
    }
    const watched = this.watched.get(watchId)!;
    if (canceled) {
      if (compactRevision > 0 && compactRevision <= watched.nextRevision) this.violations.push('needlessly compacted');
      watched.isOpen = false;
    } else if (!watched.isOpen) this.violations.push('after the cancellation');
    else if (events.length === 0) {
      if (!watched.request.progressNotify) this.violations.push('progress that was not asked for');
      this.checkComplete(watchId, revision + 1);
    } else {
      watched.events.push(
        ...events.map(({ kv }) => ({ key: Buffer.from(kv!.key).toString(), revision: kv!.modRevision })),
      );
      if (!fragment) this.checkComplete(watchId, events.at(-1)!.kv!.modRevision + 1);
    }
  }
}
