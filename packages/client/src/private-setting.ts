import { connectGrpc } from './adapters/grpc.js';
import { Client } from './client.js';
import type { ClientOptions } from './options.js';

/**
 * Creates a client whose connections begin with this HTTP/2 setting, unless it is `undefined`.
 *
 * @param routeOf  another address at which an endpoint is reached, with further TLS options for it
 */
export function createClientWithSetting(
  options: ClientOptions,
  privateSetting: number | undefined,
  routeOf?: (url: string) => { readonly host: string; readonly port: number } | undefined,
): Client {
  return new Client(options, (endpoint, grpc) => {
    const route = routeOf?.(endpoint.url);
    if (route === undefined) return connectGrpc(endpoint, { ...grpc, privateSetting });
    const tls = async () => ({ ...(typeof grpc.tls === 'function' ? await grpc.tls() : grpc.tls), ...route });
    return connectGrpc({ ...endpoint, address: `${route.host}:${route.port}` }, { ...grpc, tls, privateSetting });
  });
}
