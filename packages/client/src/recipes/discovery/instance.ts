import { type Codec, json } from '../../typed/codec.js';
import type { LeaseId } from '../../values/ids.js';

/** An instance of a service. */
export interface Instance {
  /** `10.0.0.1:8080`, `[::1]:8080` */
  readonly address: string;
  /** Additional information for clients. Must be valid JSON. */
  readonly metadata?: unknown;
}

/** The value of an instance's key, which belongs to the worker whose lease it has. */
export interface Listing extends Instance {
  /** The leases of the other workers with this address. */
  readonly standbys?: readonly LeaseId[] | undefined;
  /** The worker is about to remove the key, and asks the others to take it over. */
  readonly isLeaving?: true | undefined;
}

/** The format of etcd's client, so that its resolver can be used, too. That ignores the last two fields. */
const ENDPOINTS = /* @__PURE__ */ json<{
  readonly Op: number;
  readonly Addr: string;
  readonly Metadata: unknown;
  readonly Standbys?: readonly string[] | undefined;
  readonly Leaving?: true | undefined;
}>();

export const instances: Codec<Instance> = {
  encode: (instance) => listings.encode(instance),
  decode: (value) => {
    const { Addr: address, Metadata: metadata } = ENDPOINTS.decode(value);
    if (typeof address !== 'string') throw new TypeError('an instance has an address');
    return { address, metadata: metadata ?? undefined };
  },
};

export const listings: Codec<Listing> = {
  encode: ({ address, metadata = null, standbys, isLeaving }) => {
    const ids = standbys?.length ? standbys.map(String) : undefined;
    return ENDPOINTS.encode({ Op: 0, Addr: address, Metadata: metadata, Standbys: ids, Leaving: isLeaving });
  },
  decode: (value) => {
    const { Standbys: ids, Leaving: isLeaving } = ENDPOINTS.decode(value);
    return { ...instances.decode(value), standbys: ids?.map((id) => BigInt(id) as LeaseId), isLeaving };
  },
};
