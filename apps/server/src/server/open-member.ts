import type { ServerLogger } from '@kontiki/daemon/log';
import { Deferred } from '@kontiki/std';
import { systemClock, systemRandom } from '@kontiki/std/node';
import type { EventLoop } from '../consensus/event-loop.js';
import { type LocalMember, openLocalMember } from '../member/local-member.js';
import { recordOptionMetrics, registerMemberGauges } from '../member/metrics-wiring.js';
import type { PreloadedModules } from '../member/preload.js';
import { createMemberDependencies } from '../member/system-dependencies.js';
import type { MemberParts } from '../member-parts.js';
import { publishMember } from '../membership/publish-member.js';
import { logAuthentication, logMembers } from '../observability/events.js';
import type { Network, PeerSide } from './open-network.js';
import type { StartContext } from './start-context.js';

/** How long clients have to wait for a member that has not joined its cluster yet. */
const CLUSTER_READY_MS = 5000;

/** How long a leader that stops waits for the next one. */
const LEADERSHIP_TRANSFER_MS = 2000;

/** Recovers, bootstraps or joins, and starts raft. On stop all connections are closed before the member. */
export async function openMember(
  { options, logger, metrics, onStop }: StartContext,
  { frontends }: Network,
  { peerNetwork }: PeerSide,
  modules: PreloadedModules,
  eventLoop: EventLoop,
): Promise<LocalMember> {
  const dependencies = createMemberDependencies(options, { logger, metrics, modules, peerNetwork, eventLoop });
  const member = await openLocalMember(options, dependencies);
  onStop(() => member.stop());
  onStop(() => frontends.close());
  onStop(() => transferLeadershipBeforeStop(member, logger));
  logMembers(member.membership, member.consensus.memberId, logger.named('cluster'));
  logAuthentication(member.auth, logger.named('auth'));
  recordOptionMetrics(metrics, options);
  registerMemberGauges(metrics, member);
  return member;
}

/** The others need not wait for an election timeout. */
async function transferLeadershipBeforeStop(member: MemberParts, logger: ServerLogger): Promise<void> {
  const inTrouble = member.consensus.isLeader ? await member.clusterTrouble.unhealthyVoters() : [];
  const outcome = await member.members.transferLeadershipBeforeStop(LEADERSHIP_TRANSFER_MS, inTrouble);
  if (outcome !== 'not needed') logger.named('server').info('leadership transfer before stopping', { outcome });
}

/** Stores name and client URLs of this member in the cluster. Resolves then, and never if it stops first. */
export async function publish({ options, logger, onStop }: StartContext, member: LocalMember): Promise<void> {
  const publishing = new AbortController();
  onStop(async () => publishing.abort());
  member.failed.catch(() => publishing.abort());
  await publishMember({
    memberId: member.consensus.memberId,
    membership: member.membership,
    name: options.member.name,
    clientUrls: options.advertise.clientUrls,
    propose: (name, clientUrls) => member.consensus.publish(name, clientUrls),
    clock: systemClock,
    random: systemRandom,
    logger: logger.named('server'),
    signal: publishing.signal,
  });
  if (publishing.signal.aborted) await new Promise(() => {});
}

/** Waits at most {@link CLUSTER_READY_MS}: a cluster that cannot elect a leader must still let operators inspect its members. */
export async function waitForCluster(
  { logger }: StartContext,
  ready: Promise<void>,
  signal?: AbortSignal,
): Promise<void> {
  const timeout = new Deferred<void>();
  if (signal?.aborted) timeout.resolve();
  signal?.addEventListener('abort', () => timeout.resolve(), { once: true });
  const timer = systemClock.after(CLUSTER_READY_MS, () => {
    logger.named('server').warn('timed out waiting for the cluster to be ready; clients are served anyway');
    timeout.resolve();
  });
  await Promise.race([ready, timeout.promise]).finally(() => timer.cancel());
}
