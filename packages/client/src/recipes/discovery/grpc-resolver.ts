import { messageOf, type Timer, warnOnce } from '@kontiki/std';
import { check } from '../../arguments.js';
import { EtcdError } from '../../errors.js';
import { NAMESPACE, type Namespace } from '../../kv/namespace.js';
import type { RangeCache } from '../../watch/range-cache.js';
import { retryUntilRepaired } from '../base/retry-until-answered.js';
import { discover } from './discover.js';
import type { Instance } from './instance.js';

/** The required part of the name resolver interface of `@grpc/grpc-js` 1.14, compatible by structure. */

/**
 * A channel gets all addresses with each change, so many registrations would take quadratic time. After each list, further
 * changes are collected for a time that grows with its length.
 */
const REST = { addressesPerMs: 10, maxMs: 1000 };

/** Called with all addresses after changes. */
export type GrpcResolverListener = (
  endpoints: {
    readonly ok: true;
    readonly value: { addresses: { host: string; port: number }[] }[];
  },
  attributes: { [key: string]: unknown },
  serviceConfig: null,
  note: string,
) => boolean;

/** Resolves one name for one channel. */
export interface GrpcResolver {
  /** Requests an update. */
  updateResolution(): void;
  /** Called when the channel is closed or becomes idle. `updateResolution` starts it again. */
  destroy(): void;
}

/** The argument of `registerResolver`. */
export interface GrpcResolverConstructor {
  new (target: { readonly path: string }, listener: GrpcResolverListener, options: object): GrpcResolver;
  /** The service name, used as `:authority`. */
  getDefaultAuthority(target: { readonly path: string }): string;
}

/**
 * A name resolver for grpc-js. Channels follow the registry while they are open.
 *
 * @example
 * grpc.experimental.registerResolver('etcd', grpcResolver(client));
 * const users = new UsersClient('etcd:///users', credentials);
 */
export function grpcResolver(client: Namespace): GrpcResolverConstructor {
  check('client', client, NAMESPACE);
  return class implements GrpcResolver {
    static getDefaultAuthority({ path }: { readonly path: string }): string {
      return path;
    }

    readonly #listener: GrpcResolverListener;
    readonly #service: string;
    /** `undefined` while the resolver is destroyed. */
    #end: AbortController | undefined;
    #instances: RangeCache<Instance> | undefined;
    #rest: Timer | undefined;
    /** There was a change during the rest. */
    #isDue = false;

    constructor(target: { readonly path: string }, listener: GrpcResolverListener) {
      this.#listener = listener;
      this.#service = target.path;
      this.updateResolution();
    }

    updateResolution(): void {
      if (this.#end !== undefined) return this.#publish();
      this.#end = new AbortController();
      // Rejects only when the channel or the client is closed.
      this.#start(this.#end.signal).catch(() => undefined);
    }

    destroy(): void {
      this.#end?.abort();
      this.#end = undefined;
      this.#instances = undefined;
      this.#rest?.cancel();
      this.#rest = undefined;
    }

    async #start(signal: AbortSignal): Promise<void> {
      const instances = await retryUntilRepaired(client.connection.calls, `resolve ${this.#service}`, signal, () =>
        discover(client, this.#service.replace(/\/+$/, ''), { signal }),
      );
      if (signal.aborted) return;
      this.#instances = instances;
      instances.onRevision(() => this.#publish());
      this.#publish();
    }

    #publish(): void {
      this.#isDue = this.#rest !== undefined;
      if (this.#instances === undefined || this.#isDue) return;
      const addresses = [...this.#instances.values()].flatMap(({ value }) => {
        const address = parse(value.address);
        if (address !== undefined) return [{ addresses: [address] }];
        const { retries } = client.connection.calls;
        const problem = `omits the instance ${value.address} of ${this.#service}, which is not host:port`;
        retries.report(new EtcdError('INVALID_VALUE', `the resolver ${problem}`));
        retries.warn(`${problem}. Register it with its port`);
        return [];
      });
      this.#restAfter(addresses.length);
      try {
        this.#listener({ ok: true, value: addresses }, {}, null, '');
      } catch (error) {
        // An address that another process has registered must not end this one.
        const problem = `a channel has rejected the addresses of ${this.#service} (${messageOf(error)})`;
        warnOnce('KONTIKI_RETRYING', `${problem}. Correct them: it receives them again after each change`);
      }
    }

    #restAfter(addresses: number): void {
      const restMs = Math.min(Math.floor(addresses / REST.addressesPerMs), REST.maxMs);
      if (restMs === 0) return;
      this.#rest = client.connection.calls.options.clock.after(restMs, () => {
        this.#rest = undefined;
        if (this.#isDue) this.#publish();
      });
    }
  };
}

/** `undefined` for an address that would make the channel reject the whole list. */
function parse(address: string): { host: string; port: number } | undefined {
  const [, host, port] = /^(.*):(\d{1,5})$/.exec(address) ?? [];
  if (host === undefined || Number(port) > 0xffff) return undefined;
  return { host: host.replace(/^\[(.*)\]$/, '$1'), port: Number(port) };
}
