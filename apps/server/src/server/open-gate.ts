import type { Timer } from '@kontiki/std';
import { type ClientGate, type GateFacts, needsEvidence } from '../availability/client-gate.js';
import { ServiceEvidence } from '../availability/service-evidence.js';
import type { MemberPorts } from '../member/context/dependencies.js';
import type { LocalMember } from '../member/local-member.js';
import type { StartContext } from './start-context.js';

const UPDATE_INTERVAL_MS = 250;

/**
 * Reports the state of a member to its gate: until it has caught up, and again if its data becomes unusable.
 * @param published  resolves when the member has applied the entry with which it published its client URLs
 * @param authEnabled  resolves when the initial root password is applied or not needed; `undefined` if there is none
 */
export function openGateWhenReady(
  { onStop }: StartContext,
  { clock, servesClients = async () => false }: MemberPorts,
  { auth, consensus, membership, driver, trouble, peerGuard, recoveredCommit }: LocalMember,
  gate: ClientGate,
  published: Promise<void>,
  authEnabled: Promise<void> | undefined,
): void {
  const isPublished = (): boolean => (membership.member(consensus.memberId)?.clientUrls.length ?? 0) > 0;
  const startedMs = clock.monotonic();
  const progress = { hasCaughtUp: false, hasJoinedBefore: isPublished(), hasReplayed: false };
  let leaderLostMs = consensus.hasLeader ? undefined : startedMs;
  let timer: Timer | undefined;
  let awaitsAuth = authEnabled !== undefined;
  let isStopped = false;
  const evidence = new ServiceEvidence({
    clock,
    servesClients,
    otherVoters: () => membership.voters().filter(({ id }) => id !== consensus.memberId),
    onFound: () => update(),
  });

  const update = (change: Partial<typeof progress> = {}): void => {
    timer?.cancel();
    if (isStopped) return;
    const nowMs = clock.monotonic();
    Object.assign(progress, change);
    const hasMetSuccessor = !gate.isFinal && peerGuard.hasMetSuccessor;
    // Without a quorum it can take no write, so operators may still read and save what the restored member lacks.
    const rivalsSuccessor = hasMetSuccessor && (consensus.hasLeader || progress.hasCaughtUp);
    const facts: GateFacts = {
      ...progress,
      hasStorageTrouble: trouble.kinds.some((kind) => kind !== 'low_memory'),
      mustEnableAuth: awaitsAuth && !auth.enabled,
      mayBeWiped: !gate.isFinal && peerGuard.mayBeWiped,
      hasSurvivor:
        !gate.isFinal && (peerGuard.survivor !== undefined || peerGuard.meetsRestoredVoter || rivalsSuccessor),
      hasRival: peerGuard.loneRestore?.hasRival === true,
      isLeader: consensus.isLeader,
      isOutOfService: consensus.isOutOfService,
      othersServe: evidence.isRecent || hasMetSuccessor,
      uptimeMs: nowMs - startedMs,
      leaderlessMs: leaderLostMs === undefined ? undefined : nowMs - leaderLostMs,
    };
    gate.update(facts);
    if (needsEvidence(facts)) evidence.refresh();
    if (!gate.isFinal || facts.isOutOfService) timer = clock.after(UPDATE_INTERVAL_MS, () => update());
  };

  consensus.onLeader((hasLeader) => {
    leaderLostMs = hasLeader ? undefined : (leaderLostMs ?? clock.monotonic());
    if (hasLeader && peerGuard.hasMetSuccessor) queueMicrotask(update);
  });
  peerGuard.onConflict(() => update());
  // Not at once, because both happen in the middle of a read or of an entry. A second voter can take the clients.
  for (const source of [trouble, membership]) source.onChange(() => queueMicrotask(update));
  driver.applied.reached(recoveredCommit).then(
    () => update({ hasReplayed: true, hasJoinedBefore: isPublished() }),
    // Raft has stopped, which the member reports itself.
    () => {},
  );
  void published.then(() => update({ hasCaughtUp: true }));
  void authEnabled?.then(() => {
    awaitsAuth = false;
    update();
  });
  onStop(async () => {
    isStopped = true;
    timer?.cancel();
  });
  update();
}
