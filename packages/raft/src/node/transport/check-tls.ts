import { BlockList, isIP } from 'node:net';
import { isBytes } from '@kontiki/std';
import { checker, invalid } from '../../options.js';
import { parseAddress, type TransportTls } from './sockets.js';

const LOOPBACK = new BlockList();
LOOPBACK.addSubnet('127.0.0.0', 8);
LOOPBACK.addAddress('::1', 'ipv6');

/**
 * Whoever reaches a member without TLS can read and replace its state, so that must be asked for. Throws RaftError
 * INVALID_OPTIONS.
 *
 * @param addresses  on which the member listens, or to which it connects
 */
export function checkTls(tls: TransportTls | false | undefined, addresses: readonly string[]): void {
  if (tls === false) return;
  if (tls === undefined) {
    const exposed = addresses.find((address) => !isLoopback(parseAddress(address).host));
    if (exposed === undefined) return;
    throw invalid(
      `${exposed} is not a loopback address, and without TLS whoever reaches a member can change its state: pass tls: { ca, cert, key }, or tls: false if the network is private`,
    );
  }
  const isPem = (part: unknown): boolean => (typeof part === 'string' || isBytes(part)) && part.length > 0;
  if (![tls?.ca, tls?.cert, tls?.key].every(isPem))
    throw invalid('tls must be { ca, cert, key } in PEM form, or false');
  checker.options('tls', tls, { ca: true, cert: true, key: true });
}

function isLoopback(host: string): boolean {
  const version = isIP(host);
  return version === 0 ? host.toLowerCase() === 'localhost' : LOOPBACK.check(host, version === 6 ? 'ipv6' : 'ipv4');
}
