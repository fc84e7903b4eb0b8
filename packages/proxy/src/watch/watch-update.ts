import { type kv, rpc } from '@kontiki/proto';

/** A response of a server, decoded and as it was sent. */
export interface Received {
  readonly response: rpc.WatchResponse;
  readonly message: Uint8Array;
}

/** What a server sends to a watcher in one piece: events of whole revisions, perhaps in fragments, or its progress. */
export class WatchUpdate {
  readonly #parts: readonly Received[];
  /** The responses for watchers that get each revision separately. */
  #separated: readonly Uint8Array[] | undefined;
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
    // The header of events from the history may have the present revision.
    this.nextRevision = (events.at(-1)?.kv?.modRevision ?? header?.revision ?? 0) + 1;
    this.firstRevision = parts[0]!.response.events[0]?.kv?.modRevision ?? this.nextRevision;
  }

  get header(): rpc.ResponseHeader | undefined {
    return this.#parts.at(-1)!.response.header;
  }

  /**
   * The encoded responses for a watcher that has every event before `revision`. They have the server's watch id.
   *
   * @param createdRevision  when the client created the watcher. Each later revision gets a response of its own, also if
   *   the server has sent it as history because the proxy has moved the watcher to another stream.
   */
  from(revision: number, createdRevision: number): readonly Uint8Array[] {
    const lastRevision = this.nextRevision - 1;
    if (this.firstRevision < revision) return this.#encode(revision, createdRevision);
    const isSeparate = this.firstRevision === lastRevision && this.header?.revision === lastRevision;
    if (this.events === 0 || isSeparate || lastRevision <= createdRevision)
      return this.#parts.map(({ message }) => message);
    if (this.firstRevision <= createdRevision) return this.#encode(revision, createdRevision);
    return (this.#separated ??= this.#encode(revision, createdRevision));
  }

  #encode(firstRevision: number, createdRevision: number): Uint8Array[] {
    // The fragments of each response by its revision. The history is one response.
    const responses = new Map<number, kv.Event[][]>();
    for (const { response } of this.#parts) {
      let fragment: kv.Event[] = [];
      let previous: number | undefined;
      for (const event of response.events) {
        if (event.kv!.modRevision < firstRevision) continue;
        const revision = Math.max(event.kv!.modRevision, createdRevision);
        if (revision !== previous) {
          fragment = [];
          responses.getOrInsert(revision, []).push(fragment);
        }
        fragment.push(event);
        previous = revision;
      }
    }
    const { response } = this.#parts[0]!;
    return [...responses.values()].flatMap((fragments) => {
      const header = response.header && { ...response.header, revision: fragments.at(-1)!.at(-1)!.kv!.modRevision };
      return fragments.map((events, i) =>
        rpc.WatchResponse.encode({ ...response, header, events, fragment: i < fragments.length - 1 }).finish(),
      );
    });
  }
}
