import type { Bucket, RecordChunks, RecordCursor } from '@kontiki/bbolt';
import {
  compareMinorVersions,
  formatClusterVersion,
  type MinorVersion,
  NO_DOWNGRADE,
  parseMinorVersion,
} from '@kontiki/cluster';
import type { Backend, BackendContent, Records } from '@kontiki/mvcc';
import { decodeRevision, HISTORY_TABLE, readMarks } from '@kontiki/mvcc/internal';
import { type Entry, NO_NODE } from '@kontiki/raft';
import { messageOf, toLatin1 } from '@kontiki/std';
import { OfflineError } from '../errors.js';
import { SMALL_TABLES, SmallTables } from '../etcd/small-tables.js';
import { writeDatabase } from '../etcd/write-database.js';
import { checkVacant, writeDirectory } from '../etcd/write-directory.js';
import { writeLog } from '../etcd/write-log.js';
import { writeSnapshotFile } from '../etcd/write-snapshot-file.js';
import { dataDirPaths } from '../layout/data-dir.js';
import { markIn, removeMark, setExportMark } from '../layout/marks.js';
import { decodeRequest } from '../log/request.js';
import { type CommandOptions, Meter } from '../progress.js';
import { snapshotBuckets } from '../snapshot/snapshot-file.js';
import { MembersTable } from '../tables/members.js';
import { MetaTable } from '../tables/meta.js';
import { explainWriting, findDataDirectory } from './data-directory.js';
import { nodeHost } from './host.js';
import { type StoppedMember, withStoppedMember } from './stopped-member.js';
import { readStorageVersion, writeStorageVersion } from './storage-version.js';

export interface ExportOptions extends CommandOptions {
  /** Data directory of a stopped Kontiki. Its data stays as it is, but no member starts on it afterwards. */
  readonly from: string;
  /** Where its log is, when it was started with `--wal-dir`. */
  readonly fromWalDirectory?: string;
  /** Data directory to write; must be empty or missing. */
  readonly to: string;
  /** Release of etcd that is to start from it: `3.6` or `3.7`. Default: `3.7`. */
  readonly version?: string;
}

/** The member that etcd goes on with: the one that Kontiki was. */
export interface ExportResult {
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** The revision of the keys in the database. The log may have later ones, which etcd applies when it starts. */
  readonly revision: number;
}

/** About what one read of the history returns. */
const RUN_BYTES = 256 * 1024;

const VERSIONS: Readonly<Record<string, MinorVersion>> = {
  '3.6': { major: 3, minor: 6 },
  '3.7': { major: 3, minor: 7 },
};

/**
 * Writes the data of a stopped Kontiki member as a data directory of etcd: the same member and cluster, keys, revisions, leases and
 * users. It appears complete or not at all. Both directories are the same member, so the old one is marked, and refuses to start.
 * @throws OfflineError `OFFLINE_NOT_FOUND`, `OFFLINE_EXISTS`, `OFFLINE_IN_USE`, `OFFLINE_CORRUPT`, `OFFLINE_VERSION`
 */
export async function exportEtcdDirectory(options: ExportOptions): Promise<ExportResult> {
  const { from, fromWalDirectory, version: text = '3.7' } = options;
  const version = VERSIONS[text];
  if (version === undefined) {
    throw new OfflineError(
      'OFFLINE_OPTION',
      `data is exported for etcd ${Object.keys(VERSIONS).join(' and ')}, not ${text}`,
    );
  }
  if ((await findDataDirectory(from)).kind === 'etcd') {
    throw new OfflineError('OFFLINE_NOT_FOUND', `${from} is a data directory of etcd already`);
  }
  const to = nodeHost.resolvePath(options.to);
  const explain = (error: unknown): never => {
    const occupied = `${options.to} is not empty`;
    throw explainWriting(error, { data: occupied, wal: occupied });
  };
  await checkVacant(nodeHost, { dataDirectory: to }).catch(explain);
  const source = { dataDirectory: from, walDirectory: fromWalDirectory, logger: options.logger };
  return withStoppedMember('export', source, (member) => exportMember(member, to, version, options).catch(explain));
}

async function exportMember(
  { log, backend }: StoppedMember,
  to: string,
  version: MinorVersion,
  options: ExportOptions,
): Promise<ExportResult> {
  const { fileSystem } = nodeHost;
  const tables = await SmallTables.copy(backend);
  await lowerVersions(tables, version);
  const meta = new MetaTable(tables);
  const applied = meta.applied();
  const confState = meta.confState();
  if (confState === undefined) throw new OfflineError('OFFLINE_CORRUPT', 'the database has no list of voters');
  const snapshot = { ...applied, confState };
  const entries = log.entries.filter(({ index }) => index > applied.index);
  checkEntries(entries, version);
  const { metadata, hardState } = log;
  let revision = 1;
  const source = dataDirPaths(options.from, options.fromWalDirectory).snap;
  const wasExported = await fileSystem.exists(markIn(source, 'exported'));
  await writeDirectory(nodeHost, { dataDirectory: to }, async ({ snap, wal }) => {
    revision = await writeKeys(`${snap}/db`, backend, tables, options);
    await writeSnapshotFile(fileSystem, snap, snapshot, await new MembersTable(tables).load());
    await writeLog(fileSystem, wal, {
      metadata,
      snapshot,
      entries,
      hardState: {
        term: hardState?.term ?? applied.term,
        vote: hardState?.vote ?? NO_NODE,
        // The commit index in the log may be behind the database.
        commit: Math.max(hardState?.commit ?? 0, applied.index),
      },
    });
    // Before the export appears, so that no kill leaves two directories that start.
    await setExportMark(fileSystem, source, to).catch((error: unknown) => {
      // A read-only or full disk must not prevent the rescue of its data.
      options.logger?.warn(`cannot mark ${options.from} as exported, so never start a member on it`, {
        error: messageOf(error),
      });
    });
  }).catch(async (error: unknown) => {
    if (!wasExported) await removeMark(fileSystem, source, 'exported');
    throw error;
  });
  return { memberId: metadata.nodeId, clusterId: metadata.clusterId, revision };
}

/** etcd refuses to start if the storage version or the cluster version is newer than itself. */
async function lowerVersions(tables: SmallTables, version: MinorVersion): Promise<void> {
  if (compareMinorVersions(readStorageVersion(tables), version) > 0) writeStorageVersion(tables, version);
  const members = new MembersTable(tables);
  const { clusterVersion = '' } = await members.load();
  const cluster = parseMinorVersion(clusterVersion);
  if (cluster === undefined || compareMinorVersions(cluster, version) <= 0) return;
  members.saveClusterVersion(formatClusterVersion(version));
  members.saveDowngrade(NO_DOWNGRADE);
}

/** @throws OfflineError `OFFLINE_VERSION` if one is a v2 request, or raises the cluster version above `version`: etcd would exit when it applies it */
function checkEntries(entries: readonly Entry[], version: MinorVersion): void {
  for (const { kind, data } of entries) {
    if (kind !== 'normal' || data.length === 0) continue;
    const { v2, clusterVersionSet } = decodeRequest(data);
    if (v2 !== undefined) {
      throw new OfflineError(
        'OFFLINE_VERSION',
        'the log has an unapplied request of the v2 API: start and stop kontikid once, then export again',
      );
    }
    const cluster = parseMinorVersion(clusterVersionSet?.ver ?? '');
    if (cluster === undefined || compareMinorVersions(cluster, version) <= 0) continue;
    throw new OfflineError(
      'OFFLINE_VERSION',
      `the log raises the cluster to ${formatClusterVersion(cluster)}: start and stop kontikid once, then export again`,
    );
  }
}

/** @returns the latest revision */
async function writeKeys(
  path: string,
  backend: Backend,
  tables: SmallTables,
  options: CommandOptions,
): Promise<number> {
  const meter = new Meter(options, 'write', backend.sizeInUseBytes());
  const { scheduled = 1 } = readMarks(tables);
  let revision = Math.max(1, scheduled);
  async function* observed(history: RecordChunks): AsyncGenerator<Records | RecordCursor, void, undefined> {
    for await (const run of history) {
      yield run;
      // The writer has read it to the end, so it is at its last record.
      if ('next' in run && run.key.length > 0) revision = Math.max(revision, decodeRevision(run.key).main);
      meter.add(RUN_BYTES);
    }
  }
  const content: BackendContent = {
    history: backend.history,
    tables: () => backend.tables(),
    scan: (table, bounds) => (SMALL_TABLES.includes(table) ? tables : backend).scan(table, bounds),
  };
  function* buckets(): Generator<Bucket> {
    for (const bucket of snapshotBuckets(content)) {
      const { name, records } = bucket;
      yield toLatin1(name) === HISTORY_TABLE ? { name, records: observed(records) } : bucket;
    }
  }
  await writeDatabase(nodeHost.fileSystem, path, buckets());
  meter.finish();
  return revision;
}
