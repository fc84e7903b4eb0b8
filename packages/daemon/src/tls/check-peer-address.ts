import type { PeerCertificate } from './certificate.js';

/** DNS queries. They reject if there is no such name. */
export interface NameService {
  reverse(address: string): Promise<readonly string[]>;
  lookup(host: string): Promise<readonly string[]>;
}

/**
 * Checks that the peer's address matches the SANs of its certificate. A certificate without SANs is valid for any address.
 * A host name matches the addresses it resolves to and any address whose reverse lookup returns it.
 *
 * @returns why the address is rejected; `undefined` if it is accepted
 */
export async function checkPeerAddress(
  certificate: PeerCertificate,
  address: string,
  names: NameService,
): Promise<string | undefined> {
  const { hostnames, hasAddresses } = certificate;
  if (hostnames.length === 0 && !hasAddresses) return undefined;
  if (hasAddresses && certificate.isFor(address)) return undefined;
  if (hostnames.length === 0) return `certificate is not valid for ${address}`;
  for (const name of await emptyOnError(names.reverse(address))) {
    const host = name.replace(/\.$/, '');
    // As in etcd, a wildcard matches any number of labels here: pods have names below that of their service.
    if (hostnames.some((san) => (san.startsWith('*.') ? host.endsWith(san.slice(1)) : host === san))) return undefined;
  }
  // All at once: a certificate that members share may list the slow name of a member that is down.
  const matches = hostnames
    .filter((name) => !name.startsWith('*.'))
    .map(async (name) => (await emptyOnError(names.lookup(name))).includes(address));
  if (await isAnyTrue(matches)) return undefined;
  return `"${address}" does not match any of DNSNames ${JSON.stringify(hostnames)}`;
}

/** Resolves at the first result that is true, without waiting for the others. */
function isAnyTrue(results: readonly Promise<boolean>[]): Promise<boolean> {
  return new Promise((resolve, reject) => {
    Promise.all(results.map(async (result) => (await result) && resolve(true))).then(() => resolve(false), reject);
  });
}

function emptyOnError(names: Promise<readonly string[]>): Promise<readonly string[]> {
  return names.catch(() => []);
}
