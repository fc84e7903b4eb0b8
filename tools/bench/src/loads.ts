import type { Load } from './load.js';
import { stalls } from './loads/background-work.js';
import { conditionalUpdate } from './loads/conditional-update.js';
import { diskTrouble } from './loads/disk-trouble.js';
import { emptyMember } from './loads/empty-member.js';
import { everyday } from './loads/everyday.js';
import { failOver } from './loads/fail-over.js';
import { h2loadLoad } from './loads/h2load-load.js';
import { KUBERNETES_CLUSTERS, kubernetesTraffic } from './loads/kubernetes-traffic.js';
import { largeStore } from './loads/large-store.js';
import { onVolumes, SLOW_VOLUME, VOLUME } from './loads/network-volumes.js';
import { readThenCommit } from './loads/read-then-commit.js';
import { replaceMember } from './loads/replace-member.js';
import { restarts } from './loads/restarts.js';
import { saturatingLoad } from './loads/saturating-load.js';
import { snapshots } from './loads/snapshots.js';
import { storeOfSize } from './loads/store-size.js';
import { watch } from './loads/streams.js';
import { acrossZones, trafficAcrossZones } from './loads/zones.js';
import { get, getOne, list, page, put, putFew, putOne, type RequestLoad, serializableGet } from './requests.js';

/** All loads. */
export const loads: readonly Load[] = [
  ...[VOLUME, SLOW_VOLUME].flatMap((volume) => [20, 200, 600, 1500].map((rate) => onVolumes(volume, rate))),
  onVolumes(VOLUME, 20, { isNew: true }),
  replaceMember,
  snapshots,
  everyday,
  ...[false, true].flatMap((hasTls) => KUBERNETES_CLUSTERS.map((cluster) => kubernetesTraffic(cluster, hasTls))),
  failOver,
  restarts,
  diskTrouble,
  ...[2, 10, 40].map((roundTripMs) => acrossZones(roundTripMs, 3)),
  acrossZones(10, 5),
  ...KUBERNETES_CLUSTERS.filter(({ members }) => members === 3).map(trafficAcrossZones),
  saturatingLoad(put),
  withH2load(put),
  h2loadLoad(putOne),
  conditionalUpdate,
  readThenCommit,
  saturatingLoad(get),
  withH2load(get),
  saturatingLoad(serializableGet),
  h2loadLoad(list),
  h2loadLoad(page),
  saturatingLoad(put, { name: 'tls-put', title: `${put.title}, TLS`, setup: { tls: true } }),
  saturatingLoad(get, { name: 'tls-get', title: `${get.title}, TLS`, setup: { tls: true } }),
  saturatingLoad(put, { name: 'token-put', title: `${put.title}, with a token`, setup: { hasToken: true } }),
  saturatingLoad(get, { name: 'token-get', title: `${get.title}, with a token`, setup: { hasToken: true } }),
  audited(put),
  audited(get),
  saturatingLoad(put, { name: 'cluster-put', title: `${put.title}, 3 members`, setup: { members: 3 } }),
  ofCluster(putOne),
  ofCluster(putOne, { tls: true }),
  ofCluster(putFew),
  ofCluster(putFew, { tls: true }),
  ofCluster(getOne),
  saturatingLoad(get, {
    name: 'cluster-get',
    title: `${get.title}, from a follower`,
    setup: { members: 3, target: 'follower' },
  }),
  watch,
  emptyMember,
  largeStore,
  stalls,
  ...[1, 10].map(storeOfSize),
];

/** The load on the leader of three members. */
function ofCluster(requests: RequestLoad, { tls = false } = {}): Load {
  return h2loadLoad(requests, {
    name: `cluster-${tls ? 'tls-' : ''}${requests.name}`,
    title: `${requests.title}, 3 members${tls ? ', TLS' : ''}`,
    setup: { members: 3, tls },
  });
}

/** With a token, and a line in the audit log for each call. */
function audited(requests: RequestLoad): Load {
  return saturatingLoad(requests, {
    name: `audited-${requests.name}`,
    title: `${requests.title}, with a token and the audit log`,
    setup: { hasToken: true, hasAuditLog: true },
    onlyOnKontiki: true,
  });
}

/** A load of the own client again, from a program that others have written. */
function withH2load(requests: RequestLoad): Load {
  return h2loadLoad(requests, { name: `h2load-${requests.name}`, title: `${requests.title}, from h2load` });
}
