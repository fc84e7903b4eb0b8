/** The combinations of flags with which both servers are started. */
import { allCombinations, pairwise } from './combinations.js';

/** `tls`: a certificate from files; `auto`: a self-signed one; `ca`: a trusted CA; `auth`: `--client-cert-auth`. */
const MODES = ['plain', 'tls', 'tls+ca', 'tls+ca+auth', 'auto', 'auto+ca+auth'] as const;
const ALLOWED = ['any', 'cn', 'hostname'] as const;
const BOTH = [false, true] as const;

/** The flags that clients and peers have alike. */
export interface Side {
  readonly mode: (typeof MODES)[number] | 'tls+auth' | 'auto+auth';
  readonly allowed: (typeof ALLOWED)[number];
  readonly crl: boolean;
}

interface ClientSide extends Side {
  readonly tokens: 'simple' | 'jwt';
  /** `--listen-client-http-urls` */
  readonly hasHttpUrls: boolean;
  readonly metrics: 'none' | 'http' | 'https' | 'https+skip-san';
}

interface PeerSide extends Side {
  readonly skipsSan: boolean;
}

export interface Setup {
  readonly client: ClientSide;
  readonly peer: PeerSide;
  /** The listener of a gRPC proxy; `undefined` starts no proxies. */
  readonly proxy: 'plain' | 'tls' | 'tls+ca' | 'tls+ca+crl' | 'auto' | undefined;
}

export function has(mode: string | undefined, part: 'tls' | 'auto' | 'ca' | 'auth' | 'crl'): boolean {
  return mode?.split('+').includes(part) === true;
}

/** Restrictions are combined only where both servers apply them: elsewhere they would cover pairs without testing them. */
function isEffective({ mode, allowed, crl }: Side): boolean {
  return mode.startsWith('tls+ca') || (allowed === 'any' && !crl);
}

/** etcd takes the allowed names of clients and their `skip-san` only from a file, and revocation lists only from flags. */
export function needsFile(client: Side): boolean {
  return client.allowed === 'cn';
}

const CLIENTS = allCombinations<ClientSide>({
  mode: MODES,
  allowed: ALLOWED,
  crl: BOTH,
  tokens: ['simple', 'jwt'],
  hasHttpUrls: BOTH,
  metrics: ['none', 'http', 'https', 'https+skip-san'],
}).filter((side) => {
  if (side.mode === 'plain' && side.metrics.startsWith('https')) return false;
  return isEffective(side) && (needsFile(side) ? !side.crl : side.metrics !== 'https+skip-san');
});
const PEERS = allCombinations<PeerSide>({ mode: MODES, allowed: ALLOWED, crl: BOTH, skipsSan: BOTH }).filter(
  isEffective,
);
const PROXIES = ['plain', 'tls+ca+crl', 'tls', 'tls+ca', 'auto'] as const;

/**
 * Each side has a listener and flags of its own, so each is covered by itself, and their rows are put side by side.
 * @param isThorough  all combinations of each side instead of all pairs
 */
export function setups(isThorough: boolean): Setup[] {
  const clients = isThorough ? CLIENTS : pairwise(CLIENTS);
  const peers = isThorough ? PEERS : pairwise(PEERS);
  const waiting = [...peers];
  const proxied = new Set<string>();
  const all: Setup[] = [];
  for (let i = 0; i < clients.length || waiting.length > 0; i++) {
    const client = clients[i % clients.length]!;
    const fits = (peer: PeerSide): boolean => !(needsFile(client) && peer.crl);
    const at = waiting.findIndex(fits);
    const others = peers.filter(fits);
    const peer = at < 0 ? others[i % others.length]! : waiting.splice(at, 1)[0]!;
    // The certificate of a gRPC proxy must have no common name, so no list of names admits it.
    const hasProxy = client.allowed !== 'cn' && (isThorough || !proxied.has(client.mode));
    const proxy = hasProxy ? PROXIES[proxied.size % PROXIES.length] : undefined;
    if (hasProxy) proxied.add(isThorough ? String(i) : client.mode);
    all.push({ client, peer, proxy });
  }
  return all;
}

const OPEN = { mode: 'plain', allowed: 'any', crl: false } as const;
const PLAIN: Setup = {
  client: { ...OPEN, tokens: 'simple', hasHttpUrls: false, metrics: 'none' },
  peer: { ...OPEN, skipsSan: false },
  proxy: undefined,
};

/** Flags that restrict certificates, without a CA to check them with. */
export const WITHOUT_CA: readonly Setup[] = [
  { ...PLAIN, client: { ...PLAIN.client, mode: 'tls+auth' } },
  { ...PLAIN, client: { ...PLAIN.client, mode: 'tls', crl: true } },
  { ...PLAIN, peer: { ...PLAIN.peer, mode: 'auto+auth' } },
  { ...PLAIN, peer: { ...PLAIN.peer, mode: 'tls', allowed: 'cn' } },
];

export function titleOf({ client, peer, proxy }: Setup): string {
  const words = (side: Side): string =>
    Object.entries(side)
      .filter(([, value]) => ![false, 'any', 'none'].includes(value))
      .map(([name, value]) => (value === true ? name : name === 'mode' ? value : `${name}=${value}`))
      .join(' ');
  return `clients: ${words(client)}; peers: ${words(peer)}${proxy === undefined ? '' : `; proxy: ${proxy}`}`;
}
