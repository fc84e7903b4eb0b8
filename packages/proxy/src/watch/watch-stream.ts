import { rpc } from '@kontiki/proto';
import type { Timer } from '@kontiki/std';
import { PATIENCE_MS, ResumingStream, type StreamDependencies } from '../resuming-stream.js';
import type { Headers } from '../upstream.js';
import { type Received, WatchUpdate } from './watch-update.js';

/** What watches a range on a {@link WatchStream}. */
export interface Watcher {
  readonly request: rpc.WatchCreateRequest;
  /** It has every event before this revision. 0 until a server has created it. */
  nextRevision: number;
  /** The response of the first server, which has created or rejected it. */
  answered(response: rpc.WatchResponse): void;
  /** May repeat events before {@link nextRevision}. Must advance it. */
  updated(update: WatchUpdate): void;
  /** The server has ended it. */
  canceled(response: rpc.WatchResponse): void;
  /** A server has rejected it after it had been created, for example because its token has expired since. */
  notResumed(response: rpc.WatchResponse): void;
}

export interface WatchStreamOptions {
  readonly metadata: Headers;
  /** All watchers have every event up to the revision of the response. */
  progress(received: Received): void;
  /** Responses are read only after a returned promise has resolved. */
  pause?(): Promise<void> | undefined;
  /** A server is lost. Unless the stream is closed, its watchers continue at the next one. */
  lost?(): void;
  /** The stream has ended for good, with all its watchers. */
  failed(error: unknown): void;
}

/** A watcher at one server. */
interface Registration {
  readonly watcher: Watcher;
  readonly id: bigint;
  readonly startRevision: number;
  isCreated: boolean;
  fragments: Received[];
  /** From the last progress of the whole stream, unless events have followed; else 0. */
  progressRevision: number;
}

/** The id in responses without a watcher: a rejection, or the progress of the whole stream. */
export const NO_WATCHER = -1n;
/** Interval in which a request for progress is repeated, if the proxy may be the reason that it is not answered. */
export const PROGRESS_RETRY_MS = 100;
const { path } = rpc.WatchDefinition.methods.watch;

/** Watchers on one stream to a server. When that is lost, they continue at the next one from where they were. */
export class WatchStream {
  readonly #dependencies: StreamDependencies;
  readonly #options: WatchStreamOptions;
  readonly #stream: ResumingStream;
  readonly #byId = new Map<bigint, Registration>();
  readonly #byWatcher = new Map<Watcher, Registration>();
  /** In the order of their requests, which is that of the responses. Includes watchers that were removed since. */
  #unanswered: Registration[] = [];
  /** Number of those that had been created before. */
  #resuming = 0;
  #lastId = 0n;
  /** Whether a watcher may still be catching up after it was created again. Servers then ignore progress requests. */
  #mayLag = false;
  #isProgressOwed = false;
  #progressTimer: Timer | undefined;
  /** Repeats the request of {@link notifyProgress} until it is answered. */
  #notifyTimer: Timer | undefined;
  /** Requests of {@link notifyProgress} that may still be answered. */
  #notifyRequests = 0;

  constructor(dependencies: StreamDependencies, options: WatchStreamOptions) {
    this.#dependencies = dependencies;
    this.#options = options;
    const { metadata } = options;
    this.#stream = new ResumingStream(dependencies, {
      path,
      metadata,
      // Like a member that is cut off from the others, the proxy keeps streams that do not require a leader.
      patienceMs: metadata['hasleader'] === 'true' ? PATIENCE_MS : Number.POSITIVE_INFINITY,
      lost: () => this.#lost(),
      resumed: () => this.#resume(),
      received: (message) => {
        this.#received({ message, response: rpc.WatchResponse.decode(message) });
        return options.pause?.();
      },
      failed: (error) => {
        this.close();
        options.failed(error);
      },
    });
  }

  get size(): number {
    return this.#byWatcher.size;
  }

  /** Whether the server that the stream is connected to has created the watcher. */
  isLive(watcher: Watcher): boolean {
    return this.#byWatcher.get(watcher)?.isCreated === true;
  }

  /** Creates a watcher as it was requested, or continues one from its next revision. */
  add(watcher: Watcher): void {
    const { request, nextRevision } = watcher;
    // One revision early: a watcher of a revision that does not exist yet gets no progress until the next write.
    this.#register(watcher, Math.max(request.startRevision, nextRevision - 1));
  }

  remove(watcher: Watcher): void {
    const registration = this.#byWatcher.get(watcher);
    if (registration === undefined) return;
    this.#forget(registration);
    this.#send({ $case: 'cancelRequest', value: { watchId: registration.id } });
  }

  /** As at a server, there is no response while a watcher lacks events that its client has asked for. */
  requestProgress(): void {
    if (this.size === 0) return;
    this.#isProgressOwed = true;
    this.#send({ $case: 'progressRequest', value: {} });
    this.#repeatProgressRequest();
  }

  /**
   * Sends one progress notification to each watcher that has asked for them, as soon as the server confirms that the
   * stream has all events up to its revision.
   */
  notifyProgress(): void {
    if (![...this.#byWatcher.keys()].some(({ request }) => request.progressNotify)) return;
    const request = (): void => {
      this.#notifyRequests++;
      this.#send({ $case: 'progressRequest', value: {} });
    };
    this.#notifyTimer ??= this.#dependencies.clock.every(PROGRESS_RETRY_MS, request);
    request();
  }

  /** Resolves when few enough requests wait to be sent. */
  drained(): Promise<void> {
    return this.#stream.drained();
  }

  close(): void {
    this.#progressTimer?.cancel();
    this.#notifyTimer?.cancel();
    this.#stream.close();
  }

  #register(watcher: Watcher, startRevision: number): void {
    const id = ++this.#lastId;
    const registration = { watcher, id, startRevision, isCreated: false, fragments: [], progressRevision: 0 };
    this.#byId.set(id, registration);
    this.#byWatcher.set(watcher, registration);
    this.#unanswered.push(registration);
    if (watcher.nextRevision > 0) {
      this.#resuming++;
      this.#mayLag = true;
    }
    this.#send({ $case: 'createRequest', value: { ...watcher.request, watchId: id, startRevision } });
  }

  #forget({ id, watcher }: Registration): void {
    this.#byId.delete(id);
    this.#byWatcher.delete(watcher);
    if (this.size === 0) this.#isProgressOwed = false;
  }

  #send(requestUnion: rpc.WatchRequest['requestUnion']): void {
    this.#stream.send(rpc.WatchRequest.encode({ requestUnion }).finish());
  }

  #repeatProgressRequest(): void {
    if (!this.#mayLag) return;
    this.#progressTimer ??= this.#dependencies.clock.after(PROGRESS_RETRY_MS, () => {
      this.#progressTimer = undefined;
      if (this.#isProgressOwed) this.requestProgress();
    });
  }

  #lost(): void {
    for (const registration of this.#byId.values()) {
      const { watcher, progressRevision } = registration;
      registration.isCreated = false;
      if (progressRevision > 0) watcher.nextRevision = Math.max(watcher.nextRevision, progressRevision + 1);
    }
    this.#options.lost?.();
  }

  #resume(): void {
    const watchers = [...this.#byWatcher.keys()];
    this.#byId.clear();
    this.#unanswered = [];
    this.#resuming = 0;
    for (const watcher of watchers) this.add(watcher);
    if (this.#isProgressOwed) this.requestProgress();
  }

  #received(received: Received): void {
    const { response } = received;
    if (response.created) return this.#answered(response);
    if (response.watchId === NO_WATCHER) return this.#progress(received);
    const registration = this.#byId.get(response.watchId);
    if (registration === undefined) return;
    if (response.canceled) return this.#canceled(registration, response);
    registration.fragments.push(received);
    if (response.fragment) return;
    registration.progressRevision = 0;
    registration.watcher.updated(new WatchUpdate(registration.fragments.splice(0)));
  }

  /** A rejection does not name its watcher. */
  #answered(response: rpc.WatchResponse): void {
    const registration = this.#unanswered.shift();
    if (registration === undefined) return;
    const { watcher, startRevision } = registration;
    const isResumed = watcher.nextRevision > 0;
    if (isResumed) this.#resuming--;
    if (!this.#byId.has(registration.id)) return;
    if (response.canceled) this.#forget(registration);
    else registration.isCreated = true;
    if (isResumed) return response.canceled ? watcher.notResumed(response) : undefined;
    if (!response.canceled) watcher.nextRevision = startRevision || (response.header?.revision ?? 0) + 1;
    watcher.answered(response);
  }

  #canceled({ watcher, startRevision }: Registration, response: rpc.WatchResponse): void {
    // Servers keep the id of a compacted watcher until it is cancelled.
    this.remove(watcher);
    const { compactRevision } = response;
    const { nextRevision } = watcher;
    // Only the revision before the one that it needs is compacted.
    if (startRevision < compactRevision && compactRevision <= nextRevision) this.#register(watcher, nextRevision);
    else watcher.canceled(response);
  }

  #progress(received: Received): void {
    // The server did not know all watchers when it responded.
    if (this.#resuming > 0) return this.#repeatProgressRequest();
    const isRequested = this.#isProgressOwed || this.#notifyRequests === 0;
    this.#mayLag = this.#isProgressOwed = false;
    const revision = received.response.header?.revision ?? 0;
    for (const registration of this.#byId.values()) {
      if (registration.isCreated) registration.progressRevision = revision;
    }
    if (this.#notifyTimer !== undefined) this.#notify(new WatchUpdate([received]));
    if (isRequested) this.#options.progress(received);
    else this.#notifyRequests--;
  }

  #notify(update: WatchUpdate): void {
    this.#notifyTimer?.cancel();
    this.#notifyTimer = undefined;
    for (const { watcher, isCreated } of [...this.#byId.values()]) {
      if (isCreated && watcher.request.progressNotify) watcher.updated(update);
    }
  }
}
