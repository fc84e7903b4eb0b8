import { assert } from '@kontiki/std';
import { decodeKey } from '../codec.js';
import type { StoredChange } from '../types.js';
import { memoryBytes, SharedEvent } from './shared-event.js';

export interface RecentChangesOptions {
  readonly maxEvents: number;
  readonly maxBytes: number;
}

/** Minimum number of slots. It doubles when all are in use, and halves when three quarters are empty. */
const MIN_SLOTS = 1024;

/**
 * A ring buffer of the latest changes. Watchers that are only a little behind read them from here, and so do watchers that have scanned
 * history for the changes made meanwhile.
 *
 * A change that no watcher has yet to take has no object, only the location of its bytes in typed arrays: thousands of objects
 * that live for some seconds would cost more garbage collection than writing them does.
 *
 * Invariant: contains all changes of the revisions from `#first` to `#last`. The `i`-th change since the start is in slot `i % slots`.
 */
export class RecentChanges {
  readonly #options: RecentChangesOptions;
  /** The changes from `#head` to before `#end` are in the buffer. */
  #head = 0;
  #end = 0;
  /** The changes before it have no object. */
  #firstShared = 0;
  #bytes = 0;
  #first = Number.MAX_SAFE_INTEGER;
  #last = 0;
  #revisions = new Float64Array(MIN_SLOTS);
  #memoryBytes = new Uint32Array(MIN_SLOTS);
  #deletes = new Uint8Array(MIN_SLOTS);
  #starts = new Uint32Array(MIN_SLOTS);
  #lengths = new Uint32Array(MIN_SLOTS);
  #blocks: (ArrayBufferLike | undefined)[] = new Array(MIN_SLOTS).fill(undefined);
  #events: (SharedEvent | undefined)[] = new Array(MIN_SLOTS).fill(undefined);

  constructor(options: RecentChangesOptions) {
    this.#options = options;
  }

  /** Whether all changes from this revision on are in the buffer. */
  covers(revision: number): boolean {
    return revision >= this.#first;
  }

  push(change: StoredChange): void {
    const { type, encoded } = change;
    const { main } = change.revision;
    if (main !== this.#last) {
      assert(this.#last === 0 || main === this.#last + 1, 'revisions are published without gaps, in order');
      this.#last = main;
      if (this.#first > main) this.#first = main;
    }
    // A slot cannot hold a run.
    if (change.run !== undefined) this.#first = main + 1;
    const slots = this.#blocks.length;
    if (this.#end - this.#head === slots) this.#resize(slots * 2);
    const slot = this.#slotOf(this.#end++);
    const bytes = memoryBytes(change);
    this.#bytes += bytes;
    this.#revisions[slot] = main;
    this.#memoryBytes[slot] = bytes;
    this.#deletes[slot] = type === 'delete' ? 1 : 0;
    this.#starts[slot] = encoded.byteOffset;
    this.#lengths[slot] = encoded.length;
    this.#blocks[slot] = encoded.buffer;
  }

  /** @returns the event of `change`, which must be the one that was pushed last, before the next `trim` */
  share(change: StoredChange): SharedEvent {
    const slot = this.#slotOf(this.#end - 1);
    return (this.#events[slot] ??= new SharedEvent(change));
  }

  /** Removes the oldest revisions beyond the limits. Must not be called during a write. */
  trim(): void {
    const { maxEvents, maxBytes } = this.#options;
    while (this.#end - this.#head > maxEvents || this.#bytes > maxBytes) {
      const revision = this.#revisions[this.#slotOf(this.#head)]!;
      while (this.#head < this.#end && this.#revisions[this.#slotOf(this.#head)] === revision) {
        this.#removeSlot(this.#slotOf(this.#head++));
      }
      this.#first = Math.max(this.#first, revision + 1);
    }
    this.#releaseTaken();
    const slots = this.#blocks.length;
    if (slots > MIN_SLOTS && (this.#end - this.#head) * 4 < slots) this.#resize(slots / 2);
  }

  /** Removes all changes, which no buffer may hold any more. The next revision need not follow on the last. */
  clear(): void {
    this.#blocks.fill(undefined);
    this.#events.fill(undefined);
    this.#head = this.#end;
    this.#bytes = 0;
    this.#first = Number.MAX_SAFE_INTEGER;
    this.#last = 0;
  }

  /** @returns all changes from `revision` on, which must be covered */
  from(revision: number): readonly SharedEvent[] {
    assert(this.covers(revision), 'only called with a covered revision');
    let low = this.#head;
    let high = this.#end;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.#revisions[this.#slotOf(middle)]! < revision) low = middle + 1;
      else high = middle;
    }
    this.#firstShared = Math.min(this.#firstShared, low);
    return Array.from({ length: this.#end - low }, (_, i) => this.#at(low + i));
  }

  #releaseTaken(): void {
    let index = Math.max(this.#firstShared, this.#head);
    for (; index < this.#end; index++) {
      const slot = this.#slotOf(index);
      if ((this.#events[slot]?.references ?? 0) > 0) break;
      this.#events[slot] = undefined;
    }
    this.#firstShared = index;
  }

  #slotOf(index: number): number {
    return index % this.#blocks.length;
  }

  #at(index: number): SharedEvent {
    const slot = this.#slotOf(index);
    return (this.#events[slot] ??= new SharedEvent(this.#changeIn(slot)));
  }

  #changeIn(slot: number): StoredChange {
    const encoded = new Uint8Array(this.#blocks[slot]!, this.#starts[slot], this.#lengths[slot]);
    const type = this.#deletes[slot] === 1 ? 'delete' : 'put';
    return { key: decodeKey(encoded), type, encoded, revision: { main: this.#revisions[slot]!, sub: 0 } };
  }

  #removeSlot(slot: number): void {
    const event = this.#events[slot];
    if (event !== undefined) {
      if (event.references > 0) event.isolate();
      this.#events[slot] = undefined;
    }
    this.#bytes -= this.#memoryBytes[slot]!;
    this.#blocks[slot] = undefined;
  }

  /** @param slots  at least as many as are in use */
  #resize(slots: number): void {
    const before = this.#blocks.length;
    const copyTo = <Column extends { [slot: number]: unknown }>(from: Column, to: Column): Column => {
      for (let i = this.#head; i < this.#end; i++) to[i % slots] = from[i % before];
      return to;
    };
    this.#revisions = copyTo(this.#revisions, new Float64Array(slots));
    this.#memoryBytes = copyTo(this.#memoryBytes, new Uint32Array(slots));
    this.#deletes = copyTo(this.#deletes, new Uint8Array(slots));
    this.#starts = copyTo(this.#starts, new Uint32Array(slots));
    this.#lengths = copyTo(this.#lengths, new Uint32Array(slots));
    this.#events = copyTo(this.#events, new Array(slots).fill(undefined));
    this.#blocks = copyTo(this.#blocks, new Array(slots).fill(undefined));
  }
}
