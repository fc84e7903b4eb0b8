/*
 * The files in the folder of a member and of a client. etcd and Kontiki read the same configuration.
 */
import { isIP } from 'node:net';
import { readFields } from '@kontiki/daemon/tls';
import type { Authority, Identity } from '../certificates/authority.js';
import { type Chain, pemOf } from '../certificates/chain.js';
import type { Files } from '../files/durable-files.js';
import { hostOf, type MemberAddress, type MemberUrls, portOf } from '../formats/member-address.js';
import { MEMBER_NAME } from './names.js';

/** For probes on the machine itself, and the source address of members that share a machine. */
const LOOPBACK = ['localhost', '127.0.0.1', '::1'];

/** The settings of a member's first start. */
export interface Bootstrap {
  readonly members: readonly Pick<MemberUrls, 'name' | 'peerUrl'>[];
  readonly state: 'new' | 'existing';
  /** Only a new cluster has one. */
  readonly token?: string;
}

export async function memberFiles(
  member: MemberAddress,
  options: {
    readonly authority: Authority;
    readonly trusted: Chain;
    readonly validMs: number;
    /** The text of config.yml. */
    readonly config: string;
  },
): Promise<Files> {
  const { authority, trusted, validMs, config } = options;
  const isConstrained = authority.chain.some((each) => readFields(each).nameConstraints !== undefined);
  const hosts = [...new Set([...member.hosts, ...(isConstrained ? [] : LOOPBACK)])];
  // A member is a client of its peers, and etcd's JSON gateway is a client of its own member.
  const { cert, key } = await authority.issue({ CN: MEMBER_NAME }, { hosts, usages: ['server', 'client'] }, validMs);
  return {
    'ca.crt': pemOf(trusted),
    'member.crt': cert,
    'member.key': key,
    'config.yml': config,
    'README.txt': instructions(member),
  };
}

export function clientFiles({ cert, key }: Identity, trusted: Chain, env: string): Files {
  return { 'ca.crt': pemOf(trusted), 'client.crt': cert, 'client.key': key, env };
}

export function startCommand(name: string): string {
  return `kontikid --config-file ${name}/config.yml`;
}

/** A member's config.yml without the shared settings. */
export function configuration(
  { name, clientUrl, peerUrl }: MemberAddress,
  { members, state, token }: Bootstrap,
): string {
  const security = `  cert-file: ${name}/member.crt
  key-file: ${name}/member.key
  trusted-ca-file: ${name}/ca.crt
  client-cert-auth: true`;
  return `# For kontikid and etcd. Paths are relative to the working directory, which has the folder ${name}.
name: "${name}"
data-dir: ${name}.data
listen-client-urls: ${listenUrl(clientUrl)}
advertise-client-urls: ${clientUrl}
listen-peer-urls: ${listenUrl(peerUrl)}
initial-advertise-peer-urls: ${peerUrl}
initial-cluster: ${JSON.stringify(members.map((each) => `${each.name}=${each.peerUrl}`).join())}
initial-cluster-state: ${state}${token === undefined ? '' : `\ninitial-cluster-token: ${token}`}
# The web console of kontikid. etcd ignores this key.
console: "on"
client-transport-security:
${security}
peer-transport-security:
${security}
  # Clients have certificates of the same CA, and must not pose as members.
  allowed-cn: [${MEMBER_NAME}]

# Settings of this member alone. To enable one, remove its "# ". settings.yml in the cluster folder explains them, and
# sets them for all members. Once the cluster runs, make sure that initial-cluster-state above is "existing".
# auto-compaction-retention: "1h"
# auto-compaction-min-bytes: 64MiB
# emergency-compaction-retention: "10000"
# quota-backend-bytes: 2147483648
# heartbeat-interval: 100
# election-timeout: 1000
# audit-log: ${name}.audit.log
# audit-log-max-bytes: 1GiB
`;
}

/** etcd binds no host names. On 0.0.0.0 both servers accept IPv6 too. */
function listenUrl(url: string): string {
  const host = hostOf(url);
  return isIP(host) !== 0 || host === 'localhost' ? url : `https://0.0.0.0:${portOf(url)}`;
}

function instructions({ name, hosts, clientUrl, peerUrl }: MemberAddress): string {
  return `Copy the folder ${name} to ${hosts[0]}, into a directory on a local SSD. In that directory, run:

    ${startCommand(name)}

etcd takes the same flag. The data goes to ${name}.data, beside the folder.
Open port ${portOf(clientUrl)} for clients, and port ${portOf(peerUrl)} for the other members.

With kontikid.service: copy the folder to /var/lib/kontiki, run \`chown -R kontiki /var/lib/kontiki\`,
and put ETCD_CONFIG_FILE=${name}/config.yml into /etc/default/kontikid.

After \`kontikictl cert renew\` or \`cert replace-ca\`, copy the two .crt files again.
`;
}
