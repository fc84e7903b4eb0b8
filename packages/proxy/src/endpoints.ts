import type { SrvRecord } from 'node:dns';
import { isIP } from 'node:net';
import { type ConnectionOptions, checkServerIdentity, connect } from 'node:tls';
import type { DialTlsOptions } from '@kontiki/daemon/tls';
import type { Logger } from '@kontiki/std';
import { lookUpSrv, systemResolver } from '@kontiki/std/node';

/** A server behind a proxy. */
export interface ProxiedEndpoint {
  /** `host:port`. */
  readonly address: string;
  readonly secure: boolean;
  /** The priority of its SRV record: the lowest is used first. */
  readonly priority: number;
  /** The weight of its SRV record: its share of the connections of a gateway. */
  readonly weight?: number;
}

export interface EndpointOptions {
  readonly endpoints: readonly string[];
  readonly 'discovery-srv': string;
  readonly 'discovery-srv-name': string;
  readonly 'insecure-discovery': boolean;
}

type FindServices = (name: string) => Promise<readonly SrvRecord[]>;

const TLS_TIMEOUT_MS = 5000;

/**
 * The endpoints of the SRV records of a domain, by priority, else those that were named. A record counts only if its
 * server shows a valid certificate, unless `--insecure-discovery` is set.
 *
 * @param isSecure  whether endpoints without a scheme use TLS
 * @returns at least one
 * @throws Error if an endpoint is not `host:port` or a URL, or the domain has no records
 */
export async function resolveEndpoints(
  options: EndpointOptions,
  tls: ConnectionOptions,
  logger: Logger,
  isSecure = false,
  findServices: FindServices = lookUpSrv,
): Promise<readonly ProxiedEndpoint[]> {
  const named = options.endpoints.map((text) => parseEndpoint(text, isSecure));
  const discovered = options['discovery-srv'] === '' ? [] : await discover(options, tls, logger, findServices);
  const endpoints = discovered.length > 0 ? discovered : named;
  if (endpoints.length === 0) throw new Error('no endpoints found: --endpoints needs at least one address');
  return endpoints;
}

async function discover(
  options: EndpointOptions,
  tls: ConnectionOptions,
  logger: Logger,
  findServices: FindServices,
): Promise<readonly ProxiedEndpoint[]> {
  const domain = options['discovery-srv'];
  const suffix = options['discovery-srv-name'] === '' ? '' : `-${options['discovery-srv-name']}`;
  const lookUp = async (service: string, secure: boolean): Promise<readonly ProxiedEndpoint[]> =>
    (await findServices(`_${service}${suffix}._tcp.${domain}`)).map(({ name, port, priority, weight }) => ({
      address: `${name.replace(/\.$/, '')}:${port}`,
      secure,
      priority,
      weight,
    }));
  const lookups = await Promise.allSettled([lookUp('etcd-client-ssl', true), lookUp('etcd-client', false)]);
  const failures = lookups.flatMap((lookup) =>
    lookup.status === 'rejected' ? [(lookup.reason as Error).message] : [],
  );
  if (failures.length === lookups.length)
    throw new Error(`--discovery-srv: dns lookup errors: ${failures.join(' and ')}`);
  const found = lookups.flatMap((lookup) => (lookup.status === 'fulfilled' ? lookup.value : []));
  const isAccepted = await Promise.all(
    found.map((each) => options['insecure-discovery'] || isVerified(each, domain, tls)),
  );
  const accepted = found.filter((_, i) => isAccepted[i]).sort((a, b) => a.priority - b.priority);
  const rejected = found.filter((_, i) => !isAccepted[i]).map(({ address }) => address);
  logger.info('discovered cluster from SRV', {
    'srv-server': domain,
    endpoints: accepted.map(({ address }) => address),
  });
  if (rejected.length > 0) {
    logger.warn('failed to validate discovered endpoints', { 'srv-server': domain, endpoints: rejected });
  }
  return accepted;
}

export function parseEndpoint(text: string, isSecure: boolean): ProxiedEndpoint {
  const [, scheme, address] = /^(?:(https?):\/\/)?((?:\[[^\]]+\]|[^:/[\]]+):\d+)\/?$/.exec(text) ?? [];
  if (address === undefined || splitAddress(address).port > 65_535)
    throw new Error(`--endpoints: expected host:port or a URL instead of "${text}"`);
  return { address, secure: scheme === undefined ? isSecure : scheme === 'https', priority: 0 };
}

/**
 * Whether a server has a valid certificate for the domain. One for its own name is enough if the CAs were named:
 * whoever forges a record chooses that name, and can get a public certificate for it.
 */
function isVerified({ address, secure }: ProxiedEndpoint, domain: string, tls: DialTlsOptions): Promise<boolean> {
  if (!secure) return Promise.resolve(false);
  const { host, port } = splitAddress(address);
  return new Promise((resolve) => {
    const options: ConnectionOptions = {
      ...tls,
      host,
      port,
      ...(isIP(host) === 0 && { servername: host }),
      timeout: TLS_TIMEOUT_MS,
      rejectUnauthorized: true,
      checkServerIdentity(_, certificate) {
        const error = checkServerIdentity(domain, certificate);
        return error === undefined || tls.ca === undefined ? error : checkServerIdentity(host, certificate);
      },
    };
    const socket = tls.createConnection?.(options) ?? connect({ ...options, lookup: systemResolver.lookup });
    const end = (isValid: boolean): void => {
      socket.destroy();
      resolve(isValid);
    };
    socket.once('secureConnect', () => end(!socket.destroyed));
    socket.once('error', () => end(false));
    socket.once('timeout', () => end(false));
  });
}

export function splitAddress(address: string): { readonly host: string; readonly port: number } {
  const colon = address.lastIndexOf(':');
  return { host: address.slice(0, colon).replace(/^\[(.*)\]$/, '$1'), port: Number(address.slice(colon + 1)) };
}
