import { UnaryCalls } from '../client/calls.js';
import type { Target } from '../client/connection.js';
import { Watchers } from '../streams/watchers.js';
import { guardedPut, revisionOfSuccess } from './conditional-update.js';

const RESOURCES = ['leases', 'pods', 'events'];

/** What an API server knows of one key. */
export interface StoredObject {
  readonly key: Uint8Array;
  /** 0 before it is created. */
  modRevision: number;
  readonly lease?: bigint;
}

/** Sends what an API server of Kubernetes sends: guarded updates to all members in turn, and watches to one. */
export class ApiServer {
  readonly #connections: readonly UnaryCalls[];
  #watchers: Watchers | undefined;
  #calls = 0;

  private constructor(connections: readonly UnaryCalls[]) {
    this.#connections = connections;
  }

  static async open(members: readonly Target[]): Promise<ApiServer> {
    return new ApiServer(await Promise.all(members.map((member) => UnaryCalls.open(member, '/etcdserverpb.KV/Txn'))));
  }

  /** The number of events that its watches have received. */
  get events(): number {
    return this.#watchers?.account.events ?? 0;
  }

  /** Watches each resource on a stream of its own, with previous values. */
  async watch(member: Target, onEvent: (revision: number) => void): Promise<void> {
    const streams = RESOURCES.map((name) => [
      { key: Buffer.from(`/registry/${name}/`), rangeEnd: Buffer.from(`/registry/${name}0`), prevKv: true },
    ]);
    this.#watchers = await Watchers.open(member, streams, onEvent);
  }

  /** @throws Error if it is refused: nobody else writes the key */
  update(object: StoredObject, value: Uint8Array): Promise<void> {
    const connection = this.#connections[this.#calls++ % this.#connections.length]!;
    return new Promise((resolve, reject) =>
      connection.call(guardedPut(object.key, object.modRevision, value, object.lease), (message) => {
        const revision = message && revisionOfSuccess(message);
        if (revision === undefined) return reject(new Error(connection.failure ?? 'an update was refused'));
        object.modRevision = revision;
        resolve();
      }),
    );
  }

  close(): void {
    for (const connection of this.#connections) connection.close();
    this.#watchers?.close();
  }
}
