import { connect as connectPlain, isIP, type Socket } from 'node:net';
import { type ConnectionOptions, checkServerIdentity, connect as connectTls, type TLSSocket } from 'node:tls';
import type { Address } from '../client/address.js';

/** As for `https.request`, `createConnection` is called in place of `tls.connect`. */
type TlsOptions = ConnectionOptions & { readonly createConnection?: (options: ConnectionOptions) => TLSSocket };

/** Opens a connection. @param authority  name of the server, unless `tls` or the address has it */
export function dial(address: Address, authority: string | undefined, tls: TlsOptions | undefined): Socket {
  if (tls === undefined) return connectPlain(address);
  const name = authority === undefined ? undefined : authority.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  const serverName = tls.servername || (name ?? ('host' in address ? address.host : 'localhost'));
  return (tls.createConnection ?? connectTls)({
    // SNI does not allow IP addresses, so only the certificate is checked.
    ...(isIP(serverName) === 0
      ? { servername: serverName }
      : { checkServerIdentity: (_, certificate) => checkServerIdentity(serverName, certificate) }),
    ...tls,
    ...address,
    ALPNProtocols: ['h2'],
  });
}
