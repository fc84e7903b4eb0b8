import { setTimeout as sleep } from 'node:timers/promises';
import type { WatchAnswer, WatchTrace } from '@kontiki/sim';
import { type Client, poll } from '@kontiki-tools/harness';
import { type Change, type Commit, changeOf, eventOf, rangeOf, type Violation } from '../check/index.js';

/** The part of a member that a watcher needs. */
export interface WatchedServer {
  readonly name: string;
  connect(): Client;
}

/**
 * A watcher at one server that reconnects: after each disconnection it resumes after the last revision it received, as
 * the API documents.
 */
export class Watcher {
  readonly name: string;
  readonly member: WatchedServer;
  readonly #prefix: string;
  readonly #single: boolean;
  #next: number;
  #sessions: { readonly from: number; readonly answers: WatchAnswer[] }[] = [];
  #client: Client | undefined;
  #running = true;
  readonly #done: Promise<void>;
  /** Unexpected cancellations and failures. */
  readonly faults: string[] = [];
  events = 0;

  /** @param prefix the prefix of its keys, or with `single` its only key */
  constructor(member: WatchedServer, prefix: string, from: number, single = false) {
    this.#single = single;
    this.member = member;
    this.name = `${prefix === '' ? 'all' : prefix} from ${from} at ${member.name}`;
    this.#prefix = prefix;
    this.#next = from;
    this.#done = this.#run();
  }

  /** It has received all events of its range below this revision. */
  get next(): number {
    return this.#next;
  }

  /** Whether it has received the last event of a history that is in its range. */
  hasCaughtUp(log: readonly Commit[]): boolean {
    const isInRange = ({ key }: Change): boolean =>
      this.#single ? key === this.#prefix : key.startsWith(this.#prefix);
    return this.#next > (log.findLast(({ changes }) => changes.some(isInRange))?.revision ?? 0);
  }

  /** The events since the last call, up to a revision; later ones belong to the next trace. */
  takeTrace(completeTo: number): WatchTrace {
    const start = this.#prefix;
    const end = this.#single ? undefined : `${start}\u{10ffff}`;
    const later: WatchAnswer[] = [];
    const sessions = this.#sessions.map(({ from, answers }) => ({
      from,
      answers: answers.flatMap(({ headerRevision, events }) => {
        const behind = events.filter(({ revision }) => revision > completeTo);
        if (behind.length > 0) later.push({ headerRevision, events: behind });
        const upTo = events.filter(({ revision }) => revision <= completeTo);
        return upTo.length > 0 || events.length === 0 ? [{ headerRevision, events: upTo }] : [];
      }),
    }));
    this.#sessions = [{ from: completeTo + 1, answers: later }];
    return { name: this.name, start, end, sessions, completeTo };
  }

  async close(): Promise<void> {
    this.#running = false;
    this.#client?.close();
    await this.#done;
  }

  async #run(): Promise<void> {
    while (this.#running) {
      const client = this.member.connect();
      this.#client = client;
      this.#sessions.push({ from: this.#next, answers: [] });
      let broken = false;
      const stream = client.watch((response) => {
        if (broken || !this.#running) return;
        if (response.canceled) {
          this.faults.push(
            `cancelled at ${this.#next}: compacted ${response.compactRevision}, ${response.cancelReason}`,
          );
          broken = true;
          stream.cancel();
          return;
        }
        if (response.created) return;
        this.#take(response.header?.revision ?? 0, response.events.map(changeOf));
      });
      const value = { ...rangeOf(this.#prefix, this.#single), startRevision: this.#next, progressNotify: true };
      stream.send({ requestUnion: { $case: 'createRequest', value } });
      await stream.ended;
      client.close();
      if (this.#running) await sleep(100);
    }
  }

  #take(headerRevision: number, changes: readonly Change[]): void {
    const events = changes.map(eventOf);
    this.events += events.length;
    this.#sessions.at(-1)!.answers.push({ headerRevision, events });
    for (const { revision } of events) this.#next = Math.max(this.#next, revision + 1);
  }
}

/** Waits until every watcher has received its events, up to a time limit. @returns their unexpected cancellations */
export async function catchUp(watchers: readonly Watcher[], log: readonly Commit[]): Promise<Violation[]> {
  await poll(() => watchers.every((watcher) => watcher.hasCaughtUp(log)), { timeoutMs: 20_000 });
  // Leaves time for repeated or late events.
  await sleep(50);
  return watchers.flatMap(({ name, faults }) =>
    faults.splice(0).map((text) => ({ rule: 'watch', text: `${name}: ${text}` })),
  );
}
