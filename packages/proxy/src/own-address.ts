import type { LookupAddress } from 'node:dns';
import { BlockList, isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { Logger } from '@kontiki/std';
import { systemResolver } from '@kontiki/std/node';
import { type ProxiedEndpoint, splitAddress } from './endpoints.js';

/** Finds all addresses of a name, at least one. */
export type Lookup = (host: string) => Promise<readonly LookupAddress[]>;

/** An endpoint is the proxy itself. */
export class ProxyLoopError extends Error {
  override readonly name = 'ProxyLoopError';
}

/** Where a proxy listens. It must not forward to there: one connection would use up all its descriptors. */
export class OwnAddress {
  readonly #text: string;
  readonly #addresses: readonly string[];
  readonly #lookup: Lookup;

  private constructor(text: string, addresses: readonly string[], lookup: Lookup) {
    this.#text = text;
    this.#addresses = addresses;
    this.#lookup = lookup;
  }

  /** @param text  `host:port`; without a host all addresses of the machine. @throws Error if the name is unknown */
  static async of(text: string, lookup: Lookup = systemResolver.addresses): Promise<OwnAddress> {
    const { host } = splitAddress(text);
    const found = await addressesOf(host || '::', lookup).catch((cause: unknown) => {
      throw new Error(`--listen-addr: failed to resolve listen host: ${host}`, { cause });
    });
    return new OwnAddress(
      text,
      found.map(({ address }) => address),
      lookup,
    );
  }

  /** The addresses of an endpoint. @throws ProxyLoopError if one is this one; Error if its name is unknown */
  async resolve({ address: endpoint }: ProxiedEndpoint): Promise<readonly LookupAddress[]> {
    const { host, port } = splitAddress(endpoint);
    const found = await addressesOf(host, this.#lookup);
    if (port !== splitAddress(this.#text).port || !found.some(({ address }) => this.#accepts(address))) return found;
    throw new ProxyLoopError(
      `the endpoint ${endpoint} should not resolve to the listen address ${this.#text}: the proxy would forward to ` +
        'itself; name the client addresses of the members',
    );
  }

  /**
   * The check at the start. One unknown name is only logged, because a member that is down may have none.
   * @throws Error if an endpoint is this address, or no name is known
   */
  async checkEndpoints(endpoints: readonly ProxiedEndpoint[], logger: Logger): Promise<void> {
    const results = await Promise.allSettled(endpoints.map((endpoint) => this.resolve(endpoint)));
    for (const result of results) {
      if (result.status === 'rejected' && result.reason instanceof ProxyLoopError) throw result.reason;
    }
    const unknown = endpoints.filter((_, i) => results[i]!.status === 'rejected').map(({ address }) => address);
    if (unknown.length === endpoints.length) throw new Error(`failed to resolve endpoint host: ${unknown.join(', ')}`);
    if (unknown.length > 0) logger.warn('failed to resolve endpoint host', { endpoints: unknown });
  }

  /** Whether a connection to an IP address arrives here. */
  #accepts(address: string): boolean {
    // The system connects to the loopback address instead of the unspecified one.
    const target = isAmong(address, ['0.0.0.0']) ? '127.0.0.1' : isAmong(address, ['::']) ? '::1' : address;
    if (!this.#addresses.some((own) => isAmong(own, ['0.0.0.0', '::']))) return isAmong(target, this.#addresses);
    const loopback = new BlockList();
    loopback.addSubnet('127.0.0.0', 8);
    const local = Object.values(networkInterfaces()).flatMap((each = []) => each.map((one) => one.address));
    return loopback.check(target, familyOf(target)) || isAmong(target, ['::1', ...local]);
  }
}

async function addressesOf(host: string, lookup: Lookup): Promise<readonly LookupAddress[]> {
  const family = isIP(host);
  return family === 0 ? lookup(host) : [{ address: host, family }];
}

/** Compares IP addresses however they are written, also an IPv4 address with its form in IPv6. */
function isAmong(address: string, addresses: readonly string[]): boolean {
  const list = new BlockList();
  for (const each of addresses) list.addAddress(each, familyOf(each));
  return list.check(address, familyOf(address));
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return isIP(address) === 6 ? 'ipv6' : 'ipv4';
}
