import { setTimeout as sleep } from 'node:timers/promises';
import { Client, type ClientTls } from '@kontiki-tools/harness';

const PUT = 0;

export interface WatcherOptions {
  readonly endpoints: readonly string[];
  readonly tls: ClientTls;
  /** Must end with a slash. */
  readonly prefix: string;
  readonly startRevision: number;
  /** Index of the first endpoint. */
  readonly first: number;
  /** From the end of a stream to the next attempt. */
  readonly pauseMs: number;
}

/** Watches a prefix as etcd's Go client does: it requires a leader, and resumes at the next endpoint if its own fails. */
export class ResumingWatcher {
  /** The keys that were put, without the prefix, in the order of their events. */
  readonly names: string[] = [];
  /** Why watches ended, where etcd's client would not have resumed them. */
  readonly errors: string[] = [];
  /** Watches that were created after the first. */
  resumptions = -1;
  readonly #clients: readonly Client[];
  readonly #running: Promise<void>;
  #isStopped = false;

  constructor(options: WatcherOptions) {
    this.#clients = options.endpoints.map((endpoint) => new Client(endpoint, options.tls));
    this.#running = this.#run(options);
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    for (const client of this.#clients) client.close();
    return this.#running;
  }

  async #run({ prefix, startRevision, first, pauseMs }: WatcherOptions): Promise<void> {
    const range = { key: Buffer.from(prefix), rangeEnd: Buffer.from(`${prefix.slice(0, -1)}0`) };
    let next = startRevision;
    for (let attempt = first; !this.#isStopped; attempt++) {
      const stream = this.#clients[attempt % this.#clients.length]!.watch(
        ({ created, canceled, cancelReason, compactRevision, events }) => {
          if (canceled) this.errors.push(cancelReason || `compacted at ${compactRevision}`);
          else if (created) this.resumptions++;
          for (const { type, kv } of events) {
            if (type === PUT) this.names.push(Buffer.from(kv!.key).toString().slice(prefix.length));
            next = kv!.modRevision + 1;
          }
        },
        { metadata: { hasleader: 'true' } },
      );
      stream.send({ requestUnion: { $case: 'createRequest', value: { ...range, startRevision: next } } });
      const { details } = await stream.ended;
      if (details.includes('no leader')) this.errors.push(details);
      await sleep(pauseMs);
    }
  }
}
