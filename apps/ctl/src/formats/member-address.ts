import { isIP } from 'node:net';
import { domainToASCII } from 'node:url';

const CLIENT_PORT = 2379;
const MAX_PORT = 65_535;
const NAME = /^[a-z\d][\w.@-]{0,63}$/i;
const HOST_NAME = /^(?:\*\.)?(?:[a-z\d_](?:[\w-]{0,61}[a-z\d])?\.)*(?!\d+$)[a-z\d](?:[\w-]{0,61}[a-z\d])?$/;
const FORM = 'NAME=HOST[:CLIENT_PORT[:PEER_PORT]][,OTHER_HOST...], as in m1=10.0.0.1';

/** Where a member is reached. */
export interface MemberUrls {
  readonly name: string;
  readonly clientUrl: string;
  readonly peerUrl: string;
}

export interface MemberAddress extends MemberUrls {
  /** Those for its certificate; the one of its URLs is first. */
  readonly hosts: readonly string[];
}

/** @throws Error if the text cannot be the name of a folder and of a user */
export function checkName(name: string): void {
  if (NAME.test(name) && !name.endsWith('.data')) return;
  const rule =
    'up to 64 letters, digits and the characters ._@-, beginning with a letter or digit, not ending in .data';
  throw new Error(`${JSON.stringify(name)} cannot be a name: use ${rule}`);
}

/** A host name or IP address in the form that certificates have. @throws Error */
export function parseHost(text: string): string {
  const bare = text.replace(/^\[(.*)\]$/, '$1');
  const host = isIP(bare) === 6 && !bare.includes('%') ? hostOf(`https://[${bare}]`) : bare;
  if (host === '0.0.0.0' || host === '::') throw new Error(`${text} is no address at which a machine can be reached`);
  if (isIP(host) !== 0 && !host.includes('%')) return host;
  const name = /^[\d.]+$/.test(host) ? '' : domainToASCII(host.replace(/\.$/, ''));
  if (HOST_NAME.test(name) && !/[/\\?#]/.test(host)) return name;
  throw new Error(`${JSON.stringify(text)} is neither a host name nor an IP address`);
}

/** Without the brackets of IPv6. */
export function hostOf(url: string): string {
  return new URL(url).hostname.replace(/^\[|\]$/g, '');
}

export function portOf(url: string): number {
  return Number(new URL(url).port || 443);
}

/** @throws Error */
export function parseMember(text: string): MemberAddress {
  const [, name, first, others = ''] = /^([^=]+)=([^,]+)((?:,[^,]+)*)$/.exec(text) ?? [];
  if (name === undefined || first === undefined || first.includes('/')) {
    throw new Error(`${JSON.stringify(text)} is not of the form ${FORM}`);
  }
  checkName(name);
  const parts = isIP(first) === 6 ? [first, first] : /^(\[.*\]|[^:]+)(?::(\d+))?(?::(\d+))?$/.exec(first);
  if (parts === null) throw new Error(`${JSON.stringify(text)} is not of the form ${FORM}`);
  const host = parseHost(parts[1]!);
  if (host.startsWith('*')) throw new Error(`${name} cannot be reached at ${host}: put a wildcard after a comma`);
  const clientPort = Number(parts[2] ?? CLIENT_PORT);
  const peerPort = Number(parts[3] ?? clientPort + 1);
  const urlOf = (port: number): string => {
    if (port < 1 || port > MAX_PORT) throw new Error(`${name} cannot have the port ${port}`);
    return `https://${isIP(host) === 6 ? `[${host}]` : host}:${port}`;
  };
  const hosts = [...new Set([host, ...others.split(',').slice(1).map(parseHost)])];
  return { name, hosts, clientUrl: urlOf(clientPort), peerUrl: urlOf(peerPort) };
}

/** @throws Error if the new members cannot form a cluster with each other and with those that exist */
export function checkMembers(added: readonly MemberAddress[], existing: readonly MemberUrls[] = []): void {
  const all = [...existing, ...added];
  const twice = (texts: readonly string[]): string | undefined => texts.find((text, i) => texts.indexOf(text) < i);
  // Some file systems ignore the case.
  const name = twice(all.map((member) => member.name.toLowerCase()));
  if (name !== undefined) throw new Error(`two members have the name ${name}`);
  const url = twice(all.flatMap(({ clientUrl, peerUrl }) => [clientUrl, peerUrl]));
  if (url !== undefined) throw new Error(`${url} is used twice: a member needs two ports, as in m2=127.0.0.1:22379`);
  for (const member of added) {
    const own = member.hosts[0]!;
    for (const other of all) {
      const host = hostOf(other.peerUrl);
      if (isLoopback(own) !== isLoopback(host)) {
        throw new Error(
          `${member.name} at ${own} and ${other.name} at ${host} cannot reach each other: one is loopback`,
        );
      }
      // A member is admitted only from an address of its certificate.
      const family = isIP(host);
      if (family === 0 || isLoopback(own) || member.hosts.some((each) => [0, family].includes(isIP(each)))) continue;
      const remedy = `add that address, as in ${member.name}=${own},ADDRESS`;
      throw new Error(`${member.name} connects to ${other.name} from an IPv${family} address: ${remedy}`);
    }
  }
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || (isIP(host) === 4 && host.startsWith('127.'));
}
