import type { Socket } from 'node:net';

/** An IPv4 address as it is usually written. A listener for both families reports it as `::ffff:10.0.0.1`. */
export function unmapped(address: string): string {
  return address.replace(/^::ffff:(?=\d+\.)/i, '');
}

/** `host:port` of the other end of a connection; empty for a unix socket. */
export function remoteAddressOf({ remoteAddress, remotePort }: Pick<Socket, 'remoteAddress' | 'remotePort'>): string {
  if (remoteAddress === undefined) return '';
  const host = unmapped(remoteAddress);
  return host.includes(':') ? `[${host}]:${remotePort}` : `${host}:${remotePort}`;
}
