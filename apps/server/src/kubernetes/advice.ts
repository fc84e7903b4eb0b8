import { hexId } from '@kontiki/cluster';
import type { StayReason } from './decide-leaving.js';
import type { Obstacle } from './facts.js';
import type { Names } from './names.js';

const GO_BACK =
  'Go back to the earlier values of clusterDomain and TLS between members, with `helm rollback RELEASE REVISION` or the ' +
  'earlier manifests. To change them, set `members` to 1 first, and wait until the other pods are gone';

export const UNUSED_RESTORE: string =
  'the value `restore` of the chart is set, but this volume has data, so nothing is restored. If that is the data you ' +
  'want, remove the value. Otherwise see docs/guides/recover-with-helm.md';

/** Why a member runs although its pod is terminated. */
export const STAY_REASONS: Readonly<Record<StayReason, string>> = {
  surplus: 'this pod is surplus; its member runs until the leader has removed it',
  shrinking: 'this member runs until the leader has removed the surplus members',
  turns: 'this member runs until the other terminated pods have been replaced, and all members have a leader',
  'next address':
    'the next pod would have another peer address than the other member knows, which takes the quorum, so this member ' +
    `runs as long as its grace period allows. ${GO_BACK}`,
  quorum:
    'the cluster would lose its quorum without this member, so it runs until another member is back or the grace ' +
    'period of the pod ends. Repair the pods that are down; a deleted pod returns with the current settings. If ' +
    '`members` was lowered, let the pods reach the API server, or raise it again',
};

/** Why a pod changes nothing, and what an operator can do. @param request  of an operator, which is answered */
export function adviceOn(obstacle: Obstacle, names: Names, request?: string): string {
  const isAnswered = request !== undefined && obstacle.kind !== 'other founder';
  return `${isAnswered ? `this pod does not follow the request "${request}" now: ` : ''}${explain(obstacle, names)}`;
}

function explain(obstacle: Obstacle, names: Names): string {
  const kubectl = `kubectl --namespace ${names.namespace}`;
  const request = (what: string): string =>
    `${kubectl} patch configmap ${names.record} --patch '{"data":{"request":"${what}"}}'`;
  const byHand =
    'If that does not happen, see the log of the leader. If the leader is no pod of this chart version, do it there: kontikictl member';
  const pods = (ordinals: readonly number[]): string => ordinals.map((each) => names.pod(each)).join(', ');
  const claims = (ordinals: readonly number[]): string => ordinals.map((each) => names.claim(each)).join(', ');
  const include = (ordinals: readonly number[]): string =>
    `give them pods with \`helm upgrade … --set members=${Math.max(...ordinals) + 1}\`, whose logs have the next step`;
  switch (obstacle.kind) {
    case 'no release':
      return 'no quorum responds, and without the API server this pod cannot tell whether there was a cluster';
    case 'surplus':
      return 'this pod is beyond the value `members` of the chart, and joins when that is raised';
    case 'not added':
      return `waiting for the leader to add this pod. ${byHand} add ${names.pod(names.ordinal)} --learner --peer-urls ${names.url(names.ordinal)}`;
    case 'not rebuilt':
      return `the data of this member is gone; waiting for the leader to rebuild it. ${byHand} rebuild ${hexId(obstacle.id)}`;
    case 'no quorum':
      return 'the cluster has no quorum; nothing is changed until enough of its pods run';
    case 'quorum lost':
      return (
        'too many members have lost their data for a quorum, so nothing is changed. Put their volumes back; or go on ' +
        `with the latest data that is left, which may lack acknowledged writes: ${request('recover')}`
      );
    case 'all lost':
      return (
        'this release has had a cluster, or may have, and no pod has its data, so nothing is changed. Put the volumes ' +
        'back; ' +
        (obstacle.ordinals.length > 0
          ? `or go on with the older data in ${claims(obstacle.ordinals)}: ${include(obstacle.ordinals)}; `
          : '') +
        `or begin a new cluster, from the value \`restore\` of the chart or else empty: ${request('bootstrap')}`
      );
    case 'never bootstraps':
      return 'no member responds, and with --initial-cluster or --initial-cluster-state=existing no cluster is bootstrapped';
    case 'other address':
      return (
        `the members know each other by addresses such as ${obstacle.known}, but this pod has ` +
        `${names.url(names.ordinal)}, so it does not become ready. ${GO_BACK}`
      );
    case 'other founder':
      return `waiting for ${names.pod(obstacle.ordinal)} to bootstrap the cluster`;
    case 'pods not empty':
      return `no member responds; waiting for ${pods(obstacle.ordinals)}, which may have data`;
    case 'only stale data':
      return (
        `the only data left is that of removed members, in ${claims(obstacle.ordinals)}, so nothing is changed. Put the ` +
        'lost volumes back; or delete these claims and their pods, which gives the data up; or begin a new cluster with ' +
        'the data of one pod, which lacks the writes since its removal. The request ends with the number of that pod, ' +
        `and a shrink usually removes the lowest last: ${request(`recover-${obstacle.ordinals[0]}`)}`
      );
    case 'spare claims':
      return (
        `volumes without a pod may have data, so no cluster is bootstrapped. To keep it, ${include(obstacle.ordinals)}; ` +
        `or give that data up: ${kubectl} delete pvc ${obstacle.ordinals.map((each) => names.claim(each)).join(' ')}`
      );
    case 'pods missing':
      return `waiting for ${pods(obstacle.ordinals)}: see the state and the log of each`;
    case 'unsafe removal':
      return 'surplus members stay, because too few of the others are healthy';
    case 'rebuilding':
      return 'waiting for a rebuild: see "kontikictl member rebuilds"';
  }
}
