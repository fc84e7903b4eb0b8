import { lookUpSrv } from '@kontiki/std/node';
import type { Flags } from '../command-line/flag.js';
import { quote } from '../formats/go/quote.js';
import { Exit, ExitCode } from '../process/exit.js';
import type { Output } from '../process/host.js';

/**
 * The endpoints of `--endpoints`, or those in the SRV records of `--discovery-srv`.
 * @throws Exit when the lookups fail, or find only endpoints that are unsafe for the TLS flags or credentials
 */
export async function endpointsOf(flags: Flags, stderr: Output): Promise<readonly string[]> {
  const domain = flags.text('discovery-srv');
  // Lists that scripts make often end with a comma.
  // As in Go, `:2379` is a port of this machine.
  const given = flags
    .list('endpoints')
    .flatMap((endpoint) => endpoint.trim().replace(/^:(?=\d+$)/, '127.0.0.1:') || []);
  if (domain === '') return given;
  const suffix = flags.text('discovery-srv-name') === '' ? '' : `-${flags.text('discovery-srv-name')}`;
  const lookups = await Promise.allSettled([
    lookUp(`_etcd-client-ssl${suffix}._tcp.${domain}`, 'https'),
    lookUp(`_etcd-client${suffix}._tcp.${domain}`, 'http'),
  ]);
  const found = lookups.flatMap((lookup) => (lookup.status === 'fulfilled' ? lookup.value : []));
  const failures = lookups.flatMap((lookup) => (lookup.status === 'rejected' ? [String(lookup.reason.message)] : []));
  if (failures.length === lookups.length) {
    throw new Exit(ExitCode.Error, `dns lookup errors: ${failures.join(' and ')}`);
  }
  const isInsecure = flags.isOn('insecure-discovery');
  if (found.length === 0) return given;
  if (isInsecure && (flags.isSet('insecure-discovery') || !needsTls(flags))) return found;
  // Anyone can get a public certificate for a host of their own. With `--insecure-discovery=false` it must name the domain.
  const acceptsAnyHost = !isInsecure || flags.text('cacert') !== '' || flags.isOn('insecure-skip-tls-verify');
  const secure = found.filter((endpoint) => !isPlain(endpoint) && (acceptsAnyHost || isInDomain(endpoint, domain)));
  for (const endpoint of found.filter((each) => !secure.includes(each))) {
    stderr.write(`ignoring discovered insecure endpoint ${quote(endpoint)}\n`);
  }
  if (secure.length > 0) return secure;
  if (!isInsecure) return given;
  const cause = found.every(isPlain)
    ? 'name only endpoints without TLS, but TLS flags or credentials are given. To connect in plain text,'
    : 'name TLS endpoints only outside that domain. Name their CA with --cacert, or, if you trust the records,';
  throw new Exit(ExitCode.Error, `the SRV records of ${domain} ${cause} add --insecure-discovery`);
}

/** SRV records can be forged, so they must not take TLS away from a user who asks for it or sends a secret. */
function needsTls(flags: Flags): boolean {
  return (
    ['cacert', 'cert', 'key', 'user', 'auth-jwt-token'].some((name) => flags.text(name) !== '') ||
    flags.isOn('insecure-skip-tls-verify') ||
    !flags.isOn('insecure-transport')
  );
}

function isInDomain(endpoint: string, domain: string): boolean {
  const dotted = (name: string): string => `.${name.toLowerCase().replace(/\.$/, '')}`;
  return dotted(URL.parse(endpoint)?.hostname ?? '').endsWith(dotted(domain));
}

async function lookUp(service: string, scheme: string): Promise<readonly string[]> {
  const records = await lookUpSrv(service);
  return records.map(({ name, port }) => `${scheme}://${name}:${port}`);
}

function isPlain(endpoint: string): boolean {
  return endpoint.startsWith('http://');
}
