import type { kontiki, rpc } from '@kontiki/proto';
import { formatTime } from '../backup/format-time.js';
import { type BackupListing, itemsOf } from '../backup/listing.js';
import { humanBytes } from '../formats/human-bytes.js';
import type { EndpointHealth, EndpointResponse, FileHash, SnapshotStatus } from './results.js';

/** What is listed in columns: as a table, or with commas between. */
export interface Rows {
  readonly header: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

export function memberRows({ members }: rpc.MemberListResponse): Rows {
  return {
    header: ['ID', 'Status', 'Name', 'Peer Addrs', 'Client Addrs', 'Is Learner'],
    rows: members.map(({ ID, name, peerURLs, clientURLs, isLearner }) => [
      ID.toString(16),
      name === '' ? 'unstarted' : 'started',
      name,
      peerURLs.join(','),
      clientURLs.join(','),
      String(isLearner),
    ]),
  };
}

export function rebuildRows({ rebuilds }: kontiki.ListRebuildsResponse): Rows {
  return {
    header: ['Name', 'Former ID', 'New ID', 'Peer Addrs', 'Step'],
    rows: rebuilds.map(({ name, ID, replacementID, peerURLs, phase }) => [
      name,
      ID.toString(16),
      replacementID.toString(16),
      peerURLs.join(','),
      phaseText(phase),
    ]),
  };
}

const PHASE_TEXTS = [
  'adding its address anew',
  'waiting for it to start and receive the data',
  'waiting for its promotion',
  'rebuilt',
  'abandoned',
];

export function phaseText(phase: kontiki.Rebuild_Phase): string {
  return PHASE_TEXTS[phase] ?? `step ${phase}`;
}

export function healthRows(list: readonly EndpointHealth[]): Rows {
  return {
    header: ['endpoint', 'health', 'took', 'error'],
    rows: list.map(({ endpoint, isHealthy, took, error }) => [endpoint, String(isHealthy), took, error]),
  };
}

const STATUS_HEADER = [
  'endpoint',
  'ID',
  'version',
  'storage version',
  'db size',
  'in use',
  'percentage not in use',
  'quota',
  'is leader',
  'is learner',
  'raft term',
  'raft index',
  'raft applied index',
  'errors',
  'downgrade target version',
  'downgrade enabled',
];

export function statusRows(list: readonly EndpointResponse<rpc.StatusResponse>[]): Rows {
  return {
    header: STATUS_HEADER,
    rows: list.map(({ endpoint, response }) => [
      endpoint,
      (response.header?.memberId ?? 0n).toString(16),
      response.version,
      response.storageVersion,
      humanBytes(response.dbSize),
      humanBytes(response.dbSizeInUse),
      `${unusedPercent(response)}%`,
      humanBytes(response.dbSizeQuota),
      String(response.leader === response.header?.memberId),
      String(response.isLearner),
      String(response.raftTerm),
      String(response.raftIndex),
      String(response.raftAppliedIndex),
      response.errors.join(', '),
      response.downgradeInfo?.targetVersion ?? '',
      String(response.downgradeInfo?.enabled ?? false),
    ]),
  };
}

export function hashRows(list: readonly EndpointResponse<rpc.HashKVResponse>[]): Rows {
  return {
    header: ['endpoint', 'hash', 'hash_revision'],
    rows: list.map(({ endpoint, response }) => [endpoint, String(response.hash), String(response.hashRevision)]),
  };
}

export function snapshotRows({ hash, revision, totalKeys, totalSize, version }: SnapshotStatus): Rows {
  return {
    header: ['hash', 'revision', 'total keys', 'total size', 'version'],
    rows: [[hash.toString(16), String(revision), String(totalKeys), humanBytes(totalSize), version]],
  };
}

export function fileHashRows({ hash, hashRevision, compactRevision }: FileHash): Rows {
  return {
    header: ['hash', 'hash revision', 'compact revision'],
    rows: [[String(hash), String(hashRevision), String(compactRevision)]],
  };
}

export function backupRows(listing: BackupListing): Rows {
  const rows = itemsOf(listing).map((item) => {
    if (item.kind === 'full snapshot') {
      const [revision, time] = [String(item.revision), formatTime(item.timeMs)];
      return [item.kind, revision, revision, time, time, humanBytes(item.bytes), String(item.chain)];
    }
    const times = [item.firstTimeMs, item.lastTimeMs].map(formatTime);
    return [item.kind, String(item.firstRevision), String(item.lastRevision), ...times, '', String(item.chain)];
  });
  return {
    header: ['', 'first revision', 'last revision', 'from', 'to', 'size', 'chain'],
    rows: [...rows, ['total', '', '', '', '', humanBytes(listing.bytes), '']],
  };
}

function unusedPercent({ dbSize, dbSizeInUse }: rpc.StatusResponse): number {
  return dbSize === 0 ? 0 : 100 - Math.floor((dbSizeInUse * 100) / dbSize);
}
