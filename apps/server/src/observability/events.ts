/*
 * Log lines about the member with etcd's messages, levels and field names, because runbooks and tools search for them.
 */

import { ETCD_VERSION, hexId, KONTIKI_VERSION } from '@kontiki/cluster';
import { type EndpointUrl, isSecure } from '@kontiki/daemon/flags';
import { rpc } from '@kontiki/proto';
import { formatDuration, type Logger } from '@kontiki/std';
import type { ServerOptions } from '../config/options.js';

export interface RaftEvent {
  readonly role: 'follower' | 'preCandidate' | 'candidate' | 'leader';
  readonly term: number;
  /** 0 if no leader is known. */
  readonly leader: bigint;
}

/** @returns a callback for each change of the raft state */
export function raftLog(memberId: bigint, logger: Logger): (state: RaftEvent) => void {
  const self = hexId(memberId);
  let before: RaftEvent | undefined;
  return (state) => {
    const { role, term, leader } = state;
    const fields = { 'local-member-id': self, role, term, leader: leader === 0n ? '' : hexId(leader) };
    if (role !== before?.role || term !== before.term) {
      logger.info(`${self} became ${role === 'preCandidate' ? 'pre-candidate' : role} at term ${term}`, fields);
    }
    const last = before?.leader ?? 0n;
    before = state;
    if (leader === last) return;
    const change =
      leader === 0n
        ? `lost leader ${hexId(last)}`
        : last === 0n
          ? `elected leader ${hexId(leader)}`
          : `changed leader from ${hexId(last)} to ${hexId(leader)}`;
    logger.info(`raft.node: ${self} ${change} at term ${term}`, fields);
  };
}

interface LoggedMember {
  readonly id: bigint;
  readonly peerUrls: readonly string[];
  readonly isLearner: boolean;
}

export interface LoggedMembership {
  readonly clusterId: bigint;
  list(): readonly LoggedMember[];
  onChange(listener: () => void): void;
}

/** Logs the current members, and every later change. */
export function logMembers(membership: LoggedMembership, localId: bigint, logger: Logger): void {
  const ids = { 'cluster-id': hexId(membership.clusterId), 'local-member-id': hexId(localId) };
  const known = new Map(membership.list().map((member) => [member.id, member]));
  for (const { id, peerUrls, isLearner } of known.values()) {
    logger.info('recovered/added member from store', {
      ...ids,
      'recovered-remote-peer-id': hexId(id),
      'recovered-remote-peer-urls': peerUrls,
      'recovered-remote-peer-is-learner': isLearner,
    });
  }
  membership.onChange(() => {
    const now = new Map(membership.list().map((member) => [member.id, member]));
    for (const member of now.values()) {
      logChange(known.get(member.id), member, (message, fields) => logger.info(message, { ...ids, ...fields }));
      known.set(member.id, member);
    }
    for (const { id, peerUrls, isLearner } of [...known.values()].filter((member) => !now.has(member.id))) {
      known.delete(id);
      logger.info('removed member', {
        ...ids,
        'removed-remote-peer-id': hexId(id),
        'removed-remote-peer-urls': peerUrls,
        'removed-remote-peer-is-learner': isLearner,
      });
    }
  });
}

function logChange(before: LoggedMember | undefined, now: LoggedMember, log: Logger['info']): void {
  const id = hexId(now.id);
  if (before === undefined) {
    log('added member', {
      'added-peer-id': id,
      'added-peer-peer-urls': now.peerUrls,
      'added-peer-is-learner': now.isLearner,
    });
    return;
  }
  if (before.isLearner && !now.isLearner) log('promote member', { 'promoted-member-id': id });
  if (before.peerUrls.join() === now.peerUrls.join()) return;
  log('updated member', {
    'updated-remote-peer-id': id,
    'updated-remote-peer-urls': now.peerUrls,
    'updated-remote-peer-is-learner': now.isLearner,
  });
}

/** Effects by type of alarm. */
const ALARMS: ReadonlyMap<number, readonly [name: string, effect: string]> = new Map([
  [rpc.AlarmType.NOSPACE, ['NOSPACE', 'writes are rejected until there is space again']],
  [rpc.AlarmType.CORRUPT, ['CORRUPT', 'the data of this member differs from that of the others']],
]);

/** Logs an alarm that a member raises or had raised before the start, and its end. */
export function logAlarm({ alarm, memberID }: rpc.AlarmMember, isActive: boolean, logger: Logger): void {
  const [name, effect] = ALARMS.get(alarm) ?? [String(alarm), undefined];
  const fields = { alarm: name, 'member-id': hexId(memberID) };
  if (isActive) logger.warn('an alarm is active', { ...fields, effect });
  else logger.info('an alarm has ended', fields);
}

export function logAuthentication(
  auth: { readonly enabled: boolean; onChange(listener: () => void): unknown },
  logger: Logger,
): void {
  let before = auth.enabled;
  auth.onChange(() => {
    if (auth.enabled !== before) logger.info(auth.enabled ? 'enabled authentication' : 'disabled authentication');
    before = auth.enabled;
  });
}

/** Logs versions and options, so that servers with different behaviour can be compared. */
export function logStart(options: ServerOptions, logger: Logger): void {
  const { member, listening, advertise, clustering, limits, tuning, compaction } = options;
  const textOf = (urls: readonly EndpointUrl[]): readonly string[] => urls.map(({ text }) => text);
  logger.info('starting an etcd server', {
    'etcd-version': ETCD_VERSION,
    'kontiki-version': KONTIKI_VERSION,
    'node-version': process.version,
    name: member.name,
    'data-dir': member.dataDirectory,
    'wal-dir': member.walDirectory ?? '',
    'force-new-cluster': clustering.forceNewCluster,
    'heartbeat-interval': formatDuration(member.heartbeatMs),
    'election-timeout': formatDuration(member.electionMs),
    'initial-election-tick-advance': member.initialElectionTickAdvance,
    'snapshot-count': member.snapshotEveryEntries,
    'max-wals': member.maxWalFiles,
    'snapshot-catchup-entries': member.snapshotCatchUpEntries,
    'initial-advertise-peer-urls': advertise.peerUrls,
    'listen-peer-urls': textOf(listening.peerUrls),
    'advertise-client-urls': advertise.clientUrls,
    'listen-client-urls': textOf(listening.clientUrls),
    'listen-metrics-urls': textOf(listening.metricsUrls),
    'initial-cluster-state': clustering.initialClusterState,
    'initial-cluster-token': clustering.initialClusterToken,
    'quota-backend-bytes': limits.quotaBackendBytes ?? -1,
    'max-request-bytes': limits.maxRequestBytes,
    'max-concurrent-streams': limits.maxConcurrentStreams,
    'pre-vote': member.preVote,
    'initial-corrupt-check': tuning.initialCorruptCheck,
    'corrupt-check-time-interval': formatDuration(tuning.corruptCheckIntervalMs),
    'compact-check-time-interval': formatDuration(tuning.compactHashCheckIntervalMs),
    'auto-compaction-mode': compaction.policy.mode === 'revision' ? 'revision' : 'periodic',
    'auto-compaction-retention': formatDuration(retentionMsOf(compaction.policy)),
    'downgrade-check-interval': formatDuration(clustering.downgradeCheckIntervalMs),
    'max-learners': clustering.maxLearners,
    'v2-deprecation': clustering.discardsV2Data === true ? 'write-only-drop-data' : 'write-only',
  });
}

/** etcd prints a number of revisions as so many nanoseconds. */
function retentionMsOf(policy: ServerOptions['compaction']['policy']): number {
  if (policy.mode === 'off') return 0;
  return policy.mode === 'periodic' ? policy.periodMs : policy.revisions / 1e6;
}

/** Logs all addresses, and which of them are not encrypted. */
export function logServing(
  { clientUrls, clientHttpUrls, metricsUrls, peerUrls }: ServerOptions['listening'],
  logger: Logger,
): void {
  const serving = (traffic: string, urls: readonly EndpointUrl[]): void => {
    for (const url of urls) {
      const fields = { traffic, address: addressOf(url) };
      if (isSecure(url)) logger.info('serving client traffic securely', fields);
      else logger.info('serving client traffic insecurely; this is strongly discouraged!', fields);
    }
  };
  serving(clientHttpUrls.length === 0 ? 'grpc+http' : 'grpc', clientUrls);
  serving('http', clientHttpUrls);
  for (const url of peerUrls) logger.info('serving peer traffic', { address: addressOf(url) });
  for (const url of metricsUrls) logger.info('serving metrics', { address: url.text });
}

function addressOf(url: EndpointUrl): string {
  return url.text.slice(url.text.indexOf('://') + '://'.length);
}
