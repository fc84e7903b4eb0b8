import { canonicalHost, type EndpointUrl, parseUrls } from '@kontiki/daemon/flags';
import { messageOf } from '@kontiki/std';
import type { SrvDiscoveryOptions } from '../config/options.js';

/** The DNS queries of discovery. */
export interface NameResolver {
  /** The SRV records of a service, `_etcd-server._tcp.example.com`. Rejects if there are none. */
  services(name: string): Promise<readonly { readonly name: string; readonly port: number }[]>;
  /** The first address of a host. Rejects if it has none. */
  address(host: string): Promise<string>;
}

/** The member that looks for its cluster. */
export interface LocalPeer {
  readonly name: string;
  readonly peerUrls: readonly string[];
}

/**
 * The initial members from the SRV records of a domain, in the form of `--initial-cluster`. The record that leads to an advertised URL
 * of this member gets its name, the others are numbered. Names may differ between members, since ids follow from the URLs alone.
 *
 * A target that cannot be resolved is a member all the same: without it, this member would bootstrap a smaller cluster than the others.
 *
 * @throws Error if there are no records, or none is this member
 */
export async function discoverBySrv(
  { domain, serviceName }: SrvDiscoveryOptions,
  local: LocalPeer,
  resolver: NameResolver,
): Promise<string> {
  const suffix = serviceName === '' ? '' : `-${serviceName}`;
  const lookUp = async (scheme: string, service: string): Promise<readonly EndpointUrl[]> =>
    (await resolver.services(`_${service}${suffix}._tcp.${domain}`)).map(({ name, port }) =>
      urlOf(`${scheme}://${bracketed(name.replace(/\.$/, ''))}:${port}`),
    );
  const lookups = await Promise.allSettled([lookUp('https', 'etcd-server-ssl'), lookUp('http', 'etcd-server')]);
  const urls = lookups.flatMap((lookup) => (lookup.status === 'fulfilled' ? lookup.value : []));
  if (urls.length === 0) {
    const reasons = lookups.flatMap((lookup) => (lookup.status === 'rejected' ? [messageOf(lookup.reason)] : []));
    throw new Error(`error querying DNS SRV records for _etcd-server${suffix} of ${domain}: ${reasons.join(' and ')}`);
  }
  const own = await Promise.all(
    local.peerUrls.map(async (text) => ({ text, key: await addressOf(urlOf(text), resolver) })),
  );
  let others = 0;
  let found = false;
  const members: string[] = [];
  const keys = await Promise.all(urls.map((url) => addressOf(url, resolver)));
  for (const [i, url] of urls.entries()) {
    const advertised = own.find(({ key }) => key === keys[i]);
    if (advertised !== undefined && urlOf(advertised.text).scheme !== url.scheme) {
      throw new Error(
        `bootstrap at ${url.text} from DNS has scheme mismatch with expected peer ${advertised.text}: change ` +
          '--initial-advertise-peer-urls or the record',
      );
    }
    found ||= advertised !== undefined;
    members.push(`${advertised === undefined ? others++ : local.name}=${url.text}`);
  }
  if (found) return members.join(',');
  throw new Error(
    `cannot find local etcd member "${local.name}" in SRV records: none of ${urls.map(({ text }) => text).join(', ')} ` +
      `leads to --initial-advertise-peer-urls=${local.peerUrls.join(',')}`,
  );
}

/** Equal for URLs with the same address and port. A host that cannot be resolved stands for itself. */
async function addressOf(url: EndpointUrl, resolver: NameResolver): Promise<string> {
  if (url.kind === 'unix') return url.path;
  const address = await resolver.address(url.host).catch(() => url.host);
  return `${canonicalHost(address)} ${url.port}`;
}

function urlOf(text: string): EndpointUrl {
  const parsed = parseUrls(text);
  if ('problem' in parsed) throw new Error(parsed.problem);
  return parsed.value[0]!;
}

function bracketed(host: string): string {
  return host.includes(':') ? `[${host}]` : host;
}
