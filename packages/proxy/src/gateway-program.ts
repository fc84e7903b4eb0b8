import type { EndpointUrl } from '@kontiki/daemon/flags';
import type { ServerLogger } from '@kontiki/daemon/log';
import { bindTo, ConnectionLimit } from '@kontiki/daemon/net';
import { readBytes, trustOnly } from '@kontiki/daemon/tls';
import { systemClock } from '@kontiki/std/node';
import type { ValuesOf } from './arguments.js';
import { resolveEndpoints, splitAddress } from './endpoints.js';
import type { gatewayFlags } from './gateway-flags.js';
import { OwnAddress } from './own-address.js';
import { TcpGateway } from './tcp-gateway.js';

/** For a `--retry-delay` of 0, as in etcd. */
const DEFAULT_RETRY_MS = 300_000;

/** @returns the function that stops it */
export async function startGateway(
  values: ValuesOf<typeof gatewayFlags>,
  logger: ServerLogger,
): Promise<() => Promise<void>> {
  const caFile = values['trusted-ca-file'];
  const url = listenUrl(values['listen-addr'], false);
  const tls = caFile === '' ? {} : trustOnly(await readBytes(caFile));
  const endpoints = await resolveEndpoints(values, tls, logger.named('gateway'));
  const own = await OwnAddress.of(values['listen-addr']);
  await own.checkEndpoints(endpoints, logger.named('gateway'));
  const gateway = new TcpGateway({
    endpoints,
    resolve: (endpoint) => own.resolve(endpoint),
    // Each has a second one, to its server.
    maxConnections: Math.ceil(ConnectionLimit.ofProcess().max / 2),
    retryMs: values['retry-delay'] > 0 ? values['retry-delay'] : DEFAULT_RETRY_MS,
    clock: systemClock,
    logger: logger.named('gateway'),
  });
  await bindTo(gateway.server, url);
  logger.named('gateway').info('ready to proxy client requests', {
    address: values['listen-addr'],
    endpoints: endpoints.map(({ address }) => address),
  });
  return () => gateway.close();
}

/** @param address  `host:port`; without a host all addresses of the machine */
function listenUrl(address: string, secure: boolean): EndpointUrl {
  const { host, port } = splitAddress(address);
  if (!/:\d+$/.test(address) || port > 65_535) throw new Error(`--listen-addr "${address}" must be host:port`);
  const scheme = secure ? 'https' : 'http';
  return { kind: 'tcp', scheme, host: host === '' ? '::' : host, port, text: `${scheme}://${address}` };
}
