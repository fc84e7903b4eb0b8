import { GrpcChannel } from '@kontiki/grpc/client';
import { kontiki } from '@kontiki/proto';
import { systemClock } from '@kontiki/std/node';
import type { ListClientsAt } from '../rpc/services/clients/relay.js';
import type { ServerTls } from './server-tls.js';
import type { StartContext } from './start-context.js';

const CONNECT_TIMEOUT_MS = 3000;
const { path, requestType, responseType } = kontiki.ClientsDefinition.methods.list;

/**
 * Asks another member for its clients, on its client port, with the caller's token. The token goes only to a verified
 * certificate, or in plain text if this member has no TLS for clients either.
 */
export function openClientRelay({ options }: StartContext, { client }: ServerTls): ListClientsAt {
  const isUnverified = options.tls.client.certificate === 'self-signed';
  const tls: object = client === undefined ? {} : { createConnection: client.connect.bind(client) };
  return async function* (url, request, token, signal) {
    const { protocol, hostname, port } = new URL(url);
    const isSecure = protocol === 'https:';
    if (token !== undefined && client !== undefined && (!isSecure || isUnverified))
      throw new Error(`a login is not passed on to ${url}, because it has no certificate that can be verified`);
    const channel = new GrpcChannel({
      address: `${hostname}:${port || (isSecure ? 443 : 80)}`,
      clock: systemClock,
      connectTimeoutMs: CONNECT_TIMEOUT_MS,
      userAgent: 'kontikid',
      ...(isSecure && { tls }),
    });
    try {
      // Nothing secret is queued before the certificate is checked.
      await channel.prepareConnection();
      // As for etcd's gateway, this member's certificate must not log the caller in.
      const metadata = { 'grpcgateway-accept': '*/*', ...(token !== undefined && { token }) };
      const stream = channel.stream(path, { metadata, signal });
      stream.send(requestType.encode(request).finish());
      stream.end();
      for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive())
        yield* messages.map((message) => responseType.decode(message));
    } finally {
      void channel.close();
    }
  };
}
