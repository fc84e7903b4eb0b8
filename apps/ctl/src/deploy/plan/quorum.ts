import type { ClusterFacts, Service, Wanted } from './model.js';

/** Whether the ready voters other than `service` are a majority. */
export function keepsQuorum(
  wanted: Wanted,
  cluster: ClusterFacts | undefined,
  ready: ReadonlySet<string>,
  service: Service,
): boolean {
  const voters = cluster?.members.filter(({ isLearner }) => !isLearner).map(({ peerUrls }) => peerUrls);
  const all = voters ?? wanted.members.map(({ peerUrl }) => [peerUrl]);
  const others = wanted.members.filter(
    ({ name, peerUrl }) => name !== service.name && ready.has(name) && all.some((urls) => urls.includes(peerUrl)),
  );
  return others.length > all.length / 2;
}
