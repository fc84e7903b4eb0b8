import { decodeText, fromBytes, showKey } from '@kontiki/transfer';
import { type ReadonlySignal, signal } from '@preact/signals';
import type { KeyEvent } from '../../api/key-store.js';
import { searchWordsOf } from '../../values/search-words.js';

/** Older events are left out. */
const MAX_EVENTS = 2000;
/** Of their values, which a search reads in one task. */
const MAX_BYTES = 16 * 2 ** 20;
/** To catch up with more revisions, the member would send all their values, only for the page to drop most. */
const MAX_MISSED_REVISIONS = 10_000;

export interface LoggedEvent extends KeyEvent {
  /** When the page received it. */
  readonly time: Date;
  /** Whether it happened earlier, while the page was not connected. */
  readonly isLate?: boolean;
}

/** Revisions whose events were not received, or not all of them. */
export interface Gap {
  readonly first: number;
  readonly last: number;
}

/** The last events, newest first. While it is paused, events are counted and appear afterwards. */
export class EventLog {
  readonly #events = signal<readonly LoggedEvent[]>([]);
  readonly #waiting = signal<readonly LoggedEvent[]>([]);
  readonly #isPaused = signal(false);
  readonly #count = signal(0);
  readonly #gap = signal<Gap | undefined>(undefined);
  #countAtPause = 0;
  /** The first revision whose events are still to come. */
  #next: number | undefined;
  #connectedAt = 0;

  get events(): ReadonlySignal<readonly LoggedEvent[]> {
    return this.#events;
  }

  /** Events that wait for the end of the pause. */
  get waiting(): ReadonlySignal<readonly LoggedEvent[]> {
    return this.#waiting;
  }

  get isPaused(): ReadonlySignal<boolean> {
    return this.#isPaused;
  }

  /** Of all events so far, also those that are left out. */
  get count(): ReadonlySignal<number> {
    return this.#count;
  }

  /** Of the events since the pause began, also those that are left out. */
  get waitingCount(): number {
    return this.#count.value - this.#countAtPause;
  }

  /** Of the events that were received, but are no longer kept. */
  get droppedCount(): number {
    return this.#count.value - this.#events.value.length - this.#waiting.value.length;
  }

  /** It spans all gaps so far. */
  get gap(): ReadonlySignal<Gap | undefined> {
    return this.#gap;
  }

  /**
   * Notes a new connection.
   * @param revisions  those that the member has now
   * @returns the revision from which to watch: where the last connection ended, if possible
   */
  connect({ oldest, newest }: { readonly oldest: number; readonly newest: number }): number {
    const wanted = this.#next ?? newest + 1;
    // A compaction may have removed the deletes of its own revision.
    const first = Math.min(newest + 1, Math.max(wanted, oldest + 1, newest + 1 - MAX_MISSED_REVISIONS));
    if (first > wanted) this.#gap.value = { first: this.#gap.peek()?.first ?? wanted, last: first - 1 };
    this.#connectedAt = newest;
    this.#next = first;
    return first;
  }

  /** Notes that all events up to a revision have arrived, so that a quiet range has no gap where it was followed. */
  advance(revision: number): void {
    this.#next = Math.max(this.#next ?? 0, revision + 1);
  }

  /** @param events  of whole revisions, in the order of their revisions */
  add(events: readonly KeyEvent[], time: Date = new Date()): void {
    this.#count.value += events.length;
    const target = this.#isPaused.value ? this.#waiting : this.#events;
    const logged = events.map(
      (event): LoggedEvent => ({ ...event, time, isLate: event.kv.modRevision <= this.#connectedAt }),
    );
    this.#next = events.at(-1)!.kv.modRevision + 1;
    target.value = newestOf([...logged.reverse(), ...target.value]);
  }

  pause(): void {
    this.#countAtPause = this.#count.value;
    this.#isPaused.value = true;
  }

  resume(): void {
    this.#isPaused.value = false;
    this.#events.value = newestOf([...this.#waiting.value, ...this.#events.value]);
    this.#waiting.value = [];
  }
}

function newestOf(events: readonly LoggedEvent[]): readonly LoggedEvent[] {
  let bytes = 0;
  return events.slice(0, MAX_EVENTS).filter(({ kv }) => {
    bytes += kv.value.length;
    return bytes - kv.value.length < MAX_BYTES;
  });
}

/** Whether each word of a text is in the key or the value. Upper and lower case are equal. */
export function containsText({ kv: { key, value } }: KeyEvent, text: string): boolean {
  const name = showKey(key).toLowerCase();
  const missing = searchWordsOf(text).filter((word) => !name.includes(word));
  if (missing.length === 0) return true;
  const content = decodeText(value)?.toLowerCase() ?? '';
  return missing.every((word) => content.includes(word));
}

/** One JSON object per event, oldest first. A value that is not UTF-8 is in `valueBase64`. */
export function exportEvents(events: readonly LoggedEvent[]): string {
  return events
    .toReversed()
    .map(({ type, kv, time }) => {
      const text = decodeText(kv.value);
      const bytes = text === undefined && { valueBase64: btoa(fromBytes(kv.value)) };
      const value = type === 'put' ? { value: text ?? null, ...bytes } : {};
      return `${JSON.stringify({ time, revision: kv.modRevision, type, key: showKey(kv.key), ...value })}\n`;
    })
    .join('');
}
