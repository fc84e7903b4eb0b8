import { connect as connectPlain, isIP, type Socket } from 'node:net';
import { type ConnectionOptions, checkServerIdentity, connect as connectTls, type TLSSocket } from 'node:tls';
import { explainTlsRefusal, systemResolver } from '@kontiki/std/node';
import type { Address } from '../client/address.js';

/** As for `https.request`, `createConnection` is called in place of `tls.connect`. */
type TlsOptions = ConnectionOptions & { readonly createConnection?: (options: ConnectionOptions) => TLSSocket };

/** The cause of a timeout, if the host name is still being resolved. */
export function lookupDelay(address: Address): Error | undefined {
  const reason = 'host' in address ? systemResolver.explainDelay(address.host) : undefined;
  return reason === undefined ? undefined : Object.assign(new Error(reason), { code: 'EAI_AGAIN' });
}

/** Opens a connection. @param authority  name of the server, unless `tls` or the address has it */
export function dial(address: Address, authority: string | undefined, tls: TlsOptions | undefined): Socket {
  if (tls === undefined) return connectPlain({ ...address, lookup: systemResolver.lookup });
  const name = authority === undefined ? undefined : authority.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  const serverName = tls.servername || (name ?? ('host' in address ? address.host : 'localhost'));
  const { servername = serverName, ...others } = tls;
  const checkIdentity = tls.checkServerIdentity ?? checkServerIdentity;
  const socket = (tls.createConnection ?? connectTls)({
    lookup: systemResolver.lookup,
    ...others,
    // SNI does not allow IP addresses, so only the certificate is checked.
    ...(isIP(serverName) === 0
      ? { servername }
      : { checkServerIdentity: (_, certificate) => checkIdentity(serverName, certificate) }),
    ...address,
    ALPNProtocols: ['h2'],
  });
  return explainTlsRefusal(socket);
}
