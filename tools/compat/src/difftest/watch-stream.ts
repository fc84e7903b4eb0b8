import { rpc } from '@kontiki/proto';
import type { RawAnswer, RawCallOptions, RawClient, RawStream } from '@kontiki-tools/harness';
import type { Identity } from './answer.js';
import type { WatchCreate } from './operation.js';
import { watchCancelMessage, watchKeysMessage, watchProgressMessage } from './requests.js';
import { MasterLog, WatcherLog } from './watch-log.js';

const path = '/etcdserverpb.Watch/Watch';

/** The client methods used here. */
export type Caller = Pick<RawClient, 'unary' | 'duplex' | 'close'>;

/** A watch stream to one server, with the responses of each watcher. */
export class WatchStream {
  /** All watchers of the stream, in order of their requests. */
  readonly watchers: WatcherLog[] = [];
  /** Header revisions of the progress responses for the whole stream. */
  readonly progress: number[] = [];
  readonly faults: string[] = [];
  /** The status of the stream after its end. */
  ended: RawAnswer | undefined;
  readonly #stream: RawStream;
  readonly #identity: Identity;
  readonly #byId = new Map<bigint, WatcherLog>();
  readonly #client: Caller;
  readonly #shown: RawCallOptions;
  #created = 0;

  /** @param shown the credentials of the stream */
  constructor(client: Caller, identity: Identity, shown: RawCallOptions) {
    this.#client = client;
    this.#identity = identity;
    this.#shown = shown;
    this.#stream = client.duplex(path, (bytes) => this.#take(bytes), shown);
    void this.#stream.ended.then((status) => {
      this.ended = status;
    });
  }

  create(operation: WatchCreate, message: Uint8Array, start: bigint, compacted: bigint): WatcherLog {
    const watcher = new WatcherLog(operation, start, compacted);
    this.watchers.push(watcher);
    this.#stream.send(message);
    return watcher;
  }

  /** The active watcher with this id. */
  activeWatcher(id: bigint): WatcherLog | undefined {
    const watcher = this.#byId.get(id);
    return watcher?.live === true ? watcher : undefined;
  }

  cancel(id: bigint): void {
    this.#stream.send(watchCancelMessage(id));
  }

  requestProgress(): void {
    this.#stream.send(watchProgressMessage());
  }

  /** The reason why the same watch would now be rejected for the user of this stream; empty if it would not. */
  async refusalOf({ create }: WatcherLog): Promise<string> {
    const answer = await new Promise<rpc.WatchResponse>((resolve) => {
      const probe = this.#client.duplex(
        path,
        (bytes) => {
          resolve(rpc.WatchResponse.decode(bytes));
          probe.cancel();
        },
        this.#shown,
      );
      probe.send(watchKeysMessage(create.key, create.end));
    });
    return answer.cancelReason;
  }

  close(): void {
    this.#stream.cancel();
  }

  #take(bytes: Uint8Array): void {
    const response = rpc.WatchResponse.decode(bytes);
    if (response.created) {
      const watcher = this.watchers[this.#created++];
      if (watcher === undefined) {
        this.faults.push('a created reply to no request');
        return;
      }
      watcher.take(response, this.#identity);
      if (!response.canceled) this.#byId.set(response.watchId, watcher);
      return;
    }
    const quiet = response.events.length === 0 && !response.canceled;
    if (quiet && response.watchId === -1n) {
      this.progress.push(response.header?.revision ?? 0);
      return;
    }
    const watcher = this.#byId.get(response.watchId);
    if (watcher === undefined) this.faults.push(`a response for watcher ${response.watchId}, which was never created`);
    else watcher.take(response, this.#identity);
  }
}

/** Watches all keys from a revision on, to record the events of the run. */
export class MasterWatch {
  readonly log: MasterLog;
  readonly #stream: RawStream;
  created = false;

  /** @param after the revision before the first event */
  constructor(client: Caller, identity: Identity, after: number, createMessage: Uint8Array, shown: RawCallOptions) {
    this.log = new MasterLog(after);
    const take = (bytes: Uint8Array): void => {
      const response = rpc.WatchResponse.decode(bytes);
      if (response.created) this.created = true;
      this.log.take(response, identity);
    };
    this.#stream = client.duplex(path, take, shown);
    this.#stream.send(createMessage);
  }

  close(): void {
    this.#stream.cancel();
  }
}
