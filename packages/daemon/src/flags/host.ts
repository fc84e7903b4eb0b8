import { isIP } from 'node:net';

const MAPPED = /^::ffff:([\da-f]+):([\da-f]+)$/;

/**
 * Normalizes a host for comparison: `0:0:0:0:0:0:0:1` becomes `::1`, an IPv4-mapped IPv6 address the IPv4 address, and a name
 * lower-case ASCII. Names are not resolved.
 *
 * @param host  without brackets
 */
export function canonicalHost(host: string): string {
  const [address = '', zone] = host.split('%', 2);
  if (isIP(address) === 4) return address;
  if (isIP(address) === 6) return `${shortest(address)}${zone === undefined ? '' : `%${zone}`}`;
  // `URL` would parse `010.0.0.1` as octal, which Go rejects. It is only used for names that are not ASCII.
  const isAscii = /^[\0-\x7f]*$/.test(host);
  const name = isAscii || !URL.canParse(`http://${host}`) ? host : new URL(`http://${host}`).hostname;
  return name.toLowerCase().replace(/(?<=.)\.$/, '');
}

function shortest(address: string): string {
  const text = new URL(`http://[${address}]`).hostname.slice(1, -1);
  const mapped = MAPPED.exec(text);
  if (mapped === null) return text;
  const [high, low] = [mapped[1]!, mapped[2]!].map((group) => Number.parseInt(group, 16)) as [number, number];
  return [high >> 8, high & 255, low >> 8, low & 255].join('.');
}

/** Whether the host can be resolved by DNS. Digits and dots are an address, even if it is invalid. */
export function isHostName(host: string): boolean {
  return isIP(host.split('%', 1)[0]!) === 0 && !/^[\d.]*$/.test(host);
}
