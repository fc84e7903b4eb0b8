import { EtcdError } from '../errors.js';

/** The address of a server, as configured and as transports need it. */
export interface Endpoint {
  /** `https://10.0.0.1:2379` */
  readonly url: string;
  /** `10.0.0.1:2379`, `[::1]:2379` or `unix:/run/etcd.sock` */
  readonly address: string;
  readonly isTls: boolean;
}

/** Splits comma-separated lists. The path of a socket may contain commas, so it ends only before another scheme. */
export function splitEndpoints(endpoints: string | readonly string[]): readonly string[] {
  return [endpoints]
    .flat()
    .flatMap((list) => list.split(/\s*,\s*(?=unixs?:|https?:\/\/)/))
    .flatMap((list) => (/^unixs?:/.test(list) ? [list] : list.split(/\s*,\s*/)));
}

/**
 * Parses `https://host:port`, `http://host:port`, `host:port`, `unix:path` or `unix://path`, and the last two with
 * `unixs` for TLS. The default port is 2379.
 *
 * @param hasTls  whether the client has TLS options; then an endpoint without a scheme is `https`
 * @throws EtcdError `INVALID_ARGUMENT`; also for `http` with TLS options, which would not be used
 */
export function endpointOf(text: string, hasTls: boolean): Endpoint {
  const [, secure, path] = /^unix(s?):(?:\/\/(?!\/))?(.*)$/s.exec(text) ?? [];
  if (path) return { url: text, address: `unix:${path}`, isTls: hasTls || secure === 's' };
  const [, scheme, host, port = '2379'] =
    /^(?:(https?):\/\/)?(\[[\da-f:.]+\]|[^\s:/?#[\]@]+)(?::(\d+))?\/?$/i.exec(text) ?? [];
  if (host === undefined) {
    throw new EtcdError(
      'INVALID_ARGUMENT',
      `an endpoint is like https://10.0.0.1:2379, and not ${JSON.stringify(text)}`,
    );
  }
  if (scheme === 'http' && hasTls) {
    throw new EtcdError('INVALID_ARGUMENT', `${text} is not encrypted, though there is a \`tls\` option: say https`);
  }
  const isTls = hasTls || scheme?.toLowerCase() === 'https';
  const address = `${host}:${port}`;
  return { url: `${isTls ? 'https' : 'http'}://${address}`, address, isTls };
}

/** As `net.connect` takes it. */
export type SocketAddress = { readonly path: string } | { readonly host: string; readonly port: number };

export function socketAddressOf({ address }: Endpoint): SocketAddress {
  if (address.startsWith('unix:')) return { path: address.replace(/^unix:(?:\/\/)?/, '') };
  const colon = address.lastIndexOf(':');
  return { host: address.slice(0, colon).replace(/^\[(.*)\]$/, '$1'), port: Number(address.slice(colon + 1)) };
}

/**
 * The name that the server's certificate must have. As in etcd, it is `name` for a `unixs` socket called `name:port`.
 * For other sockets it is `localhost`.
 */
export function serverNameOf(endpoint: Endpoint): string {
  const address = socketAddressOf(endpoint);
  if ('host' in address) return address.host;
  return /^unixs:(?:.*\/)?([\w.-]+):\d+$/.exec(endpoint.url)?.[1] ?? 'localhost';
}
