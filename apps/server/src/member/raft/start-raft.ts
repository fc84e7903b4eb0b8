import { SimpleTokens } from '@kontiki/auth/node';
import { type RecoveredRaftLog, restoredIndexOf } from '@kontiki/datadir';
import { NO_NODE, RaftDriver, RaftError, type RaftStatus } from '@kontiki/raft';
import { EMPTY, type Timer } from '@kontiki/std';
import { firstEntryOfTerm } from '../../apply/lease-checkpoint.js';
import { Quota } from '../../apply/quota.js';
import type { Outcome, StateMachinePorts } from '../../apply/state-machine.js';
import { ForwardedProposals } from '../../consensus/forwarded-proposals.js';
import { Leadership } from '../../consensus/leadership.js';
import { PeerSynchronizer } from '../../membership/peer-synchronizer.js';
import { raftLog } from '../../observability/events.js';
import { countKeys } from '../../observability/key-count.js';
import { announceLoneRestore } from '../../recovery/announce-lone-restore.js';
import type { PeerGuard } from '../../recovery/peer-guard.js';
import { recordRefusal } from '../../recovery/refusal.js';
import { inquireAboutRemoval, removalError } from '../../recovery/removal.js';
import { corruptionIn } from '../../storage/corruption.js';
import type { MemberSnapshots, SnapshotCheck } from '../../storage/snapshots.js';
import type { PeerTransportPort } from '../context/dependencies.js';
import type { StartContext } from '../context/start-context.js';
import { createCatchUpFiles } from '../files/catch-up-files.js';
import type { MemberTables } from '../files/load-tables.js';
import { type MemberStorage, NO_MEMBERS } from '../files/open-storage.js';
import { createPeerGuard, trackLoneFounder } from './create-peer-guard.js';
import { createStateMachine } from './create-state-machine.js';
import { SnapshotInstaller } from './install-snapshots.js';
import { createSnapshotCheck } from './snapshot-check.js';

/** Time after which an unanswered request for a read index is repeated. */
const READ_RETRY_MS = 500;
/** Time between the removal of this member and its stop, in which the other members still receive its messages. */
const REMOVED_GRACE_MS = 1000;
/**
 * Applied changes that may wait in memory for a database whose disk is full or hangs. It takes a log on another disk to
 * get there.
 */
const MAX_UNWRITTEN_BYTES = 64 * 1024 ** 2;

export interface RaftParts extends Required<Pick<StateMachinePorts, 'claim' | 'onOverQuota'>> {
  readonly storage: MemberStorage;
  readonly tables: MemberTables;
  readonly snapshots: MemberSnapshots;
}

export interface StartedRaft {
  readonly driver: RaftDriver<Outcome>;
  readonly transport: PeerTransportPort;
  readonly leadership: Leadership;
  readonly peerGuard: PeerGuard;
  readonly quota: Quota;
  /** Tokens of logged-in users; removed when a committed entry changes a user. */
  readonly tokens: SimpleTokens;
  readonly installer: SnapshotInstaller;
  readonly checkSnapshot: SnapshotCheck;
}

/**
 * Connects the member to its peers and starts raft. The first entries are applied, and `claim` and `onOverQuota`
 * called, in a later event-loop iteration.
 */
export function startRaft(context: StartContext, parts: RaftParts): StartedRaft {
  const { options, dependencies, trouble, onStop, fail } = context;
  const { clock, random, logger, metrics, limits } = dependencies;
  const { storage, tables, snapshots } = parts;
  const { memberId, clusterId, log, backend } = storage;
  const { membership } = tables;
  const { heartbeatMs, electionMs, preVote } = options.member;

  const { waitingFiles } = dependencies;
  const quota = new Quota(options.limits.quotaBackendBytes, () => backend.sizeBytes(), waitingFiles);
  const leadership = new Leadership(memberId, log.hardState?.term ?? 0);
  const restoredIndex = restoredIndexOf(log);
  let isLeaving = false;
  let isProven = false;
  // Each of the other members says so, repeatedly.
  const removed = (identity?: string): void => {
    isProven ||= identity !== undefined && identity === membership.identity;
    if (isLeaving) return;
    isLeaving = true;
    removalError(context, storage, membership, () => isProven).then(fail, fail);
  };
  const isLoneFounder = trackLoneFounder(storage, membership);
  let isRefusing = false;
  const refuse = (finding: string): void => {
    if (isRefusing) return;
    isRefusing = true;
    // At once, so that nothing is acknowledged while the finding is written.
    driver.stop().catch(fail);
    const { store } = tables;
    // While a snapshot is loaded, the store has no index.
    const holdings = store.paused ? '' : `. It had reached revision ${store.revision} with ${countKeys(store)} keys`;
    recordRefusal(context, storage, `${finding}${holdings}`).then(fail, fail);
  };
  const peerGuard = createPeerGuard(context, {
    ...{ storage, tables, leadership, isLoneFounder, refuse },
    driver: () => driver,
    reconnect: ({ id, peerUrls }): void => {
      transport.removePeer(id);
      transport.addPeer(id, peerUrls);
    },
  });
  const followerCommit = options.featureGates.get('FollowerCommit') === true;
  // Raft sends through the transport, so the transport comes first. It has no peers, and so nothing to report, until
  // the driver exists.
  const transport = dependencies.connect({
    memberId,
    clusterId,
    followerCommit,
    admission: peerGuard,
    ownPeerUrls: () => membership.member(memberId)?.peerUrls ?? options.advertise.peerUrls,
    receive: (message) => {
      if (isLoneFounder()) return peerGuard.checkUnexpected(message);
      if (message.type === 'append') leadership.announcedCommit = Math.max(leadership.announcedCommit, message.commit);
      // Raft sends the entries again.
      if (message.type === 'append' && trouble.any && backend.pending.bytes > MAX_UNWRITTEN_BYTES) return;
      if (message.type === 'propose') forwarded.receive(message);
      else driver.receive(message);
    },
    reportUnreachable: (id) => driver.reportUnreachable(id),
    reportSnapshot: (id, delivered) => driver.reportSnapshot(id, delivered),
    // Messages for a founder that was replaced are addressed to its new id.
    reportMisaddressed: (message) => peerGuard.checkUnexpected(message),
    reportProcessExit: (id) => driver.reportProcessExit(id),
    isRemoved: (id) => membership.isRemoved(id),
    onRemoved: removed,
    snapshots,
  });
  // The transport waits for its handlers, so both stop at once.
  onStop(async () => void (await Promise.all([transport.stop(), snapshots.stop()])));
  // A follower ignores the snapshot of an earlier term, and the new leader sends another one.
  leadership.onChange(({ isLeader }) => {
    if (!isLeader) snapshots.abortTransfers('this member is not the leader any more');
  });
  // As in etcd, a token has no maximum age: some clients log in only once.
  const tokens = new SimpleTokens({ clock, random, ttlSeconds: options.auth.tokenTtlSeconds, maxAgeSeconds: Infinity });
  const installer = new SnapshotInstaller({
    tokens,
    context,
    snapshots,
    tables,
    installing: metrics.snapshots.installing,
    logger: logger('storage/snapshots'),
    onError: fail,
  });
  onStop(() => installer.settled());
  const logState = raftLog(memberId, logger('raft'));
  const stateMachine = createStateMachine(context, { ...parts, quota, tokens, installer });
  const { tracing } = dependencies;
  const { maxRequestBytes } = options.limits;
  const catchUpFiles = createCatchUpFiles(context, storage);
  const driver: RaftDriver<Outcome> = RaftDriver.start<Outcome>({
    raft: {
      maxInflightBytes: dependencies.shares.inflight,
      ...limits?.raft,
      id: memberId,
      electionTicks: Math.round(electionMs / heartbeatMs),
      heartbeatTicks: 1,
      preVote,
      // An empty entry discards the countdowns of leases.
      firstEntry: (index) =>
        storage.directory.isOwn ? firstEntryOfTerm(index, tables.meta.applied().index, tables) : EMPTY,
      directReads: (leader) => transport.featuresOf(leader).directReads,
      followerCommit: (follower) => followerCommit && transport.featuresOf(follower).followerCommit,
      // A member that was left out of the restore has the same id, and must not have entries of the same index and term.
      minTerm: restoredIndex === undefined ? undefined : Math.max(1, Math.floor(clock.now() / 1000)),
    },
    confState: tables.meta.confState() ?? NO_MEMBERS,
    log,
    applied: tables.meta.applied().index,
    tickMs: heartbeatMs,
    writer: tracing?.logWriter(storage.raftLog, log) ?? storage.raftLog,
    transport,
    stateMachine: tracing?.stateMachine(stateMachine) ?? stateMachine,
    snapshots,
    snapshotEveryEntries: options.member.snapshotEveryEntries,
    snapshotEveryBytes: dependencies.shares.replay,
    catchUpEntries: options.member.snapshotCatchUpEntries,
    catchUpBytes: dependencies.shares.logTail,
    afterSnapshotOverflow: catchUpFiles,
    maxUnappliedBytes: dependencies.shares.unapplied,
    maxWaitingBytes: 2 * Math.max(dependencies.shares.unapplied, maxRequestBytes),
    ...limits?.catchUp,
    waitTicks: Math.ceil(options.limits.requestTimeoutMs / heartbeatMs),
    retryLostProposals: true,
    readRetryTicks: Math.max(1, Math.ceil(READ_RETRY_MS / heartbeatMs)),
    clock: context.sharedClock,
    ...(dependencies.scheduler && { scheduler: dependencies.scheduler }),
    random,
    logger: logger('raft'),
    onState: (state) => {
      leadership.update(state);
      logState(state);
    },
    onFatal: (error) => {
      // The process goes on without raft, to say what is wrong and to notice its removal.
      if (corruptionIn(error) !== undefined) leaveRaft(driver.status(), transport, leadership);
      void catchUpFiles.close();
      if (error instanceof RaftError && error.code === 'LOG_LOST') refuse(error.message);
      else fail(error);
    },
  });
  // A window admits one request of any length.
  const maxBytes = (): number => Math.max(dependencies.shares.unapplied, membership.list().length * maxRequestBytes);
  const forwarded = new ForwardedProposals({ driver, logger: logger('raft'), maxBytes });
  // Raft has a list of its own, from which it releases them.
  (log.entries as unknown[]).length = 0;
  if (options.member.initialElectionTickAdvance) campaignIfAlone(driver, log);
  onStop(() => {
    const stopped = driver.stop();
    // The driver ignores failed writes from here on, and waits for those in progress.
    waitingFiles?.stop();
    return stopped;
  });
  // Runs before `driver.stop`, which waits for an installation.
  onStop(async () => installer.cancel());
  new PeerSynchronizer(memberId, membership, transport, storage.knownMembers);
  followOwnMembership(context, parts, removed);
  inquireAboutRemoval(context, storage, membership, removed);
  announceLoneRestore(context, storage, membership);
  const checkSnapshot = createSnapshotCheck(context, tables, driver, refuse);
  return { driver, transport, leadership, peerGuard, quota, tokens, installer, checkSnapshot };
}

/** Raft has stopped. If this member led, the most complete voter need not wait for an election timeout. */
export function leaveRaft(
  { id, term, followers }: RaftStatus,
  transport: PeerTransportPort,
  leadership: Leadership,
): void {
  const [next] = followers.filter((other) => other.id !== id && !other.learner).sort((a, b) => b.match - a.match);
  if (next !== undefined) transport.send([{ type: 'timeoutNow', from: id, to: next.id, term }]);
  leadership.update({ leader: NO_NODE, role: 'follower', term });
}

/**
 * Starts an election without waiting for the election timeout if this is the only member. Beside learners it waits:
 * if its data is an old copy, they may be voters by now, and have a leader.
 */
function campaignIfAlone(driver: RaftDriver<Outcome>, log: RecoveredRaftLog): void {
  // The configuration is known once all committed entries are applied.
  driver.applied.reached(log.hardState?.commit ?? 0).then(
    () => {
      const { voters, learners } = driver.status().confState;
      if (voters.length + learners.length === 1 && voters[0] === log.metadata.nodeId) driver.campaign();
    },
    // The driver has stopped.
    () => {},
  );
}

/** Stops the member some time after its removal, and tells if it votes although it was started as a read replica. */
function followOwnMembership(
  { options, dependencies: { clock, logger }, onStop }: StartContext,
  { storage, tables }: RaftParts,
  removed: () => void,
): void {
  const { membership } = tables;
  let warnsOfVote = options.clustering.isReadReplica === true;
  // It goes on, because the others count on its vote.
  const checkRole = (): void => {
    if (!warnsOfVote || membership.member(storage.memberId)?.isLearner !== false) return;
    warnsOfVote = false;
    logger('cluster').error(
      '--read-replica has no effect: this member is a voter, and counts for the quorum. ' +
        'To make it a replica, remove it, add it with "member add --learner", and start it with empty data',
    );
  };
  checkRole();
  membership.onChange(checkRole);
  let removedTimer: Timer | undefined;
  membership.onChange(() => {
    if (removedTimer !== undefined || !membership.isRemoved(storage.memberId)) return;
    removedTimer = clock.after(REMOVED_GRACE_MS, removed);
  });
  onStop(async () => removedTimer?.cancel());
}
