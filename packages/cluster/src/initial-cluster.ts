import { canonicalHost, type EndpointUrl, isHostName, type Parsed, parseUrls } from '@kontiki/daemon/flags';

/** The initial members: name to peer URLs, sorted. */
export type InitialCluster = ReadonlyMap<string, readonly EndpointUrl[]>;

/**
 * Parses `a=http://10.0.0.1:2380,b=http://10.0.0.2:2380`, or one pair per line. A name is repeated for each of its URLs.
 * Duplicate URLs are an error, because two members cannot have the same address.
 */
export function parseInitialCluster(text: string): Parsed<InitialCluster> {
  const texts = new Map<string, string[]>();
  for (const part of text.split(/[,\r\n]/).filter((piece) => piece.trim() !== '')) {
    const equals = part.indexOf('=');
    const name = (equals < 0 ? part : part.slice(0, equals)).trim();
    const url = equals < 0 ? '' : part.slice(equals + 1).trim();
    if (url === '') return { problem: `error setting up initial cluster: expected name=url instead of ${part.trim()}` };
    texts.getOrInsert(name, []).push(url);
  }
  const cluster = new Map<string, readonly EndpointUrl[]>();
  const seen = new Set<string>();
  let urlCount = 0;
  for (const [name, list] of [...texts].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const parsed = parseUrls(list.join(','));
    if ('problem' in parsed) return { problem: `error setting up initial cluster: ${parsed.problem}` };
    const problem = urlProblem(parsed.value);
    if (problem !== undefined) return { problem: `error setting up initial cluster: ${problem}` };
    urlCount += list.length;
    for (const url of parsed.value) seen.add(url.text);
    cluster.set(name, parsed.value);
  }
  if (seen.size < urlCount) {
    const pairs = [...texts].flatMap(([name, list]) => list.map((url) => `${name}=${url}`));
    return { problem: `initial cluster ${pairs.sort().join(',')} has duplicate url` };
  }
  return { value: cluster };
}

/** @returns the problem, if a URL has no host */
function urlProblem(urls: readonly EndpointUrl[]): string | undefined {
  const empty = urls.find((url) => url.kind === 'tcp' && url.host === '');
  return empty === undefined ? undefined : `unexpected empty host (${empty.text})`;
}

/** The options that define the cluster of a member without data. */
export interface BootstrapOptions {
  readonly member: { readonly name: string };
  readonly advertise: { readonly peerUrls: readonly string[] };
  readonly clustering: {
    readonly initialCluster: string;
    readonly initialClusterState: 'new' | 'existing';
    /** Present if the members are discovered. */
    readonly discovery?: object | undefined;
    readonly isReadReplica?: boolean;
  };
}

/**
 * Checks whether a member without data can bootstrap the cluster of its options, or join it. As in etcd, a restarted
 * member ignores these options.
 *
 * For a member that joins, the URLs in `--initial-cluster` must match those that it was added with. The cluster checks that
 * itself; the advertised URLs are not compared.
 *
 * @param lookup  like `dns.promises.lookup`; called only if the texts of the URLs differ
 * @returns the problem in one line, if any
 */
export async function checkBootstrap(
  { member, advertise, clustering }: BootstrapOptions,
  lookup: (host: string) => Promise<{ readonly address: string }>,
): Promise<string | undefined> {
  if (clustering.isReadReplica === true && clustering.initialClusterState !== 'existing') {
    return '--read-replica is for a member that joins: add it with member add --learner, and set --initial-cluster-state=existing';
  }
  // The initial cluster is checked when it has been discovered.
  if (clustering.discovery !== undefined) return undefined;
  const cluster = parseInitialCluster(clustering.initialCluster);
  if ('problem' in cluster) return cluster.problem;
  const own = cluster.value.get(member.name);
  if (own === undefined) return localNameProblem(member.name, [...cluster.value.keys()]);
  if (clustering.initialClusterState === 'existing') {
    return cluster.value.size > 1
      ? undefined
      : 'cannot fetch cluster info from peer urls: --initial-cluster names no member to join besides this one';
  }
  return compareUrls(
    member.name,
    own.map((url) => url.text),
    advertise.peerUrls,
    lookup,
  );
}

/** The text of etcd, and what to do. */
export function localNameProblem(name: string, members: readonly string[]): string {
  const problem = `couldn't find local name "${name}" in the initial cluster configuration`;
  const known = members.map((each) => JSON.stringify(each)).join(', ');
  return `${problem}: it has ${known}. --name must be one of these`;
}

async function compareUrls(
  name: string,
  listed: readonly string[],
  advertised: readonly string[],
  lookup: (host: string) => Promise<{ readonly address: string }>,
): Promise<string | undefined> {
  if (listed.join() === advertised.join()) return undefined;
  const resolvedListed = await resolveAll(listed, lookup);
  const resolvedAdvertised = await resolveAll(advertised, lookup);
  if ([...resolvedListed].sort().join() === [...resolvedAdvertised].sort().join()) return undefined;
  const pairs = (urls: readonly string[]): string => urls.map((url) => `${name}=${url}`).join(',');
  const unadvertised = listed.filter((_, i) => !resolvedAdvertised.includes(resolvedListed[i]!));
  if (unadvertised.length > 0) {
    return `--initial-cluster has ${pairs(unadvertised)} but missing from --initial-advertise-peer-urls=${advertised.join(',')} (resolved urls: "${resolvedAdvertised.join(',')}" != "${resolvedListed.join(',')}")`;
  }
  const unlisted = advertised.filter((_, i) => !resolvedListed.includes(resolvedAdvertised[i]!));
  return `--initial-advertise-peer-urls has ${unlisted.join(',')} but missing from --initial-cluster=${pairs(listed)}`;
}

/**
 * Normalizes URLs for comparison: each host becomes its address in the shortest form. Names that cannot be resolved stay.
 */
export async function resolveAll(
  texts: readonly string[],
  lookup: (host: string) => Promise<{ readonly address: string }>,
): Promise<readonly string[]> {
  return Promise.all(
    texts.map(async (text) => {
      const parsed = parseUrls(text);
      const url = 'value' in parsed ? parsed.value[0] : undefined;
      if (url?.kind !== 'tcp') return text;
      const name = canonicalHost(url.host);
      const host = isHostName(name)
        ? await lookup(name).then(
            ({ address }) => canonicalHost(address),
            () => name,
          )
        : name;
      return `${url.scheme}://${host.includes(':') ? `[${host}]` : host}:${url.port}`;
    }),
  );
}
