import { hexId, type Member, parseInitialCluster } from '@kontiki/cluster';
import type { Logger } from '@kontiki/std';
import type { ServerOptions } from '../config/options.js';

/** A member that is restarted without its bootstrap flags has this value, which contradicts nothing. */
const DEFAULT_PEER_URL = 'http://localhost:2380';

/**
 * Warns of settings that contradict the stored membership, and so do not have the effect that the operator expects.
 * An `--initial-cluster` that only lacks members is normal: they were added later.
 */
export function warnOfContradictions(
  { member: { name }, advertise, clustering }: Pick<ServerOptions, 'member' | 'advertise' | 'clustering'>,
  { memberId, members }: { readonly memberId: bigint; readonly members: readonly Member[] },
  logger: Pick<Logger, 'warn'>,
): void {
  const own = members.find(({ id }) => id === memberId);
  if (own === undefined) return;
  const configured = advertise.peerUrls.toSorted().join();
  const owner = members.find(
    (other) => other !== own && other.peerUrls.some((url) => advertise.peerUrls.includes(url)),
  );
  if (members.length > 1 && hasOtherPeerUrls({ advertise }, own)) {
    logger.warn('--initial-advertise-peer-urls differs from the stored peer URLs, which the other members use', {
      configured: advertise.peerUrls,
      stored: own.peerUrls,
      remedy:
        owner === undefined
          ? `if this member has moved, run \`kontikictl member update ${hexId(memberId)} --peer-urls=${configured}\`; without a quorum, see docs/guides/change-addresses.md`
          : `that URL belongs to member ${owner.name || hexId(owner.id)}: check that --data-dir is not the directory of another member, or a copy of it`,
    });
  }
  if (own.name !== '' && own.name !== name) {
    logger.warn('--name differs from the stored name, so this member is renamed', {
      configured: name,
      stored: own.name,
      remedy: 'if that is not intended, check --name and --data-dir',
    });
  }
  const storedUrls = [...members.flatMap(({ peerUrls }) => peerUrls), ...advertise.peerUrls, DEFAULT_PEER_URL];
  const unknown = namedMembers(clustering).flatMap(([each, urls]) =>
    urls.filter((url) => !storedUrls.includes(url)).map((url) => `${each}=${url}`),
  );
  if (unknown.length === 0) return;
  logger.warn('--initial-cluster names peers that are not in the stored membership, and is ignored', {
    unknown,
    stored: members.flatMap((each) => each.peerUrls.map((url) => `${each.name || hexId(each.id)}=${url}`)).join(),
    remedy:
      'if they were removed or have moved, set it to the stored list; otherwise run `kontikictl doctor` with the endpoints of all members',
  });
}

/** Whether the flags name peer URLs, and these are not the stored ones. */
export function hasOtherPeerUrls(
  { advertise }: Pick<ServerOptions, 'advertise'>,
  own: Pick<Member, 'peerUrls'>,
): boolean {
  const configured = advertise.peerUrls.toSorted().join();
  return configured !== DEFAULT_PEER_URL && configured !== own.peerUrls.toSorted().join();
}

/** Whether the flags give the member another name or other peer URLs than it has stored. */
export function differsFromStored(
  options: Pick<ServerOptions, 'member' | 'advertise'>,
  own: Pick<Member, 'name' | 'peerUrls'>,
): boolean {
  return hasOtherPeerUrls(options, own) || (own.name !== '' && own.name !== options.member.name);
}

/** The peer URLs of each member that `--initial-cluster` names, except this one. */
export function otherNamedMembers({
  member,
  advertise,
  clustering,
}: Pick<ServerOptions, 'member' | 'advertise' | 'clustering'>): readonly (readonly string[])[] {
  const ownUrls = [...advertise.peerUrls, DEFAULT_PEER_URL];
  return namedMembers(clustering)
    .filter(([name, urls]) => name !== member.name && !urls.some((url) => ownUrls.includes(url)))
    .map(([, urls]) => urls);
}

function namedMembers(clustering: ServerOptions['clustering']): readonly (readonly [string, readonly string[]])[] {
  const initial = parseInitialCluster(clustering.initialCluster);
  // Discovery and the Helm chart compute the list.
  if ('problem' in initial || clustering.discovery !== undefined || clustering.statefulSet !== undefined) return [];
  return [...initial.value].map(([name, urls]) => [name, urls.map(({ text }) => text)]);
}
