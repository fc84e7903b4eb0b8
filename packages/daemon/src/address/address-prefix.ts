import { unmapped } from './remote-address.js';

/**
 * The part of a client's address that it cannot choose freely: the IPv4 address, or the /64 prefix of an IPv6 address.
 * Rate limits count by it.
 */
export function addressPrefix(address: string): string {
  const plain = unmapped(address);
  if (!plain.includes(':')) return plain;
  const [head = '', tail] = address.replace(/%.*$/, '').split('::');
  const before = head === '' ? [] : head.split(':');
  const after = tail ? tail.split(':') : [];
  const zeros = tail === undefined ? 0 : 8 - before.length - after.length;
  return [...before, ...Array<string>(zeros).fill('0'), ...after].slice(0, 4).join(':');
}

/** Key by which failed logins are counted: without the port, and with IPv6 addresses reduced to their network. */
export function addressOf(peer: string): string {
  return addressPrefix(peer.replace(/:\d+$/, '').replace(/^\[|\]$/g, ''));
}
