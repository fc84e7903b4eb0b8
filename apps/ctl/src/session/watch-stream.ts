import type { MessageStream } from '@kontiki/client';
import { type DeepPartial, rpc } from '@kontiki/proto';
import type { Host } from '../host.js';
import { CallError, toCallError } from './call-error.js';
import { failedWith } from './error-kinds.js';
import type { Session } from './session.js';

const { path } = rpc.WatchDefinition.methods.watch;
const RETRY_MS = 100;

/** Called with every response, also with the one that ends the watch. */
export type OnResponse = (response: rpc.WatchResponse) => Promise<void> | void;

interface Watcher {
  readonly request: DeepPartial<rpc.WatchCreateRequest>;
  readonly onResponse: OnResponse;
  readonly end: () => void;
  /** Where it goes on when the stream has to be opened again. */
  nextRevision: number;
}

/**
 * Watches on one stream. It is opened again when it breaks, and each watch goes on where it was.
 *
 * The server confirms watches in the order in which they were asked for: `#unconfirmed` is that queue.
 */
export class WatchStream {
  readonly #session: Session;
  readonly #sleep: Host['sleep'];
  readonly #watchers: Map<bigint, Watcher> = new Map();
  #unconfirmed: Watcher[] = [];
  #stream: MessageStream | undefined;
  #running: Promise<void> | undefined;
  #hasNewLogin = false;

  constructor(session: Session, { sleep }: Pick<Host, 'sleep'>) {
    this.#session = session;
    this.#sleep = sleep;
  }

  /** Resolves when the server has ended the watch. @throws CallError when it cannot be watched at all */
  watch(request: DeepPartial<rpc.WatchCreateRequest>, onResponse: OnResponse): Promise<void> {
    const ended = new Promise<void>((end) => {
      const watcher: Watcher = { request, onResponse, end, nextRevision: request.startRevision ?? 0 };
      this.#unconfirmed.push(watcher);
      if (this.#stream !== undefined) this.#create(watcher);
    });
    this.#running ??= this.#run();
    return Promise.race([ended, this.#running]);
  }

  /** Asks the server how far the watches are; the answer comes as a response without events. */
  requestProgress(): void {
    this.#send({ $case: 'progressRequest', value: {} });
  }

  async #run(): Promise<void> {
    for (;;) {
      const stream = await this.#session.stream(path);
      this.#stream = stream;
      this.#unconfirmed = [...this.#watchers.values(), ...this.#unconfirmed];
      this.#watchers.clear();
      for (const watcher of this.#unconfirmed) this.#create(watcher);
      await this.#receiveAll(stream);
      this.#stream = undefined;
      await this.#sleep(RETRY_MS);
    }
  }

  /** Resolves when the stream must be opened again. */
  async #receiveAll(stream: MessageStream): Promise<void> {
    for (let messages = await next(stream); messages !== undefined; messages = await next(stream)) {
      for (const message of messages) {
        const response = rpc.WatchResponse.decode(message);
        if (response.created) {
          // If a new login has not helped, the refusal is final.
          this.#hasNewLogin =
            !this.#hasNewLogin && (await this.#session.renewLoginAfter(new CallError(response.cancelReason)));
          if (this.#hasNewLogin) return stream.cancel();
        }
        await this.#receive(response);
      }
    }
  }

  async #receive(response: rpc.WatchResponse): Promise<void> {
    if (response.created) {
      const watcher = this.#unconfirmed.shift();
      if (watcher === undefined) return;
      this.#watchers.set(response.watchId, watcher);
      if (!response.canceled) {
        // Without a revision of its own it has begun behind this one.
        if (watcher.nextRevision === 0) watcher.nextRevision = (response.header?.revision ?? 0) + 1;
        return;
      }
    }
    // Progress that was asked for is that of all watches.
    const isForAll = response.watchId === -1n && !response.canceled;
    const watchers = isForAll ? [...this.#watchers.values()] : [this.#watchers.get(response.watchId)];
    for (const watcher of watchers) {
      if (watcher === undefined) continue;
      const last = response.events.at(-1)?.kv?.modRevision;
      if (last !== undefined) watcher.nextRevision = last + 1;
      await watcher.onResponse({ ...response, created: false });
      if (!response.canceled) continue;
      this.#watchers.delete(response.watchId);
      watcher.end();
    }
  }

  #create({ request, nextRevision }: Watcher): void {
    this.#send({ $case: 'createRequest', value: { ...request, startRevision: nextRevision } });
  }

  #send(requestUnion: DeepPartial<rpc.WatchRequest>['requestUnion']): void {
    this.#stream?.send(rpc.WatchRequest.encode(rpc.WatchRequest.create({ requestUnion })).finish());
  }
}

/** What has arrived; undefined: the stream has ended, in whatever way. @throws CallError when another one would end like it */
async function next(stream: MessageStream): Promise<readonly Uint8Array[] | undefined> {
  try {
    return await stream.receive();
  } catch (error) {
    const failure = toCallError(error);
    if (failedWith(failure, 'needs-login', 'wrong-credentials')) throw failure;
    return undefined;
  }
}
