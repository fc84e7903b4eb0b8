/** The files of a member: its directory, log, tables and snapshots, and the conversion of etcd's. */
export { bumpRevision, DEFAULT_REVISION_BUMP, discardLog, raisedRevision } from './database/bump-revision.js';
export {
  type FoundDatabase,
  type FoundDatabases,
  findDatabase,
  findOne,
  type MemberBackend,
} from './database/find-database.js';
export { type FoundMember, findMember } from './database/find-member.js';
export { findEtcdLock } from './etcd/etcd-lock.js';
export { foundOnDatabase } from './etcd/found-on-database.js';
export { checkNoLeftover } from './etcd/leftovers.js';
export { checkNotRunning, type EtcdMigrationOptions, migrateFromEtcd } from './etcd/migration.js';
export { correctMembers, readMembers } from './etcd/read-members.js';
export { findV2Data, storesV2Data, v2DataError } from './etcd/v2-data.js';
export { encodeV2Store } from './etcd/v2-store.js';
export {
  type DataDir,
  DataDirError,
  type DataDirPaths,
  dataDirPaths,
  explainDenial,
  explainRefusal,
  isFile,
  openDataDir,
} from './layout/data-dir.js';
export {
  databaseDirOf,
  databasesUpTo,
  listDatabases,
  removeDatabaseDir,
  restoreDatabaseName,
  unfinishedOf,
} from './layout/database-dirs.js';
export { removeBlankDatabase } from './layout/etcd-database.js';
export { restrictDataDirectory } from './layout/file-permissions.js';
export {
  type ForceRecord,
  forceRecordIn,
  type PendingBump,
  readForceRecord,
  removeForceRecord,
  writeForceRecord,
} from './layout/force-record.js';
export { missingLog, setAsideSuperseded, upgradeFormat } from './layout/format.js';
export {
  markIn,
  readCorruptionMark,
  readRefusalMark,
  refusalMarkIn,
  removeMark,
  setCorruptionMark,
  setExportMark,
  setRefusalMark,
  setRemovalMark,
} from './layout/marks.js';
export { lockMemberDirectory } from './layout/member-lock.js';
export { MemberRemovedError } from './layout/member-removed-error.js';
export type { Names } from './layout/names.js';
export { endRejoin, findSetAside, recordRejoin, resumeRejoin } from './layout/rejoin.js';
export { REPAIR_OR_REBUILD } from './layout/remedies.js';
export { entriesThatDiscardLeaseTimes } from './log/discard-lease-times.js';
export { checkForceable, forceNewCluster, type LoggedMembers, readLoggedMembers } from './log/force-new-cluster.js';
export { type BootstrapOptions, type Bootstrapped, bootstrap } from './log/open-log.js';
export { hasBeenLed, openOrigin, restoredIndexOf } from './log/origin.js';
export { RaftLog, type RecoveredRaftLog } from './log/raft-log.js';
export { checkRecord, type Metadata, metadataOfSegment } from './log/raft-records.js';
export { decodeRequest, encodeRequest, headerOf } from './log/request.js';
export type { Progress } from './progress.js';
export { type Sha256, sha1, sha256 } from './snapshot/sha256.js';
export {
  compactedHistory,
  loadSnapshotFile,
  openSnapshotFile,
  sizeFromFront,
  snapshotBuckets,
  snapshotRows,
  snapshotTables,
  streamDatabaseOf,
} from './snapshot/snapshot-file.js';
export { AlarmsTable } from './tables/alarms.js';
export { AuthTable } from './tables/auth.js';
export { LeasesTable } from './tables/leases.js';
export { MembersTable } from './tables/members.js';
export { appliedIn, MetaTable } from './tables/meta.js';
