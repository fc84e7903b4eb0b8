import type { Client } from '@kontiki-tools/harness';
import { answered, randomValue, revisionOf } from '../key-space.js';
import type { ApiServer, Resource } from './api-server.js';

export const POD_BYTES = 4000;
const NODE_BYTES = 500;
const EVENT_BYTES = 600;
const NAMESPACES = 200;
/** Longer than any run. */
const EVENT_TTL_SECONDS = 86_400;
const NOISE = randomValue(2 ** 20);

export interface ObjectCounts {
  readonly nodes: number;
  readonly pods: number;
}

/** The objects of a Kubernetes cluster, and the mix of writes to them: 60 % leases of nodes, 30 % pods, 10 % events. */
export class KubernetesObjects {
  readonly #nodes: Collection;
  readonly #pods: Collection;
  readonly #lease: bigint;
  #writes = 0;

  private constructor({ nodes, pods }: ObjectCounts, lease: bigint) {
    this.#nodes = new Collection('leases/kube-node-lease/pool', nodes, NODE_BYTES);
    this.#pods = new Collection('pods/team', pods, POD_BYTES);
    this.#lease = lease;
  }

  /** Creates nodes and pods, with `lanes` requests in flight. */
  static async create(
    client: Client,
    { apiServer, lanes, ...counts }: ObjectCounts & { readonly apiServer: ApiServer; readonly lanes: number },
  ): Promise<KubernetesObjects> {
    const objects = new KubernetesObjects(
      counts,
      answered(await client.lease.leaseGrant({ TTL: EVENT_TTL_SECONDS })).ID,
    );
    await objects.#nodes.fill(apiServer, lanes);
    await objects.#pods.fill(apiServer, lanes);
    return objects;
  }

  /** Makes the next write of the mix. */
  async write(apiServer: ApiServer): Promise<{ readonly resource: Resource; readonly revision: number }> {
    const i = this.#writes++;
    if (i % 10 < 6) return { resource: 'leases', revision: await this.#nodes.updateAny(apiServer) };
    if (i % 10 < 9) return { resource: 'pods', revision: await this.#pods.updateAny(apiServer) };
    const event = { key: keyIn('events/team', i), modRevision: 0, lease: this.#lease };
    return { resource: 'events', revision: await apiServer.update(event, noise(EVENT_BYTES)) };
  }
}

/** @returns a function that compacts what was history at its previous call, as an API server does */
export function compactor(client: Client): () => Promise<void> {
  let [compacted, compactable] = [0, 0];
  return async () => {
    const revision = compactable;
    compactable = await revisionOf(client);
    if (revision <= compacted) return;
    compacted = revision;
    answered(await client.kv.compact({ revision }));
  };
}

/** The objects of one resource, at 8 bytes each. */
class Collection {
  readonly #folder: string;
  readonly #bytes: number;
  readonly #modRevisions: Float64Array;
  /** The latest update of each object that has any in flight. */
  readonly #busy = new Map<number, Promise<number>>();

  constructor(folder: string, count: number, bytes: number) {
    this.#folder = folder;
    this.#bytes = bytes;
    this.#modRevisions = new Float64Array(Math.ceil(count));
  }

  async fill(apiServer: ApiServer, lanes: number): Promise<void> {
    const rest = this.#modRevisions.keys();
    const lane = async (): Promise<void> => {
      for (const index of rest) await this.#update(apiServer, index);
    };
    await Promise.all(Array.from({ length: lanes }, lane));
  }

  /** Updates a random object, after its updates in flight. @returns the revision */
  async updateAny(apiServer: ApiServer): Promise<number> {
    const index = Math.floor(Math.random() * this.#modRevisions.length);
    const send = (): Promise<number> => this.#update(apiServer, index);
    const update = this.#busy.get(index)?.then(send) ?? send();
    this.#busy.set(index, update);
    const revision = await update;
    if (this.#busy.get(index) === update) this.#busy.delete(index);
    return revision;
  }

  async #update(apiServer: ApiServer, index: number): Promise<number> {
    const object = { key: keyIn(this.#folder, index), modRevision: this.#modRevisions[index]! };
    return (this.#modRevisions[index] = await apiServer.update(object, noise(this.#bytes)));
  }
}

function keyIn(folder: string, index: number): Uint8Array {
  return Buffer.from(`/registry/${folder}-${index % NAMESPACES}/object-${index}`, 'latin1');
}

function noise(bytes: number): Uint8Array {
  const at = Math.floor(Math.random() * (NOISE.length - bytes));
  return NOISE.subarray(at, at + bytes);
}
