import type { rpc } from '@kontiki/proto';
import { compare, fromLatin1 } from '@kontiki/std';
import { type Identity, normalise, type Tree } from './answer.js';
import type { WatchCreate } from './operation.js';

/** An event of a stream, with the data to determine its watchers. */
interface SeenEvent {
  readonly key: Uint8Array;
  readonly revision: number;
  readonly isDelete: boolean;
  readonly tree: Tree;
}

/** The log of one watcher since its create request. */
export class WatcherLog {
  readonly create: WatchCreate;
  /** The start revision of the request. */
  readonly start: bigint;
  /** The compacted revision at the time of the request: an earlier start must end with a cancellation. */
  readonly compactedThen: bigint;
  readonly controls: Tree[] = [];
  readonly events: Tree[] = [];
  /** The revision of each event. */
  readonly revisions: number[] = [];
  /**
   * Size and header of each response with events. Empty for a watcher that starts in the past: its responses depend on
   * when etcd's timer lets it catch up.
   */
  readonly responses: string[] = [];
  /** Invalid responses, independently of the other server. */
  readonly faults: string[] = [];
  id: bigint | undefined;
  live = false;
  ended = false;
  /** Whether it was cancelled by a compaction. */
  overtaken = false;
  /** Header revision of the `created` response. */
  createdRevision = 0;
  /** Whether it is certainly synced. */
  provenSynced = false;
  lastRevision = 0;
  #fragmentOf: number | undefined;

  constructor(create: WatchCreate, start: bigint, compactedThen: bigint) {
    this.create = create;
    this.start = start;
    this.compactedThen = compactedThen;
  }

  take(response: rpc.WatchResponse, identity: Identity): void {
    if (response.created || response.canceled) this.#takeControl(response, identity);
    if (response.events.length > 0) this.#takeEvents(response, identity);
    else if (!response.created && !response.canceled) this.faults.push('a response without events and without a cause');
  }

  /** Whether the watcher must receive an event of the history. */
  wants(event: SeenEvent): boolean {
    const first = this.start > 0n ? this.start : BigInt(this.createdRevision) + 1n;
    if (BigInt(event.revision) < first) return false;
    if (this.create.filters.includes(event.isDelete ? 1 : 0)) return false;
    return contains(this.create.key, this.create.end, event.key);
  }

  #takeControl(response: rpc.WatchResponse, identity: Identity): void {
    const { events: _, header, ...rest } = response;
    // If a compaction and the client end a watcher at the same time, the time and revision of the second response are
    // arbitrary.
    const shown = this.ended && header !== undefined ? { ...header, revision: 0 } : header;
    this.controls.push(normalise({ ...rest, header: shown }, identity));
    if (response.created) {
      this.id = response.watchId;
      this.createdRevision = response.header?.revision ?? 0;
      this.live = true;
    }
    if (response.canceled) {
      this.live = false;
      this.ended = true;
      this.overtaken = response.compactRevision > 0;
    }
  }

  #takeEvents(response: rpc.WatchResponse, identity: Identity): void {
    if (!this.live) this.faults.push('events before the created reply or after the cancellation');
    const continued = this.#fragmentOf;
    for (const [i, event] of response.events.entries()) {
      const revision = event.kv?.modRevision ?? 0;
      if (revision < this.lastRevision) this.faults.push(`revision ${revision} after ${this.lastRevision}`);
      if (i === 0 && revision === this.lastRevision && continued === undefined) {
        this.faults.push(`revision ${revision} in two responses`);
      }
      this.lastRevision = revision;
      this.events.push(normalise(event, identity));
      this.revisions.push(revision);
    }
    const header = response.header?.revision ?? 0;
    if (this.start === 0n || this.start > BigInt(this.createdRevision)) {
      this.responses.push(`${response.events.length} events, header ${header}${response.fragment ? ', fragment' : ''}`);
    }
    if (header < this.lastRevision) this.faults.push(`header revision ${header} below its event ${this.lastRevision}`);
    if (continued !== undefined && header !== continued) this.faults.push('fragments with different headers');
    if (response.fragment && !this.create.fragment) this.faults.push('a fragment without the fragment option');
    this.#fragmentOf = response.fragment ? header : undefined;
  }
}

/** All events after revision `after`, from a watcher of all keys. */
export class MasterLog {
  readonly #after: number;
  readonly #events: SeenEvent[] = [];
  lastRevision: number;

  constructor(after: number) {
    this.#after = after;
    this.lastRevision = after;
  }

  take(response: rpc.WatchResponse, identity: Identity): void {
    for (const event of response.events) {
      const revision = event.kv?.modRevision ?? 0;
      this.#events.push({
        key: event.kv?.key ?? new Uint8Array(0),
        revision,
        isDelete: event.type === 1,
        tree: normalise(event, identity),
      });
      this.lastRevision = Math.max(this.lastRevision, revision);
    }
  }

  get trees(): readonly Tree[] {
    return this.#events.map((event) => event.tree);
  }

  /** Whether the watcher has received all its events since the start of this log. */
  hasReached(watcher: WatcherLog): boolean {
    const owed = this.#events.reduce((count, event) => count + (watcher.wants(event) ? 1 : 0), 0);
    return watcher.revisions.filter((revision) => revision > this.#after).length >= owed;
  }
}

/** etcd's encoding of a range; a watch of the empty key begins at 0x00. */
function contains(start: string, end: string, key: Uint8Array): boolean {
  const from = start === '' ? '\0' : start;
  if (end === '') return compare(key, fromLatin1(from)) === 0;
  if (compare(key, fromLatin1(from)) < 0) return false;
  return end === '\0' || compare(key, fromLatin1(end)) < 0;
}
