/*
 * A member from its files to its services, without sockets. The server and the simulator both start it here.
 */
import type { Routes } from '@kontiki/daemon/http';
import { Deferred, pause } from '@kontiki/std';
import type { Availability } from '../availability/availability.js';
import { CLUSTER_WAIT_MS, ClientGate, GATE_STATES } from '../availability/client-gate.js';
import { EventLoop } from '../consensus/event-loop.js';
import { createEndpointDependencies } from '../http/member-endpoints.js';
import { type EndpointDependencies, metricsRoutes, peerRoutes } from '../http/routes.js';
import type { MemberPorts } from '../member/context/dependencies.js';
import { createMemberDependencies } from '../member/create-dependencies.js';
import { type LocalMember, openLocalMember } from '../member/local-member.js';
import { recordOptionMetrics, registerMemberGauges } from '../member/metrics-wiring.js';
import { ensureAuthEnabled } from '../member/system/initial-root.js';
import type { MemberParts } from '../member-parts.js';
import { hasOtherPeerUrls, warnOfContradictions } from '../membership/check-settings.js';
import { publishMember, republishLostAttributes } from '../membership/publish-member.js';
import { logAuthentication, logMembers } from '../observability/events.js';
import { routesForOwnCluster } from '../peers/identity.js';
import { peerApiRoutes } from '../peers/routes.js';
import { Waiters } from '../rpc/services/locks/waiters.js';
import { GRACE_MS } from './frontends.js';
import { openAvailability } from './open-availability.js';
import { openGateWhenReady } from './open-gate.js';
import { openRpc, type Rpc } from './open-rpc.js';
import type { StartContext } from './start-context.js';

/** Timeout of the request for the member list of another member. */
const ASK_MEMBERS_MS = 5000;

/** How long a leader that stops waits for the next one. */
const LEADERSHIP_TRANSFER_MS = 2000;

/** The port for the addresses on which a member listens. */
export interface Listeners {
  /** Called as soon as the member runs, with the routes for other members and those for monitoring. */
  serve(routes: { readonly peers: Routes; readonly metrics: Routes }, member: LocalMember): void;
  /** Whether their TLS files on disk were rejected. Absent if they have none. */
  hasInvalidCertificateFiles?(): boolean;
  /** Must accept nothing new, complete the requests in progress, and close all connections. */
  close(): Promise<void>;
}

export interface ServingMember {
  readonly member: LocalMember;
  readonly rpc: Rpc;
  readonly gate: ClientGate;
  readonly availability: Availability;
  readonly endpoints: EndpointDependencies;
  /**
   * Resolves when the cluster has stored name and client URLs of this member and, with an initial root password, has
   * authentication enabled; never if the member stops first.
   */
  readonly ready: Promise<void>;
}

/**
 * Recovers, bootstraps or joins, starts raft and creates the services. Resolves when the gate for clients opens, or
 * after {@link CLUSTER_WAIT_MS}, so that the client addresses can answer health checks. On stop the listeners are
 * closed before the member.
 *
 * @param signal  ends the wait for the cluster
 */
export async function startServingMember(
  context: StartContext,
  ports: MemberPorts,
  listeners: Listeners,
  signal?: AbortSignal,
): Promise<ServingMember> {
  const { options, logger, metrics, onStop } = context;
  const scheduler = new EventLoop(ports.nextIteration);
  const dependencies = createMemberDependencies(options, ports, { logger, metrics, scheduler });
  const member = await openLocalMember(options, dependencies);
  onStop(() => member.stop());
  const waiters = new Waiters(ports.clock);
  onStop(() => waiters.stopDuring(listeners.close(), GRACE_MS));
  onStop(() => transferLeadershipBeforeStop(context, ports, member));
  logMembers(member.membership, member.consensus.memberId, logger.named('cluster'));
  checkSettingsAfterReplay(context, member);
  logAuthentication(member.auth, logger.named('auth'));
  recordOptionMetrics(metrics, options);
  registerMemberGauges(metrics, member);
  const gate = new ClientGate(logger.named('server'));
  for (const state of GATE_STATES) metrics.service.clientGate(state).readFrom(() => (gate.state === state ? 1 : 0));
  const availability = openAvailability(context, ports, member, gate);
  // Before anything is served, because it fails if the audit log cannot be written.
  const rpc = openRpc(
    context,
    ports,
    member,
    availability,
    scheduler,
    waiters,
    () => listeners.hasInvalidCertificateFiles?.() ?? false,
  );
  const endpoints = createEndpointDependencies(member, gate, metrics, logger.named('http'));
  // Before everything that waits for the cluster: that may be waiting for this member, and monitoring has to see it.
  const peers = new Map([...peerApiRoutes(member, options.tuning, context.lifetimes), ...peerRoutes(endpoints)]);
  listeners.serve({ peers: routesForOwnCluster(member, peers), metrics: metricsRoutes(endpoints) }, member);
  // Before clients can read corrupt data.
  if (options.tuning.initialCorruptCheck && !member.trouble.has('corruption')) await member.checkBeforeServing();
  // Before clients are served, so that the cluster can tell them the addresses of this member.
  const published = publish(context, ports, member);
  const authEnabled = applyInitialRootPassword(context, ports, member, published);
  openGateWhenReady(context, ports, member, gate, published, authEnabled);
  await waitForCluster(ports, Promise.race([gate.opened, member.failed]), signal);
  return { member, rpc, gate, availability, endpoints, ready: authEnabled ?? published };
}

/** The log may have changes of the membership that the database lacks. */
function checkSettingsAfterReplay({ options, logger }: StartContext, member: LocalMember): void {
  const { driver, recoveredCommit, membership, consensus } = member;
  driver.applied.reached(recoveredCommit).then(
    () =>
      warnOfContradictions(
        options,
        { memberId: consensus.memberId, members: membership.list() },
        logger.named('cluster'),
      ),
    // Raft has stopped, which the member reports itself.
    () => {},
  );
}

/** The others need not wait for an election timeout. */
async function transferLeadershipBeforeStop(
  { options, logger }: StartContext,
  { clock }: MemberPorts,
  member: MemberParts,
): Promise<void> {
  member.candidacies.isStopping = true;
  const inTrouble = member.consensus.isLeader ? await member.clusterTrouble.unhealthyVoters() : [];
  const outcome = await member.members.transferLeadershipBeforeStop(LEADERSHIP_TRANSFER_MS, inTrouble);
  if (outcome !== 'not needed') logger.named('server').info('leadership transfer before stopping', { outcome });
  // Proposals that the others have sent to this member before they knew its successor are still to be passed on.
  if (outcome === 'transferred') await pause(clock, Math.min(options.member.heartbeatMs, LEADERSHIP_TRANSFER_MS));
}

/** Stores name and client URLs of this member in the cluster. Resolves then, and never if it stops first. */
async function publish(
  { options, logger, onStop }: StartContext,
  { clock, random, remote }: MemberPorts,
  member: LocalMember,
): Promise<void> {
  const publishing = new AbortController();
  let adopting: Promise<void> | undefined;
  onStop(async () => {
    publishing.abort();
    await adopting;
  });
  member.failed.catch(() => publishing.abort());
  const { membership, consensus, peerGuard } = member;
  const unpublished = membership.list().filter(({ clientUrls }) => clientUrls.length === 0);
  // It rejects only if the member stops, and `publishMember` then proposes nothing.
  if (peerGuard.loneRestore !== undefined) await peerGuard.loneRestore.wait(publishing.signal).catch(() => {});
  await publishMember({
    memberId: consensus.memberId,
    membership,
    name: options.member.name,
    clientUrls: options.advertise.clientUrls,
    async propose(name, clientUrls) {
      // Only new members use the peer URLs of an only member, and a wrong one would cost the quorum when they are added.
      const [only, other] = membership.list();
      if (other === undefined && hasOtherPeerUrls(options, only!))
        await member.members.update(only!.id, options.advertise.peerUrls);
      await consensus.publish(name, clientUrls);
    },
    clock,
    random,
    logger: logger.named('server'),
    signal: publishing.signal,
  });
  if (publishing.signal.aborted) await new Promise(() => {});
  // Without this record, the next start only makes leases longer.
  adopting = member.directory.adopt().catch(() => {});
  void republishLostAttributes({
    membership,
    unpublished,
    membersOf: async ({ peerUrls }) => (await remote.members(peerUrls, ASK_MEMBERS_MS)).members,
    readBarrier: () => consensus.readBarrier(),
    propose: (name, clientUrls, id) => consensus.publish(name, clientUrls, id),
    logger: logger.named('server'),
  });
}

/** Resolves when authentication is enabled, and never if the member stops first. `undefined` without a password. */
function applyInitialRootPassword(
  { logger, onStop }: StartContext,
  { clock, random, initialRootPassword: password }: MemberPorts,
  { auth, users, failed }: LocalMember,
  caughtUp: Promise<void>,
): Promise<void> | undefined {
  if (password === undefined) return undefined;
  const stopping = new AbortController();
  onStop(async () => stopping.abort());
  failed.catch(() => stopping.abort());
  return caughtUp.then(async () => {
    await ensureAuthEnabled({
      auth,
      password,
      propose: (request) => users.manage(request, undefined),
      clock,
      random,
      logger: logger.named('auth'),
      signal: stopping.signal,
    });
    if (stopping.signal.aborted) await new Promise(() => {});
  });
}

/** Waits at most {@link CLUSTER_WAIT_MS}. */
async function waitForCluster({ clock }: MemberPorts, ready: Promise<void>, signal?: AbortSignal): Promise<void> {
  const timeout = new Deferred<void>();
  if (signal?.aborted) timeout.resolve();
  signal?.addEventListener('abort', () => timeout.resolve(), { once: true });
  const timer = clock.after(CLUSTER_WAIT_MS, () => timeout.resolve());
  await Promise.race([ready, timeout.promise]).finally(() => timer.cancel());
}
