import type { Clock, Timer } from '@kontiki/std';
import type { LocalMember } from '../member/local-member.js';
import type { ClientGate } from '../membership/client-gate.js';
import type { StartContext } from './start-context.js';

const UPDATE_INTERVAL_MS = 250;

/**
 * Reports the progress of a starting member to its gate, until the gate is open for good.
 * @param published  resolves when the member has applied the entry with which it published its client URLs
 * @param authEnabled  resolves when the initial root password is applied or not needed; `undefined` if there is none
 */
export function openGateWhenReady(
  { onStop }: StartContext,
  clock: Clock,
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

  const update = (change: Partial<typeof progress> = {}): void => {
    timer?.cancel();
    if (isStopped) return;
    const nowMs = clock.monotonic();
    gate.update({
      ...Object.assign(progress, change),
      hasStorageTrouble: trouble.kinds.some((kind) => kind !== 'low_memory'),
      mustEnableAuth: awaitsAuth && !auth.enabled,
      mayBeWiped: peerGuard.mayBeWiped,
      hasSurvivor: peerGuard.survivor !== undefined,
      isOutnumbered: peerGuard.isOutnumbered,
      uptimeMs: nowMs - startedMs,
      leaderlessMs: leaderLostMs === undefined ? undefined : nowMs - leaderLostMs,
    });
    if (!gate.isFinal) timer = clock.after(UPDATE_INTERVAL_MS, () => update());
  };

  consensus.onLeader((hasLeader) => {
    leaderLostMs = hasLeader ? undefined : (leaderLostMs ?? clock.monotonic());
  });
  peerGuard.onConflict(() => update());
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
