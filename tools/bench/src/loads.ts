import type { Load } from './load.js';
import { clusterStalls, hotKey, manyLeases, stalls } from './loads/background-work.js';
import { conditionalUpdate } from './loads/conditional-update.js';
import { controlPlane } from './loads/control-plane.js';
import { ctlGet } from './loads/ctl-get.js';
import { emptyMember } from './loads/empty-member.js';
import { failOver } from './loads/fail-over.js';
import { fanOut } from './loads/fan-out.js';
import { farLeader } from './loads/far-leader.js';
import { h2loadLoad } from './loads/h2load-load.js';
import { kubernetesLargest } from './loads/kubernetes-largest.js';
import { KUBERNETES_CLUSTERS, kubernetesTraffic } from './loads/kubernetes-traffic.js';
import { largeStore } from './loads/large-store.js';
import { largestStore } from './loads/largest-store.js';
import { memoryBudget } from './loads/memory-budget.js';
import { onVolumes, SLOW_VOLUME, VOLUME } from './loads/network-volumes.js';
import { noisyClients } from './loads/noisy-clients.js';
import { replaceMember } from './loads/replace-member.js';
import { restarts } from './loads/restarts.js';
import { saturatingLoad } from './loads/saturating-load.js';
import { snapshots } from './loads/snapshots.js';
import { clusterKeepalive, keepalive, watch, watcherStreams, watchers, watchInStep } from './loads/streams.js';
import { get, getOne, list, page, put, putFew, putOne, type RequestLoad, serializableGet } from './requests.js';

const KINE = { canRunOnKine: true };
const PUT_TARGET = { targets: [{ figure: 'perSecond', factor: 3 }] };
const GET_TARGET = { targets: [{ figure: 'perSecond', factor: 4.5 }] };

/** All loads. */
export const loads: readonly Load[] = [
  ...[VOLUME, SLOW_VOLUME].flatMap((volume) => [20, 200, 600, 1500].map((rate) => onVolumes(volume, rate))),
  replaceMember,
  snapshots,
  ctlGet,
  ...[false, true].flatMap((hasTls) => KUBERNETES_CLUSTERS.map((cluster) => kubernetesTraffic(cluster, hasTls))),
  kubernetesLargest,
  controlPlane,
  failOver,
  restarts,
  farLeader,
  saturatingLoad(put, PUT_TARGET),
  withH2load(put),
  h2loadLoad(putOne, KINE),
  conditionalUpdate,
  saturatingLoad(get, { ...KINE, ...GET_TARGET }),
  withH2load(get),
  saturatingLoad(serializableGet),
  h2loadLoad(list, KINE),
  h2loadLoad(page, KINE),
  saturatingLoad(put, { name: 'tls-put', title: `${put.title}, TLS`, setup: { tls: true }, ...PUT_TARGET }),
  saturatingLoad(get, { name: 'tls-get', title: `${get.title}, TLS`, setup: { tls: true }, ...GET_TARGET }),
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
  watchInStep,
  watchers,
  watcherStreams,
  fanOut,
  keepalive,
  clusterKeepalive,
  emptyMember,
  largeStore,
  memoryBudget,
  largestStore,
  stalls,
  clusterStalls,
  hotKey,
  manyLeases,
  noisyClients,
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
