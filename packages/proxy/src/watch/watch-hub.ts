import type { rpc } from '@kontiki/proto';
import { type Timer, toLatin1 } from '@kontiki/std';
import type { StreamDependencies } from '../resuming-stream.js';
import type { Headers } from '../upstream.js';
import { PROGRESS_RETRY_MS, type Watcher, WatchStream } from './watch-stream.js';
import type { WatchUpdate } from './watch-update.js';

/** The watcher of a client, which a server has created on the client's own stream. */
export interface Subscriber extends Pick<Watcher, 'request' | 'nextRevision' | 'canceled'> {
  /** From now on it gets its events from the hub. Must remove it from its own stream. */
  subscribed(): void;
  /** As {@link Watcher.updated}. @returns false if its client reads too slowly, and it has not taken the update */
  offer(update: WatchUpdate): boolean;
  /** The hub no longer serves it. Must continue it on its own stream. */
  unsubscribed(): void;
  /** The stream of the hub has ended for good. */
  failed(error: unknown): void;
}

/** Counts what sharing saves the servers. */
export interface SharingCounts {
  watchers: number;
  events: number;
}

/** Watchers of the same range with the same options. */
interface Group {
  readonly key: string;
  /** Those on their own streams. */
  readonly candidates: Set<Subscriber>;
  readonly subscribers: Set<Subscriber>;
  /** One watcher at the server for all subscribers. */
  shared: Watcher | undefined;
}

/**
 * Replaces equal watchers of clients with the same headers by one at the server.
 *
 * Invariant: a shared watcher begins in the present, and nobody waits for a slow client. So nothing that one client
 * asks for or does reaches another one. No events are kept: a watcher subscribes at a moment when it has all that the
 * shared one has sent.
 */
export class WatchHub {
  readonly #dependencies: StreamDependencies;
  readonly #metadata: Headers;
  readonly #counts: SharingCounts;
  readonly #groups = new Map<string, Group>();
  readonly #groupOf = new Map<Subscriber, Group>();
  #stream: WatchStream | undefined;
  /** Subscribers that return to their own streams at the next progress. */
  readonly #leaving = new Set<Subscriber>();
  #progressTimer: Timer | undefined;
  /** Number of client streams. */
  clients = 0;

  constructor(dependencies: StreamDependencies, metadata: Headers, counts: SharingCounts) {
    this.#dependencies = dependencies;
    this.#metadata = metadata;
    this.#counts = counts;
  }

  /** Makes a watcher a candidate for sharing. */
  add(candidate: Subscriber): void {
    const key = keyOf(candidate.request);
    const group = this.#groups.getOrInsert(key, {
      key,
      candidates: new Set(),
      subscribers: new Set(),
      shared: undefined,
    });
    this.#groupOf.set(candidate, group);
    group.candidates.add(candidate);
    if (group.shared === undefined && group.candidates.size > 1) this.#share(group, candidate.request);
    else this.advanced(candidate);
  }

  /** Subscribes a candidate, if it has got far enough. */
  advanced(candidate: Subscriber): void {
    const group = this.#groupOf.get(candidate);
    if (group?.shared === undefined || !this.#stream!.isLive(group.shared)) return;
    if (candidate.nextRevision < group.shared.nextRevision || !group.candidates.delete(candidate)) return;
    if (group.subscribers.size > 0) this.#counts.watchers++;
    group.subscribers.add(candidate);
    candidate.subscribed();
  }

  /** Forgets a candidate or a subscriber. */
  remove(watcher: Subscriber): void {
    const group = this.#groupOf.get(watcher);
    if (group === undefined) return;
    this.#groupOf.delete(watcher);
    this.#detach(group, watcher);
    group.candidates.delete(watcher);
    if (group.subscribers.size > 0 || group.candidates.size > 1) return;
    this.#stopSharing(group);
    if (group.candidates.size === 0) this.#groups.delete(group.key);
  }

  /**
   * Forgets a candidate, or returns a subscriber to its own stream for good. That waits for the present revision: the
   * one of its last event may have been compacted long ago.
   */
  release(watcher: Subscriber): void {
    if (this.#groupOf.get(watcher)?.subscribers.has(watcher) !== true) return this.remove(watcher);
    this.#leaving.add(watcher);
    if (this.#progressTimer === undefined) this.#requestProgress();
  }

  /** See {@link WatchStream.notifyProgress}. */
  notifyProgress(): void {
    this.#stream?.notifyProgress();
  }

  #requestProgress(): void {
    this.#progressTimer = undefined;
    if (this.#leaving.size === 0) return;
    this.#stream?.requestProgress();
    this.#progressTimer = this.#dependencies.clock.after(PROGRESS_RETRY_MS, () => this.#requestProgress());
  }

  #progress(revision: number): void {
    for (const subscriber of [...this.#leaving]) this.#unsubscribe(subscriber, revision + 1);
  }

  #share(group: Group, request: rpc.WatchCreateRequest): void {
    const dissolve = (): void => {
      for (const subscriber of [...group.subscribers]) this.#unsubscribe(subscriber, shared.nextRevision);
      this.#stopSharing(group);
    };
    const shared: Watcher = {
      request: { ...request, startRevision: 0 },
      nextRevision: 0,
      answered: ({ canceled }) => {
        if (canceled) return dissolve();
        for (const candidate of [...group.candidates]) this.advanced(candidate);
      },
      updated: (update) => this.#distribute(group, shared, update),
      canceled: (response) => {
        // Whether a compaction concerns a subscriber depends on its revision, so the server decides for each.
        if (response.compactRevision === 0) for (const each of [...group.subscribers]) each.canceled(response);
        dissolve();
      },
      notResumed: dissolve,
    };
    group.shared = shared;
    this.#stream ??= new WatchStream(this.#dependencies, {
      metadata: this.#metadata,
      progress: ({ response }) => this.#progress(response.header?.revision ?? 0),
      failed: (error) => this.#failed(error),
    });
    this.#stream.add(shared);
  }

  #distribute({ subscribers }: Group, shared: Watcher, update: WatchUpdate): void {
    if (update.nextRevision < shared.nextRevision) return;
    shared.nextRevision = update.nextRevision;
    this.#counts.events += Math.max(0, subscribers.size - 1) * update.events;
    for (const subscriber of [...subscribers]) {
      if (!subscriber.offer(update)) this.#unsubscribe(subscriber, update.firstRevision);
    }
  }

  /** @param nextRevision  the shared watcher has given it every event before */
  #unsubscribe(subscriber: Subscriber, nextRevision: number): void {
    const group = this.#groupOf.get(subscriber)!;
    subscriber.nextRevision = Math.max(subscriber.nextRevision, nextRevision);
    if (this.#leaving.has(subscriber)) this.remove(subscriber);
    else {
      this.#detach(group, subscriber);
      group.candidates.add(subscriber);
    }
    subscriber.unsubscribed();
  }

  #detach({ subscribers }: Group, subscriber: Subscriber): void {
    this.#leaving.delete(subscriber);
    if (subscribers.delete(subscriber) && subscribers.size > 0) this.#counts.watchers--;
  }

  #stopSharing(group: Group): void {
    if (group.shared === undefined) return;
    this.#stream!.remove(group.shared);
    group.shared = undefined;
    if (this.#stream!.size > 0) return;
    this.#stream!.close();
    this.#stream = undefined;
  }

  #failed(error: unknown): void {
    const groups = [...this.#groups.values()];
    this.#stream = undefined;
    for (const group of groups) group.shared = undefined;
    for (const subscriber of groups.flatMap(({ subscribers }) => [...subscribers])) {
      this.remove(subscriber);
      subscriber.failed(error);
    }
  }
}

function keyOf({ key, rangeEnd, filters, prevKv, progressNotify, fragment }: rpc.WatchCreateRequest): string {
  return JSON.stringify([toLatin1(key), toLatin1(rangeEnd), [...filters].sort(), prevKv, progressNotify, fragment]);
}
