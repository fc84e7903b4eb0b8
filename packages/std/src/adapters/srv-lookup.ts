import type { SrvRecord } from 'node:dns';
// Not imported by name: `dns.setServers` replaces the functions of the module.
import dns from 'node:dns/promises';
import { readFile } from 'node:fs/promises';
import { hostname } from 'node:os';

/** resolv.conf(5) caps the option at this. */
const MAX_NDOTS = 15;

/**
 * The SRV records of a name such as `_etcd-server._tcp.etcd`, found as the system finds hosts: in its search domains, too.
 * Node's `resolveSrv` asks for the name as it is. A name that ends with a dot is complete.
 * Records with the target `.` are left out: they say that a domain does not offer the service (RFC 2782).
 *
 * @throws the error of the query for the name as it is, if no domain has records; an Error if all have that target
 */
export async function lookUpSrv(
  name: string,
  { configurationPath = '/etc/resolv.conf' }: { readonly configurationPath?: string } = {},
): Promise<readonly SrvRecord[]> {
  // Windows has no such file, and elsewhere its absence means the defaults.
  const configuration = await readFile(configurationPath, 'utf8').catch(() => '');
  const asGiven = name.replace(/\.$/, '');
  let failure: unknown;
  for (const candidate of searchOrder(name, configuration, hostname())) {
    const records = await dns.resolveSrv(candidate).catch((error: unknown) => {
      if (candidate === asGiven) failure = error;
    });
    if (records === undefined) continue;
    const offered = records.filter((record) => record.name !== '' && record.name !== '.');
    if (offered.length > 0 || records.length === 0) return offered;
    throw new Error(`the SRV record of ${candidate} has the target ".", so the domain does not offer that service`);
  }
  throw failure;
}

/** The complete names to query for a name, in order, by the text of resolv.conf. */
export function searchOrder(name: string, configuration: string, hostName: string): readonly string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  let domains = hostName.includes('.') ? [hostName.slice(hostName.indexOf('.') + 1)] : [];
  let ndots = 1;
  for (const line of configuration.split('\n')) {
    const [keyword, ...values] = line
      .replace(/[#;].*/, '')
      .trim()
      .split(/\s+/);
    if (keyword === 'search') domains = values;
    else if (keyword === 'domain') domains = values.slice(0, 1);
    else if (keyword === 'options') {
      const option = values.findLast((value) => /^ndots:\d+$/.test(value));
      if (option !== undefined) ndots = Math.min(MAX_NDOTS, Number(option.slice('ndots:'.length)));
    }
  }
  const searched = domains.flatMap((domain) => (domain === '.' ? [] : `${name}.${domain.replace(/\.$/, '')}`));
  return name.split('.').length > ndots ? [name, ...searched] : [...searched, name];
}
