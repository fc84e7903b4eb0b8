import type { RecordChunks, RecordCursor } from '@kontiki/bbolt';
import {
  checkBootstrap,
  clusterId,
  encodeMemberChange,
  hexId,
  type Member,
  memberId,
  type PersistedMembership,
  parseInitialCluster,
} from '@kontiki/cluster';
import { type Parsed, parseUrls } from '@kontiki/daemon/flags';
import type { Records } from '@kontiki/mvcc';
import { decodeRevision, encodeRevision, HISTORY_TABLE, markScheduled, readMarks } from '@kontiki/mvcc/internal';
import { encodeChange } from '@kontiki/raft/internal';
import { EMPTY, type File, fromLatin1, type Logger, noopLogger, toLatin1 } from '@kontiki/std';
import { DEFAULT_REVISION_BUMP, raisedRevision } from '../database/bump-revision.js';
import { OfflineError } from '../errors.js';
import { markRevisionsKept } from '../etcd/restored-revision.js';
import { type DatabaseContent, SmallTables } from '../etcd/small-tables.js';
import { bucketsOf, writeDatabase } from '../etcd/write-database.js';
import { checkVacant, writeDirectory } from '../etcd/write-directory.js';
import { type LogContent, writeLog } from '../etcd/write-log.js';
import { writeSnapshotFile } from '../etcd/write-snapshot-file.js';
import type { CommandOptions } from '../progress.js';
import { DatabaseFile } from '../snapshot/database-file.js';
import { FULL_LEAVES } from '../snapshot/snapshot-file.js';
import { LEASE_TABLE, withoutCountdowns } from '../tables/leases.js';
import { MembersTable } from '../tables/members.js';
import { MetaTable } from '../tables/meta.js';
import { currentVersions } from './current-versions.js';
import { explainWriting } from './data-directory.js';
import { type Host, nodeHost } from './host.js';
import { addLeases, appendChanges, type ChangeSource } from './recorded-changes.js';
import { openStoredDatabase } from './stored-database.js';
import { whileVerifying } from './while-verifying.js';

/** Term of the entries that add the first members. The first election has the next one. */
const FIRST_TERM = 1;
/** Revisions are numbers, which are exact up to nine times this. */
const MAX_REVISION_BUMP = 10 ** 15;

/** The flags of `etcdutl snapshot restore`. */
export interface RestoreOptions extends CommandOptions {
  /** A snapshot of etcd or Kontiki; with `skipHashCheck` also the `member/snap/db` of either, or a copy of it. */
  readonly file: string;
  /** The snapshot, if it is open already; `file` only names it in messages then. It stays open. */
  readonly opened?: File;
  /** Must be empty or missing. Default: `<name>.etcd`. */
  readonly dataDirectory?: string;
  /** Must be empty or missing. Default: `member/wal` in the data directory. */
  readonly walDirectory?: string;
  /** Default: `default`. */
  readonly name?: string;
  /** `name=url` pairs, separated by commas. Default: `default=http://localhost:2380`. */
  readonly initialCluster?: string;
  /** Default: `etcd-cluster`. */
  readonly initialClusterToken?: string;
  /** Separated by commas. Default: `http://localhost:2380`. */
  readonly initialAdvertisePeerUrls?: string;
  /** The file need not have a checksum, and a wrong one is ignored. */
  readonly skipHashCheck?: boolean;
  /** Changes after the snapshot: the new cluster has the state after the last of them. Default: none. */
  readonly changes?: ChangeSource;
  /**
   * Added to the latest revision, so that revisions clients saw after the snapshot do not come again. 0 keeps the revisions and the
   * history. Unlike in etcdutl, the default is a revision from the clock for a cluster of one member, and else a billion more.
   */
  readonly bumpRevision?: number;
  /** Everything up to a raised revision counts as compacted, so that watches and caches start anew. If given, it must agree with that. */
  readonly markCompacted?: boolean;
  /** Gets the log lines of etcdutl. */
  readonly logger?: Logger;
}

/** What a restored member starts with. */
export interface RestoreResult {
  readonly dataDirectory: string;
  readonly walDirectory: string;
  readonly memberId: bigint;
  readonly clusterId: bigint;
}

/**
 * Writes the data directory of a member of a new cluster with the keys, leases and users of a snapshot. It has etcd's own layout, which
 * etcd and Kontiki both start from. It appears complete or not at all.
 * @throws OfflineError with etcdutl's texts
 */
export function restoreSnapshot(options: RestoreOptions): Promise<RestoreResult> {
  return restoreOn(nodeHost, options);
}

/** The same with the I/O of the caller, for tests. */
export async function restoreOn(host: Host, options: RestoreOptions): Promise<RestoreResult> {
  const { file, name = 'default', bumpRevision, logger = noopLogger } = options;
  if (
    bumpRevision !== undefined &&
    (!Number.isInteger(bumpRevision) || bumpRevision < 0 || bumpRevision > MAX_REVISION_BUMP)
  ) {
    throw new OfflineError('OFFLINE_OPTION', `--bump-revision must be a whole number from 0 to ${MAX_REVISION_BUMP}`);
  }
  if (options.markCompacted === (bumpRevision === 0)) {
    throw new OfflineError('OFFLINE_OPTION', '--mark-compacted required if --revision-bump > 0');
  }
  const cluster = await newClusterOf(host, name, options);
  const isAlone = cluster.membership.members.length === 1;
  const raise = (latest: number): number =>
    bumpRevision === undefined && isAlone
      ? raisedRevision(latest, host.now())
      : latest + (bumpRevision ?? DEFAULT_REVISION_BUMP);
  const { dataDirectory = `${name}.etcd`, walDirectory = `${dataDirectory}/member/wal` } = options;
  const paths = { dataDirectory: host.resolvePath(dataDirectory), walDirectory: host.resolvePath(walDirectory) };
  const explain = (error: unknown): never => {
    throw explainWriting(error, {
      data: `data-dir "${dataDirectory}" not empty or could not be read`,
      wal: `wal-dir "${walDirectory}" exists`,
    });
  };
  await checkVacant(host, paths).catch(explain);
  const about = {
    path: file,
    'wal-dir': walDirectory,
    'data-dir': dataDirectory,
    'snap-dir': `${dataDirectory}/member/snap`,
  };
  const { opened } = options;
  const database = await (opened === undefined
    ? openStoredDatabase(host.fileSystem, file, logger)
    : DatabaseFile.of(opened));
  logger.info('restoring snapshot', about);
  try {
    const mustVerify = options.skipHashCheck !== true;
    if (mustVerify && !database.hasChecksum) {
      throw new OfflineError('OFFLINE_CORRUPT', 'snapshot missing hash but --skip-hash-check=false');
    }
    await writeDirectory(host, paths, async ({ snap, wal }) => {
      const { changes } = options;
      const write = (): Promise<void> =>
        database.read(options, 'write', (reader) =>
          writeRestoredDatabase(host, `${snap}/db`, reader, cluster, {
            changes,
            raise: bumpRevision === 0 ? undefined : raise,
            logger,
          }),
        );
      // Here, because it takes long: if the process is killed meanwhile, the directory shows that a restore has begun.
      if (!mustVerify) await write();
      else if (changes === undefined) await whileVerifying(database, options, write);
      // Merging changes takes more memory than a plain copy, and a second thread would add to that.
      else await database.verifyChecksum(options).then(write);
      // A backup knows whether users have changed, and has its own warning.
      if (changes === undefined && (await hasUsers(database))) logger.warn(USERS_WARNING, { path: file });
      await writeSnapshotFile(host.fileSystem, snap, cluster.log.snapshot, cluster.membership);
      await writeLog(host.fileSystem, wal, cluster.log);
      if (isAlone && bumpRevision === 0) await markRevisionsKept(host.fileSystem, snap);
    }).catch(explain);
  } finally {
    if (opened === undefined) await database.close();
  }
  logger.info('restored snapshot', about);
  return { dataDirectory, walDirectory, ...cluster.ids };
}

const USERS_WARNING =
  'users and roles are restored as of the snapshot: users deleted since then, their certificates, old passwords and ' +
  'revoked permissions work again. Repeat each revocation before clients connect';

function hasUsers(database: Awaited<ReturnType<typeof openStoredDatabase>>): Promise<boolean> {
  return database.read({}, 'check', async (reader) => {
    const bucket = (await reader.buckets()).find((name) => toLatin1(name) === 'authUsers');
    if (bucket === undefined) return false;
    for await (const records of reader.records(bucket)) if (records.length > 0) return true;
    return false;
  });
}

/** The first state of the new cluster, and which of its members this is. */
interface NewCluster {
  readonly ids: Pick<RestoreResult, 'memberId' | 'clusterId'>;
  readonly membership: PersistedMembership;
  readonly log: LogContent;
}

/** @throws OfflineError `OFFLINE_OPTION` */
async function newClusterOf(
  host: Host,
  name: string,
  {
    initialCluster = 'default=http://localhost:2380',
    initialClusterToken = 'etcd-cluster',
    initialAdvertisePeerUrls = 'http://localhost:2380',
  }: RestoreOptions,
): Promise<NewCluster> {
  const advertised = unwrap(parseUrls(initialAdvertisePeerUrls));
  const named = unwrap(parseInitialCluster(initialCluster));
  const problem = await checkBootstrap(
    {
      member: { name },
      advertise: { peerUrls: advertised.map(({ text }) => text) },
      clustering: { initialCluster, initialClusterState: 'new' },
    },
    host.lookup,
  );
  if (problem !== undefined) throw new OfflineError('OFFLINE_OPTION', problem);
  const members = [...named]
    .map(([name, urls]): Member => {
      const peerUrls = urls.map(({ text }) => text);
      const id = memberId(peerUrls, initialClusterToken, host.sha1);
      return { id, name, peerUrls, isLearner: false, clientUrls: [] };
    })
    .sort((a, b) => (a.id < b.id ? -1 : 1));
  const voters = members.map(({ id }) => id);
  const ids = { memberId: members.find((member) => member.name === name)!.id, clusterId: clusterId(voters, host.sha1) };
  const commit = members.length;
  return {
    ids,
    membership: { members, removed: [], clusterVersion: undefined },
    log: {
      metadata: { nodeId: ids.memberId, clusterId: ids.clusterId },
      entries: members.map((member, i) => ({
        index: i + 1,
        term: FIRST_TERM,
        kind: 'change',
        data: encodeChange(encodeMemberChange(0n, { kind: 'add', member })),
      })),
      hardState: { term: FIRST_TERM, vote: voters[0]!, commit },
      snapshot: { index: commit, term: FIRST_TERM, confState: { voters, learners: [] } },
    },
  };
}

function unwrap<T>(parsed: Parsed<T>): T {
  if ('problem' in parsed) throw new OfflineError('OFFLINE_OPTION', parsed.problem);
  return parsed.value;
}

/** How the restored database differs from the snapshot, apart from its cluster. */
interface DatabaseChanges {
  readonly changes: ChangeSource | undefined;
  /** Gives the new revision. `undefined` keeps the revisions and the history. */
  readonly raise: ((latest: number) => number) | undefined;
  readonly logger: Logger;
}

/** Copies all tables, and replaces the membership and the applied index by those of the new cluster. */
async function writeRestoredDatabase(
  { fileSystem }: Host,
  path: string,
  reader: DatabaseContent,
  { ids, membership, log }: NewCluster,
  { changes, raise, logger }: DatabaseChanges,
): Promise<void> {
  const tables = await SmallTables.read(reader);
  logger.info('Trimming membership information from the backend...');
  tables.clear('members');
  tables.clear('members_removed');
  const members = new MembersTable(tables);
  for (const member of membership.members) {
    members.saveMember(member);
    logger.info('added member', {
      'cluster-id': hexId(ids.clusterId),
      'local-member-id': '0',
      'added-peer-id': hexId(member.id),
      'added-peer-peer-urls': member.peerUrls,
      'added-peer-is-learner': false,
    });
  }
  const meta = new MetaTable(tables);
  meta.saveApplied(log.snapshot);
  meta.saveConfState(log.snapshot.confState);
  const { scheduled = -1, finished = -1 } = readMarks(tables);
  const compactedRevision = Math.max(scheduled, finished);
  const replace = (table: string, records: RecordChunks): RecordChunks => {
    const recorded = changes?.tables?.get(table);
    if (recorded !== undefined) return [recorded];
    if (table === LEASE_TABLE) {
      // The leases may have been renewed after the snapshot.
      const leases = withoutCountdowns(records as AsyncIterable<Records>, { keepsCheckpoints: false });
      return changes === undefined ? leases : addLeases(leases, changes);
    }
    if (table !== HISTORY_TABLE) return records;
    if (changes === undefined) return raise === undefined ? records : bumped(records, raise, tables, logger);
    if (raise === undefined) return appendChanges(records, changes, compactedRevision);
    // The changes of a day can be many times larger than the keys. Left to the server, their compaction would leave a file above its quota.
    const scan = () => appendChanges(reader.records(fromLatin1(HISTORY_TABLE)), changes, compactedRevision);
    return bumped(currentVersions(scan), raise, tables, logger, Math.max(1, compactedRevision));
  };
  await writeDatabase(
    fileSystem,
    path,
    bucketsOf(reader, { tables, replace, reuseMemory: changes === undefined }),
    FULL_LEAVES,
  );
}

/** Appends an empty version with the new latest revision, and schedules the compaction of that revision. */
async function* bumped(
  history: RecordChunks,
  raise: (latest: number) => number,
  tables: SmallTables,
  logger: Logger,
  /** The revision of the store if it has no later row. etcdutl takes 0. */
  atLeast = 0,
): AsyncGenerator<Records | RecordCursor, void, undefined> {
  let latest = atLeast;
  for await (const records of history as AsyncIterable<Records>) {
    latest = Math.max(latest, decodeRevision(records.at(-1)![0]).main);
    yield records;
  }
  const revision = raise(latest);
  logger.info('bumping latest revision', {
    'latest-revision': latest,
    'bump-amount': revision - latest,
    'new-latest-revision': revision,
  });
  yield [[encodeRevision(revision, 0, false), EMPTY]];
  logger.info('marking revision compacted', { revision });
  markScheduled(tables, revision);
}
