import { check } from '../arguments.js';
import { NAMESPACE, type Namespace } from '../kv/namespace.js';
import { LinkedAbortController } from '../linked-abort-controller.js';
import type { RangeCache } from '../watch/range-cache.js';
import { discover, type Instance } from './registry.js';
import { retryUntilAnswered } from './retry-until-answered.js';

/** The required part of the name resolver interface of `@grpc/grpc-js` 1.14, compatible by structure. */

/** Called with all addresses after each change. */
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
  /** Called when the channel is closed. */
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
    readonly #end: LinkedAbortController = new LinkedAbortController();
    #instances: RangeCache<Instance> | undefined;

    constructor(target: { readonly path: string }, listener: GrpcResolverListener) {
      this.#listener = listener;
      // Ends when the channel or the client is closed.
      void this.#follow(target.path).catch(() => undefined);
    }

    updateResolution(): void {
      if (this.#instances === undefined) return;
      const addresses = [...this.#instances.values()].map(({ value }) => ({ addresses: [parse(value.address)] }));
      this.#listener({ ok: true, value: addresses }, {}, null, '');
    }

    destroy(): void {
      this.#end.abort(undefined);
      void this.#instances?.close();
    }

    async #follow(service: string): Promise<void> {
      const { signal } = this.#end;
      const found = await retryUntilAnswered(client.connection.calls, signal, () => discover(client, service));
      await using instances = found;
      if (signal.aborted) return;
      this.#instances = instances;
      const changes = instances.changes();
      for (let change = changes.next(); ; change = changes.next()) {
        this.updateResolution();
        if ((await change).done) return;
      }
    }
  };
}

function parse(address: string): { host: string; port: number } {
  const colon = address.lastIndexOf(':');
  return { host: address.slice(0, colon).replace(/^\[(.*)\]$/, '$1'), port: Number(address.slice(colon + 1)) };
}
