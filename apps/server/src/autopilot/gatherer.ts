import { type Member, NOSPACE } from '@kontiki/cluster';
import type { RaftDriver, RaftStatus } from '@kontiki/raft';
import type { Clock, Logger } from '@kontiki/std';
import type { Proposer } from '../consensus/propose.js';
import type { MemberParts } from '../member-parts.js';
import { Candidates, SLOW_ROUND_TRIP } from './candidates.js';
import type { AlarmFacts, Facts, MemberFacts, Office, Settings } from './facts.js';
import { Observer } from './observer.js';

export interface AutopilotParts extends Omit<MemberParts, 'autopilot'> {
  readonly clock: Clock;
  readonly logger: (caller: string) => Logger;
  readonly settings: Settings;
  readonly driver: Pick<RaftDriver<unknown>, 'readIndex' | 'stepDown' | 'transferLeadership'>;
  /** With the gate FollowerCommit, a read index also waits for the disk of a follower. */
  readonly readsWaitForDisks?: boolean;
  readonly proposer: Proposer;
  readonly disk: Facts['disk'];
  readonly diskWatchdog?: Pick<Facts, 'isOnlyDatabaseHanging'>;
  readonly remote: {
    reachesMajority(peerUrls: readonly string[], without: bigint, timeoutMs: number): Promise<boolean>;
    reportCorrupt(peerUrls: readonly string[], id: bigint, revision: number, timeoutMs: number): Promise<void>;
  };
  /** The ids of the alarms that came with the snapshot from which this cluster is just being founded. */
  readonly restoredIds: readonly bigint[];
  /** Reads all data and compares it with that of the voters. Must resolve; false if it cannot tell. */
  isSound(): Promise<boolean>;
}

/** The facts that only the driver knows. */
export interface History extends Pick<Facts, 'hasRefusedWrite' | 'finding' | 'alarmed' | 'wantedVoters'> {
  /** Time since the last hand-over to a member in this term; without an id, since the last step-down. */
  resignedAgoMs(id?: bigint): number;
}

/** The part of an election timeout from which a commit is slow. */
const SLOW_COMMIT = 1 / 2;
/** Election timeouts after a slow commit in which the leader looks for the cause. */
const EXAMINE_ELECTIONS = 5;
/** A longer time between two rounds was a pause of the process. */
const MIN_PAUSE_MS = 1000;
/** First and longest delay between two checks of data that was found corrupt. */
const MIN_RECHECK_MS = 2000;
const MAX_RECHECK_MS = 600_000;

/** Gathers the facts of this moment without waiting. It asks other members only while an answer could matter. */
export class Gatherer {
  readonly candidates: Candidates;
  readonly #parts: AutopilotParts;
  readonly #observer: Observer;
  #nowMs = 0;
  /** An entry on the disk of this leader, and since when it has waited for a majority. */
  #waiting: { readonly term: number; readonly index: number; readonly sinceMs: number } | undefined;
  #examineUntilMs = Number.NEGATIVE_INFINITY;
  #recheck = { atMs: 0, delayMs: MIN_RECHECK_MS };

  constructor(parts: AutopilotParts) {
    this.#parts = parts;
    this.candidates = new Candidates(parts);
    this.#observer = new Observer(parts.clock);
  }

  gather({ resignedAgoMs, ...events }: History): Facts {
    const { clock, settings, consensus, membership, trouble, database, quota, disk, diskWatchdog } = this.#parts;
    const beforeMs = this.#nowMs;
    this.#nowMs = clock.monotonic();
    const wasPaused = this.#nowMs - beforeMs > Math.max(MIN_PAUSE_MS, settings.electionMs);
    const raft = consensus.raft();
    this.#observer.beginRound(wasPaused);
    this.candidates.beginRound(raft, wasPaused);
    const office = raft.role === 'leader' ? this.#office(raft, resignedAgoMs()) : undefined;
    const returning = membership.returningVoters();
    const quotaBytes = quota.limitBytes ?? Number.POSITIVE_INFINITY;
    return {
      ...{ ...settings, ...events, self: raft.id, trouble: trouble.kinds, office, disk },
      database: { sizeBytes: database.sizeBytes(), inUseBytes: database.sizeInUseBytes(), quotaBytes },
      isOnlyDatabaseHanging: diskWatchdog?.isOnlyDatabaseHanging === true,
      members: membership.list().map((member) => ({
        ...member,
        ...this.#observe(member, raft, events.wantedVoters?.includes(member.id)),
        isRebuiltVoter: returning.includes(member.id),
        triedAgoMs: resignedAgoMs(member.id),
      })),
      returningVoters: returning.length,
      alarms: this.#alarms(),
      isDataMended: trouble.has('corruption') && this.#observer.poll('data', () => this.#isMended())?.value === true,
    };
  }

  #observe(
    member: Member,
    raft: RaftStatus,
    isWantedVoter = false,
  ): Partial<MemberFacts> & Pick<MemberFacts, 'aheadMs'> {
    const { trouble, alarms, settings, clusterTrouble, members, remote } = this.#parts;
    const { id, isLearner, peerUrls, autoPromote, promoteIfEven } = member;
    if (id === raft.id) return { aheadMs: 0 };
    const poll = <Value>(key: string, isWanted: boolean | undefined, ask: () => Promise<Value>) =>
      isWanted ? this.#observer.poll(`${key} of ${id}`, ask) : undefined;
    const leads = raft.role === 'leader';
    const examines = leads && this.#nowMs < this.#examineUntilMs;
    const prefers = !isLearner && this.candidates.hasPreferred;
    const needsReports = trouble.any || examines || prefers || (leads && alarms.has(NOSPACE));
    const mayVote =
      settings.promoteLearnersAfterMs > 0 &&
      (settings.promotesAllLearners || autoPromote || promoteIfEven || isWantedVoter);
    const match = raft.followers.find((each) => each.id === id && each.state === 'replicate')?.match;
    return {
      report: poll(`report ${trouble.kinds}`, needsReports, async () => (await clusterTrouble.of(id)) ?? 'silent'),
      match,
      candidate: leads && !isLearner ? this.candidates.observe(id, match, raft) : undefined,
      aheadMs: this.#aheadMs(id, match ?? 0, raft),
      keepsUp: poll('lag', leads && alarms.hasOf(id, NOSPACE), () => members.keepsUp(id)),
      isReadyToVote: poll('readiness', leads && isLearner && mayVote, () => members.isReadyToPromote(id)),
      hasOwnMajority: poll('majority', examines && !isLearner, () =>
        remote.reachesMajority(peerUrls, raft.id, EXAMINE_ELECTIONS * settings.electionMs).catch(() => false),
      ),
    };
  }

  #aheadMs(id: bigint, match: number, { durable, last }: RaftStatus): number {
    if (match <= durable) return 0;
    // It may have written one entry more just before all disks stalled.
    const stalledMs = match < last ? this.#observer.lastedMs(`${id} at ${match}`) : 0;
    return this.#observer.lastedMs(`${id} beyond ${durable}`) - stalledMs;
  }

  #office({ term, commit, durable, transferTarget, followers }: RaftStatus, steppedDownAgoMs: number): Office {
    const { electionMs } = this.#parts.settings;
    if (commit >= durable) this.#waiting = undefined;
    else if (this.#waiting?.term !== term || commit >= this.#waiting.index) {
      this.#waiting = { term, index: durable, sinceMs: this.#nowMs };
    }
    const commitWaitMs = this.#nowMs - (this.#waiting?.sinceMs ?? this.#nowMs);
    if (commitWaitMs >= SLOW_COMMIT * electionMs) this.#examineUntilMs = this.#nowMs + EXAMINE_ELECTIONS * electionMs;
    const isSlow = (): Promise<boolean> => this.#areLinksSlow();
    const areLinksSlow = this.#nowMs < this.#examineUntilMs ? this.#observer.poll('links', isSlow) : undefined;
    const { movedAgoMs } = this.candidates;
    const isHandingOver = transferTarget !== 0n;
    const isSendingSnapshot = followers.some(({ state }) => state === 'snapshot');
    return { commit, commitWaitMs, areLinksSlow, isHandingOver, isSendingSnapshot, steppedDownAgoMs, movedAgoMs };
  }

  async #areLinksSlow(): Promise<boolean> {
    const { clock, driver, settings, readsWaitForDisks, clusterTrouble } = this.#parts;
    const startMs = clock.monotonic();
    await Promise.allSettled([driver.readIndex()]);
    if (clock.monotonic() - startMs < SLOW_ROUND_TRIP * settings.electionMs) return false;
    return !(readsWaitForDisks && (await clusterTrouble.reachesMajority()));
  }

  #alarms(): readonly AlarmFacts[] {
    const { alarms, membership, restoredIds } = this.#parts;
    return alarms.list(0).map(({ memberID: id, alarm }) => {
      const stranger = membership.isRemoved(id) ? 'removed' : restoredIds.includes(id) ? 'restored' : 'unknown';
      const activeMs = this.#observer.lastedMs(`alarm ${alarm} of ${id}`);
      return { memberID: id, alarm, activeMs, owner: membership.member(id) === undefined ? stranger : 'member' };
    });
  }

  /** A file may have been put back, a snapshot received, or a read have failed only once. */
  async #isMended(): Promise<boolean> {
    const { clock, isSound } = this.#parts;
    const { atMs, delayMs } = this.#recheck;
    if (clock.monotonic() < atMs) return false;
    this.#recheck.atMs = Number.POSITIVE_INFINITY;
    const isMended = await isSound();
    // The delay is never reset: a disk that fails at times must not keep all members hashing.
    this.#recheck = { atMs: clock.monotonic() + delayMs, delayMs: Math.min(2 * delayMs, MAX_RECHECK_MS) };
    return isMended;
  }
}
