import { setTimeout as delay } from 'node:timers/promises';
import { hexId } from '@kontiki/cluster';
import { messageOf } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import type { Parts } from '../member-parts.js';
import { adviceOn } from './advice.js';
import type { StoredRelease } from './api-server.js';
import { decideLeading, type LeadingFacts, type LeadingStep } from './decide-leading.js';
import { decideMisaddressed } from './decide-misaddressed.js';
import { decideWithoutLeader } from './decide-without-quorum.js';
import { ordinalsBelow, type PodReport, podCountOf, type Seat, type Wait } from './facts.js';
import type { Names } from './names.js';
import { createObstacleLog, type Surroundings } from './surroundings.js';

export type RunningMember = Parts<'consensus' | 'membership' | 'members' | 'rebuilds' | 'clusterTrouble' | 'autopilot'>;

const BUSY_MS = 500;
/** The interval of a leader that has nothing to do. A follower makes no requests. */
const IDLE_MS = 2000;
/** For so many election timeouts, a missing leader is only an election. */
const ELECTIONS = 3;
/** Changes are refused for five seconds after a member has connected, which is not worth a warning. */
const GRACE_MS = 10_000;

/** The address by which other members know this one, if its pod has another. The only member updates its own. */
export function formerUrlOf(
  { consensus, membership }: Parts<'consensus' | 'membership'>,
  names: Names,
): string | undefined {
  if (membership.list().length <= 1) return undefined;
  return names.formerUrl(membership.member(consensus.memberId)?.peerUrls ?? []);
}

/**
 * Takes the steps that this member decides on, while it leads, has no leader, or has the wrong address.
 * @param report  of this pod
 * @returns when the member is to recover; the request for that is withdrawn by then, so that it is followed only once
 * @throws the signal's reason
 */
export async function reconcile(
  around: Surroundings,
  member: RunningMember,
  report: () => PodReport,
  signal: AbortSignal,
): Promise<void> {
  const { options, log, names, api, others } = around;
  const { consensus, membership } = member;
  const logObstacle = createObstacleLog(log, GRACE_MS);
  for (let ledMs = systemClock.monotonic(); ;) {
    let pauseMs = BUSY_MS;
    let obstacle: string | undefined;
    let wantedVoters: readonly Seat[] | undefined;
    if (consensus.hasLeader) ledMs = systemClock.monotonic();
    try {
      const known = formerUrlOf(member, names);
      if (known !== undefined) {
        // The advice holds also without the API server.
        const release = await api.read().catch(() => undefined);
        const step = decideMisaddressed(known, release);
        signal.throwIfAborted();
        if (step.kind === 'wait') obstacle = adviceOn(step.obstacle, names, release?.record.request);
        else await take(step, around, member, release!);
      } else if (consensus.isLeader) {
        const release = await api.read();
        const step = decideLeading(await gather(around, member, release, report));
        signal.throwIfAborted();
        if (step === undefined) pauseMs = IDLE_MS;
        else if (step.kind === 'wait') obstacle = adviceOn(step.obstacle, names, release.record.request);
        else if (step.kind === 'want voters') wantedVoters = step.voters;
        else if (consensus.isLeader) await take(step, around, member, release);
      } else if (systemClock.monotonic() - ledMs >= ELECTIONS * options.member.electionMs) {
        const release = await api.read();
        const seats = others.seatsOf(membership.list());
        const pods = await others.reports(ordinalsBelow(podCountOf(release)), report());
        const step = decideWithoutLeader({ ordinal: names.ordinal, release, seats, pods });
        signal.throwIfAborted();
        if (step.kind === 'recover') return await api.record(release, { ...release.record, request: undefined });
        if (step.kind === 'wait') obstacle = adviceOn(step.obstacle, names, release.record.request);
        else if (!consensus.hasLeader) await take(step, around, member, release);
      }
    } catch (error) {
      signal.throwIfAborted();
      obstacle = `cannot follow the StatefulSet: ${messageOf(error)}`;
    }
    member.autopilot.wantedVoters = wantedVoters?.map(({ id }) => id);
    logObstacle(wantedVoters === undefined ? obstacle : awaitedChange(wantedVoters, names));
    await delay(pauseMs, undefined, { signal });
  }
}

function awaitedChange(wantedVoters: readonly Seat[], names: Names): string {
  const learner = wantedVoters.find(({ isLearner }) => isLearner);
  if (learner === undefined) return 'waiting until a member that stays has taken over the leadership';
  return `waiting until ${names.pod(learner.ordinal!)} has caught up and is promoted. With --promote-learners-after=0, run "member promote ${hexId(learner.id)}"`;
}

async function gather(
  { names, others }: Surroundings,
  { consensus, membership, members, clusterTrouble }: RunningMember,
  release: StoredRelease,
  report: () => PodReport,
): Promise<LeadingFacts> {
  await consensus.readBarrier();
  const { memberId, clusterId } = consensus;
  const seats = others.seatsOf(membership.list());
  const isRebuilding = membership.rebuilds().some(({ phase }) => phase === 'adding');
  // Only a removal is worth the requests for a closer look.
  const isShrinking = seats.some(({ ordinal = -1 }) => ordinal >= release.members);
  const isHealthy = async (id: bigint): Promise<boolean> =>
    members.isConnectedSteadily(id) &&
    (!isShrinking || ((await clusterTrouble.isHealthy(id)) && (id === memberId || (await members.keepsUp(id)))));
  const verdicts = await Promise.all(seats.map(({ id }) => isHealthy(id)));
  const healthy = seats.filter((_, i) => verdicts[i]);
  const settled = healthy.filter(({ isLearner }) => !isLearner).map(({ ordinal }) => ordinal);
  const pods = await others.reports(
    ordinalsBelow(release.members).filter((ordinal) => !settled.includes(ordinal)),
    report(),
  );
  const cluster = hexId(clusterId);
  const own = { ordinal: names.ordinal, memberId, cluster, url: names.url(0) };
  return { ...own, release, seats, healthy: new Set(healthy.map(({ id }) => id)), pods, isRebuilding };
}

async function changeMember(
  { kind, seat }: Extract<LeadingStep, { seat: Seat }>,
  { log, names }: Surroundings,
  { members, rebuilds }: RunningMember,
): Promise<void> {
  const { id, ordinal = names.ordinal } = seat;
  const actions = {
    rebuild: () => rebuilds.start(id),
    remove: () => members.remove(id),
    update: () => members.update(id, [names.url(names.ordinal)]),
  };
  await actions[kind]().catch((cause: unknown) => {
    throw new Error(`${kind} ${names.pod(ordinal)}: ${messageOf(cause)}`, { cause });
  });
  log.info('changed the cluster', { step: kind, pod: names.pod(ordinal), 'member-id': hexId(id) });
}

async function take(
  step: Exclude<LeadingStep, Wait | { kind: 'want voters' }>,
  around: Surroundings,
  member: RunningMember,
  release: StoredRelease,
): Promise<void> {
  const { log, names, api } = around;
  if (step.kind === 'record') {
    const { request } = release.record;
    await api.record(release, step.record);
    if (request !== undefined) log.warn(`the request "${request}" is withdrawn, because the cluster has a quorum`);
    return;
  }
  if (step.kind === 'replace') {
    if (!(await api.replacePod())) {
      throw new Error('this pod has another peer address than its StatefulSet, which has no later revision for it');
    }
    return log.warn('deleted this pod, so that the next one has the peer address of the StatefulSet');
  }
  if (step.kind === 'scale') {
    await api.scale(release, step.replicas);
    return log.info('scaled the StatefulSet to the pods that the cluster needs', { replicas: step.replicas });
  }
  if (step.kind === 'add') {
    await member.members.add([names.url(step.ordinal)], true, true);
    return log.info('changed the cluster', { step: step.kind, pod: names.pod(step.ordinal) });
  }
  await changeMember(step, around, member);
}
