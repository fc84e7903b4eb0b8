import type { Member } from '@kontiki/cluster';
import { NO_NODE } from '@kontiki/raft';
import { Availability } from '../availability/availability.js';
import type { ClientGate } from '../availability/client-gate.js';
import { CHECK_INTERVAL_MS, LagMonitor, type VoterProgress } from '../availability/lag-monitor.js';
import type { MemberPorts } from '../member/context/dependencies.js';
import type { LocalMember } from '../member/local-member.js';
import type { StartContext } from './start-context.js';

/** Two requests in a row end before the next check. */
const ASK_MS = 1000;
/** A member with other trouble goes on applying entries. */
const STALLING_TROUBLE: readonly string[] = ['disk_stall', 'corruption', 'files_lost'];

/** Connects {@link Availability} to a member, and to the other voters, with which it compares its progress. */
export function openAvailability(
  { options, logger, onStop }: StartContext,
  { clock, remote }: MemberPorts,
  member: LocalMember,
  gate: ClientGate,
): Availability {
  const { driver, membership, leadership, consensus, snapshots, installer, trouble } = member;
  let isStopped = false;

  const progressOf = async ({ id, peerUrls }: Member, own: number): Promise<VoterProgress | undefined> => {
    try {
      const { memberId, leader, applied } = await remote.identity(peerUrls, ASK_MS);
      if (memberId !== id || leader === NO_NODE || applied <= own) return undefined;
      const { trouble: kinds = [], isDiskFull = false } = await remote.status(peerUrls, ASK_MS);
      return { id, applied, mayBeStalled: isDiskFull || kinds.some((kind) => STALLING_TROUBLE.includes(kind)) };
    } catch {
      // It runs etcd, or does not respond. A leader that still sends heartbeats is taken to serve what it has committed.
      const applied = id === leadership.leader ? leadership.announcedCommit : 0;
      return applied > own ? { id, applied, mayBeStalled: false } : undefined;
    }
  };
  const lag = new LagMonitor({
    applied: () => driver.applied.value,
    isAwaitingSnapshot: () =>
      (snapshots.isReceiving || installer.isInstalling) && trouble.kinds.every((kind) => kind === 'low_memory'),
    async findVotersAhead(own) {
      const others = membership.voters().filter(({ id }) => id !== consensus.memberId);
      const found = await Promise.all(others.map((voter) => progressOf(voter, own)));
      return isStopped ? [] : found.filter((progress) => progress !== undefined);
    },
    logger: logger.named('server'),
  });
  const availability = new Availability(member, gate, lag, { clock, electionMs: options.member.electionMs });
  const timer = clock.every(CHECK_INTERVAL_MS, () => {
    void lag.check();
    availability.tick();
  });
  onStop(async () => {
    isStopped = true;
    timer.cancel();
  });
  return availability;
}
