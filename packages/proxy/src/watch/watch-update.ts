import { rpc } from '@kontiki/proto';

/** A response of a server, decoded and as it was sent. */
export interface Received {
  readonly response: rpc.WatchResponse;
  readonly message: Uint8Array;
}

/** What a server sends to a watcher in one piece: events of whole revisions, perhaps in fragments, or its progress. */
export class WatchUpdate {
  readonly #parts: readonly Received[];
  readonly events: number;
  /** The range had no further events before this revision. */
  readonly firstRevision: number;
  /** The watcher has every event before this revision afterwards. */
  readonly nextRevision: number;

  /** @param parts  at least one; all but the last are fragments */
  constructor(parts: readonly Received[]) {
    this.#parts = parts;
    this.events = parts.reduce((sum, { response }) => sum + response.events.length, 0);
    const { events, header } = parts.at(-1)!.response;
    // The header of events from the history has the present revision.
    this.nextRevision = (events.at(-1)?.kv?.modRevision ?? header?.revision ?? 0) + 1;
    this.firstRevision = parts[0]!.response.events[0]?.kv?.modRevision ?? this.nextRevision;
  }

  get header(): rpc.ResponseHeader | undefined {
    return this.#parts.at(-1)!.response.header;
  }

  /** The encoded responses for a watcher that has every event before a revision. They have the server's watch id. */
  from(revision: number): readonly Uint8Array[] {
    if (this.firstRevision >= revision) return this.#parts.map(({ message }) => message);
    return this.#parts.flatMap(({ response }) => {
      const events = response.events.filter(({ kv }) => kv!.modRevision >= revision);
      return events.length === 0 ? [] : [rpc.WatchResponse.encode({ ...response, events }).finish()];
    });
  }
}
