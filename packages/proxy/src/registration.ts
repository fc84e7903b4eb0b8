import { hostname } from 'node:os';
import { rpc } from '@kontiki/proto';
import { type Clock, type Logger, prefixEnd, type Timer } from '@kontiki/std';
import type { Upstream } from './upstream.js';

export interface RegistrationOptions {
  readonly upstream: Upstream;
  /** `--advertise-client-url`. */
  readonly address: string;
  /** `--resolver-prefix`; empty if the proxy is not registered. */
  readonly prefix: string;
  readonly ttlSeconds: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

const { put, range } = rpc.KVDefinition.methods;
const { leaseGrant } = rpc.LeaseDefinition.methods;
const TIMEOUT_MS = 5000;

/**
 * Names this proxy, and the others with the same prefix, to clients that ask for the members of the cluster. Keys and
 * values are those of etcd's proxy.
 */
export class Registration {
  readonly #options: RegistrationOptions;
  readonly #timer: Timer | undefined;
  #members: readonly rpc.Member[];

  constructor(options: RegistrationOptions) {
    this.#options = options;
    const { address, prefix, ttlSeconds, clock } = options;
    this.#members = address === '' ? [] : [memberOf(hostname(), address)];
    if (prefix === '' || ttlSeconds <= 0 || address === '') return;
    void this.#register();
    // A lease for each round: after a failure there is nothing to be renewed.
    this.#timer = clock.every((ttlSeconds * 1000) / 3, () => void this.#register());
  }

  /** Empty if clients get the members themselves. */
  get members(): readonly rpc.Member[] {
    return this.#members;
  }

  stop(): void {
    this.#timer?.cancel();
  }

  async #register(): Promise<void> {
    const { upstream, address, prefix, ttlSeconds, logger } = this.#options;
    const options = { timeoutMs: TIMEOUT_MS };
    try {
      const grant = rpc.LeaseGrantRequest.encode(rpc.LeaseGrantRequest.create({ TTL: ttlSeconds })).finish();
      const { ID: lease } = rpc.LeaseGrantResponse.decode(await upstream.unary(leaseGrant.path, grant, options));
      const value = JSON.stringify({ Op: 0, Addr: address, Metadata: JSON.stringify({ name: hostname() }) });
      const own = { key: Buffer.from(`${prefix}/${address}`), value: Buffer.from(value), lease };
      await upstream.unary(put.path, rpc.PutRequest.encode(rpc.PutRequest.create(own)).finish(), options);
      const key = Buffer.from(`${prefix}/`);
      const all = rpc.RangeRequest.encode(rpc.RangeRequest.create({ key, rangeEnd: prefixEnd(key)! })).finish();
      const { kvs } = rpc.RangeResponse.decode(await upstream.unary(range.path, all, options));
      this.#members = kvs.flatMap((kv) => registeredMember(kv.value));
    } catch (error) {
      logger.warn('failed to register this proxy', { prefix, error: String(error) });
    }
  }
}

function registeredMember(value: Uint8Array): readonly rpc.Member[] {
  try {
    const { Addr, Metadata } = JSON.parse(Buffer.from(value).toString()) as { Addr: string; Metadata: string };
    return [memberOf((JSON.parse(Metadata) as { name: string }).name, Addr)];
  } catch {
    // Written by something else.
    return [];
  }
}

function memberOf(name: string, address: string): rpc.Member {
  return rpc.Member.create({ name, clientURLs: [address] });
}
