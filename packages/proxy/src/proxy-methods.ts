import type { Method } from '@kontiki/grpc';
import type { Clock, Logger, Random } from '@kontiki/std';
import type { ValuesOf } from './arguments.js';
import { forwardingMethods } from './forward.js';
import type { grpcProxyFlags } from './grpc-proxy-flags.js';
import { namespaceOf } from './namespace.js';
import { RangeCache } from './range-cache.js';
import { Registration } from './registration.js';
import { Upstream, type UpstreamOptions } from './upstream.js';
import { Watches } from './watch/watches.js';

export interface ProxyPorts extends Pick<UpstreamOptions, 'endpoints' | 'createChannel'> {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** The gRPC proxy without its sockets. */
export interface ProxyMethods {
  readonly methods: ReadonlyMap<string, Method>;
  readonly upstream: Upstream;
  readonly watches: Watches;
  readonly cache: RangeCache | undefined;
  close(): Promise<void>;
}

export function openProxyMethods(values: ValuesOf<typeof grpcProxyFlags>, ports: ProxyPorts): ProxyMethods {
  const { clock, random, logger } = ports;
  const upstream = new Upstream(ports);
  const dependencies = { upstream, clock, random };
  const watches = new Watches(dependencies);
  const ordered = values['experimental-serializable-ordering'];
  const cache =
    values['cache-max-age'] > 0 && !ordered
      ? new RangeCache({ ...dependencies, maxAgeMs: values['cache-max-age'], maxBytes: values['cache-max-bytes'] })
      : undefined;
  const registration = new Registration({
    upstream,
    address: values['advertise-client-url'],
    prefix: values['resolver-prefix'],
    ttlSeconds: values['resolver-ttl'],
    clock,
    logger,
  });
  const methods = forwardingMethods({
    ...dependencies,
    watches,
    cache,
    namespace: namespaceOf(values.namespace),
    members: () => registration.members,
    readsInOrder: ordered,
    log: values['experimental-enable-grpc-logging'] ? logger : undefined,
  });
  const close = (): Promise<void> => {
    registration.stop();
    cache?.close();
    return upstream.close();
  };
  return { methods, upstream, watches, cache, close };
}
