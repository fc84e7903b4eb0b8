import { UnaryCalls } from '../client/calls.js';
import type { Target } from '../client/connection.js';
import { type Watched, Watchers } from '../streams/watchers.js';
import { guardedPut, revisionOfSuccess } from './conditional-update.js';

export const RESOURCES = ['leases', 'pods', 'events'] as const;
export type Resource = (typeof RESOURCES)[number];

/** The watch of an API server: all objects of a resource, with previous values. */
function watchOf(resource: Resource): Watched {
  return { key: Buffer.from(`/registry/${resource}/`), rangeEnd: Buffer.from(`/registry/${resource}0`), prevKv: true };
}

/** What an API server knows of one key. */
export interface StoredObject {
  readonly key: Uint8Array;
  /** 0 before it is created. */
  readonly modRevision: number;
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

  /** Watches each resource on a stream of its own, with previous values. */
  async watch(member: Target, onEvent: (revision: number) => void): Promise<void> {
    const streams = RESOURCES.map((resource) => [watchOf(resource)]);
    this.#watchers = await Watchers.open(member, streams, onEvent);
  }

  /** @returns the new revision @throws Error if it is refused: nobody else writes the key */
  update(object: StoredObject, value: Uint8Array): Promise<number> {
    const connection = this.#connections[this.#calls++ % this.#connections.length]!;
    return new Promise((resolve, reject) =>
      connection.call(guardedPut(object.key, object.modRevision, value, object.lease), (message) => {
        const revision = message && revisionOfSuccess(message);
        if (revision === undefined) return reject(new Error(connection.failure ?? 'an update was refused'));
        resolve(revision);
      }),
    );
  }

  close(): void {
    for (const connection of this.#connections) connection.close();
    this.#watchers?.close();
  }
}
