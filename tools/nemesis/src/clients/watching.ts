import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, isEtcdError, type KeyEvent, type RangeCache, type ResetEvent, type Watch } from '@kontiki/client';
import type { WatchAnswer, WatchEvent, WatchTrace } from '@kontiki/sim';
import type { Random } from '@kontiki/std';
import { type Entry, printChange } from '../check/index.js';
import type { CompactionGap, ObservedKeys } from './evidence.js';
import { entriesOf, entryOf } from './record.js';

export interface WatcherOptions {
  readonly name: string;
  readonly client: Client;
  readonly prefix: string;
  readonly random: Random;
  readonly onCompacted: 'throw' | 'resync';
  /** The first revision to receive. */
  readonly from: number;
  /** Returns the latest revision for which a compaction was requested. */
  requestedCompaction(): number;
}

/** Reads a watch at varying speed, and continues after each gap that it reports. */
export class Watcher {
  readonly prefix: string;
  readonly #options: WatcherOptions;
  readonly #done: Promise<void>;
  #watch: Watch<KeyEvent | ResetEvent> | undefined;
  #running = true;
  #from: number;
  #answers: WatchAnswer[] = [];
  /** The watches that ended at a gap. */
  #ended: WatchTrace[] = [];
  readonly gaps: CompactionGap[] = [];
  readonly resets: ObservedKeys[] = [];
  readonly faults: unknown[] = [];
  events = 0;
  /** It has everything below this revision. */
  next: number;

  constructor(options: WatcherOptions) {
    this.#options = options;
    this.prefix = options.prefix;
    this.#from = options.from;
    this.next = options.from;
    this.#done = this.#run();
  }

  /** The events since the last call, up to a revision. */
  takeTraces(revision: number): readonly WatchTrace[] {
    const upTo = this.#answers.filter(({ headerRevision }) => headerRevision <= revision);
    const traces = [...this.#ended, this.#trace(upTo, revision)];
    this.#answers = this.#answers.slice(upTo.length);
    this.#from = Math.max(this.#from, revision + 1);
    this.#ended = [];
    return traces;
  }

  async close(): Promise<void> {
    this.#running = false;
    await this.#watch?.close();
    await this.#done;
  }

  async #run(): Promise<void> {
    const { client, prefix, random, onCompacted } = this.#options;
    while (this.#running) {
      const buffer = 1 + random.int(200);
      const options = { from: this.next, onCompacted, buffer, progress: random.int(2) === 0 };
      this.#watch = client.watch({ prefix }, options) as Watch<KeyEvent | ResetEvent>;
      try {
        for await (const { revision, events } of this.#watch.batches()) {
          this.#take(revision, events);
          if (random.int(20) === 0) await sleep(random.int(400));
        }
      } catch (error) {
        if (isEtcdError(error, 'COMPACTED')) {
          this.#gap(error.compactRevision ?? this.#options.requestedCompaction(), error.compactRevision);
        } else {
          this.faults.push(error);
          await sleep(100);
        }
      }
    }
  }

  #take(revision: number, events: readonly (KeyEvent | ResetEvent)[]): void {
    this.events += events.length;
    const [first] = events;
    if (first?.type === 'reset') {
      const { name, prefix } = this.#options;
      this.resets.push({ by: `${name}, reset`, prefix, revision, atLeast: this.next, entries: entriesOf(first.kvs) });
      this.#gap(revision + 1, undefined);
      return;
    }
    this.#answers.push({ headerRevision: revision, events: (events as readonly KeyEvent[]).map(eventOf) });
    this.next = Math.max(this.next, revision + 1);
  }

  /** The next watch begins at a later revision than requested. */
  #gap(from: number, compactRevision: number | undefined): void {
    const { name: by, requestedCompaction } = this.#options;
    this.gaps.push({ by, next: this.next, compactRevision, requestedCompaction: requestedCompaction() });
    this.#ended.push(this.#trace(this.#answers, this.next - 1));
    this.#answers = [];
    this.#from = from;
    this.next = from;
  }

  #trace(answers: readonly WatchAnswer[], completeTo: number): WatchTrace {
    const { name, prefix } = this.#options;
    return { name, start: prefix, end: `${prefix}\u{10ffff}`, sessions: [{ from: this.#from, answers }], completeTo };
  }
}

/** A replica, and a copy that is built from its change events. */
export class Mirror {
  readonly name: string;
  readonly prefix: string;
  readonly replica: RangeCache;
  readonly #keys: Map<string, Entry>;
  readonly #done: Promise<void>;
  /** The error that ended it. */
  fault: unknown;

  constructor(name: string, prefix: string, replica: RangeCache) {
    this.name = name;
    this.prefix = prefix;
    this.replica = replica;
    this.#keys = entriesOf(replica.values());
    this.#done = this.#follow(replica.changes());
  }

  view(atLeast = 0): ObservedKeys {
    const { prefix, replica } = this;
    return { by: this.name, prefix, revision: replica.revision, atLeast, entries: entriesOf(replica.values()) };
  }

  /** The content of the copy, once there are no more changes. */
  followed(revision: number): ObservedKeys {
    return { by: `${this.name}, followed`, prefix: this.prefix, revision, atLeast: 0, entries: new Map(this.#keys) };
  }

  async close(): Promise<void> {
    await this.replica.close();
    await this.#done;
  }

  async #follow(changes: AsyncIterable<KeyEvent>): Promise<void> {
    try {
      for await (const event of changes) {
        if (event.type === 'delete') this.#keys.delete(event.key);
        else this.#keys.set(event.key, entryOf(event.kv));
      }
    } catch (error) {
      this.fault = error;
    }
  }
}

function eventOf(event: KeyEvent): WatchEvent {
  const { key, revision } = event;
  const text =
    event.type === 'put'
      ? printChange({ type: 'put', key, entry: entryOf(event.kv) })
      : printChange({ type: 'delete', key, modRevision: revision });
  return { revision, key, text };
}
