import { rpc } from '@kontiki/proto';
import { Connection, type Receiver, type Target } from '../client/connection.js';
import { WatchAccount } from './watch-account.js';

const WATCH = '/etcdserverpb.Watch/Watch';

/** The key or range of a watcher, encoded. */
export interface Watched {
  readonly key: Uint8Array;
  readonly rangeEnd?: Uint8Array;
  readonly prevKv?: boolean;
  readonly startRevision?: number;
}

/** The watchers of one connection, and the check of their events. */
export class Watchers implements Receiver {
  readonly account: WatchAccount;
  /** Set if the connection has failed because a compaction ended a watcher. */
  compactRevision: number | undefined;
  #connection!: Connection;
  /** By `streamId >>> 1`: the number of its first watcher. */
  readonly #first: number[] = [];
  #watchers = 0;
  #created = 0;
  #allCreated!: () => void;

  private constructor(account: WatchAccount) {
    this.account = account;
  }

  /**
   * Opens a connection with a stream for each list and a watcher for each entry; resolves when all are created.
   * @param onEvent  called for every event of every watcher
   */
  static async open(
    target: Target,
    streams: readonly (readonly Watched[])[],
    onEvent: (revision: number) => void,
  ): Promise<Watchers> {
    const count = streams.reduce((sum, { length }) => sum + length, 0);
    const watchers = new Watchers(new WatchAccount(count, onEvent));
    const connection = await Connection.open(target, WATCH, watchers);
    watchers.#connection = connection;
    const created = new Promise<void>((resolve) => {
      watchers.#allCreated = resolve;
    });
    for (const watched of streams) watchers.#stream(watched);
    await Promise.race([created, connection.failed]);
    return watchers;
  }

  get failed(): Promise<never> {
    return this.#connection.failed;
  }

  close(): void {
    this.#connection.close();
  }

  message(streamId: number, bytes: Buffer, start: number, end: number): void {
    if (this.account.take(this.#first[streamId >>> 1]!, bytes, start, end)) return;
    const response = rpc.WatchResponse.decode(bytes.subarray(start, end));
    if (response.compactRevision > 0) this.compactRevision = response.compactRevision;
    if (!response.created || response.canceled) throw new Error(`watcher ${response.watchId} was ended`);
    if (++this.#created === this.#watchers) this.#allCreated();
  }

  ended(streamId: number): void {
    throw new Error(`the server ended watch stream ${streamId}`);
  }

  #stream(watched: readonly Watched[]): void {
    const streamId = this.#connection.call();
    this.#first.push(this.#watchers);
    for (const each of watched) {
      const value = rpc.WatchCreateRequest.fromPartial(each);
      const request = rpc.WatchRequest.fromPartial({ requestUnion: { $case: 'createRequest', value } });
      this.#connection.send(streamId, rpc.WatchRequest.encode(request).finish());
    }
    this.#watchers += watched.length;
  }
}
