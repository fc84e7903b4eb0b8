import { HeaderField } from '../header.js';
import { BatchSplitter } from './batch-splitter.js';
import { WatchIdTable } from './watch-id-table.js';
import type { WatchSessionOptions, WatchSource, WatchStream } from './watch-ports.js';
import { WatchResponseEncoder } from './watch-response-encoder.js';
import { WatchSession } from './watch-session.js';

export interface WatchStreamsOptions extends Omit<WatchSessionOptions, 'encoder' | 'watchIds' | 'splitter'> {
  /**
   * Sends one response for each revision, as etcd does, unless the watcher or its stream has a backlog. No header then
   * covers events that are still to come. The responses of one batch are written together, also after a write has returned false.
   * Default: one response for each batch of the store.
   */
  readonly responsePerRevision?: boolean;
  /** Gauge of the open streams. */
  readonly streams: { add(amount: number): void };
}

/** All watch streams of a member. They share encoded responses, and are checked again after changes of their users. */
export class WatchStreams {
  readonly #source: WatchSource;
  readonly #options: WatchStreamsOptions & WatchSessionOptions;
  readonly #sessions = new Set<WatchSession>();

  constructor(source: WatchSource, options: WatchStreamsOptions) {
    this.#source = source;
    this.#options = {
      ...options,
      encoder: new WatchResponseEncoder(new HeaderField(source)),
      watchIds: new WatchIdTable(),
      splitter: options.responsePerRevision === true ? new BatchSplitter(source) : undefined,
    };
    source.auth.onChange((concerns) => {
      for (const session of this.#sessions) {
        const user = session.stream.admission.by?.user;
        if (user === undefined || concerns(user)) session.recheckPermissions();
      }
    });
  }

  /**
   * Sends a progress notification to each synced watcher that has asked for them. Call it before the streams are closed:
   * the client of a quiet watcher then resumes at the current revision, instead of one that may be compacted.
   */
  notifyProgress(): void {
    for (const session of this.#sessions) session.notifyProgress();
  }

  /** Serves a stream until the client disconnects; a half-close does not end it. Rejects with the error that ends it earlier. */
  async serve(stream: WatchStream): Promise<void> {
    const session = new WatchSession(this.#source, this.#options, stream);
    this.#options.streams.add(1);
    this.#sessions.add(session);
    try {
      await session.run();
    } finally {
      this.#options.streams.add(-1);
      this.#sessions.delete(session);
    }
  }
}
