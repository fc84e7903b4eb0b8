/**
 * What an operator does with snapshots and data directories of etcd and Kontiki while no server runs on them: the work of etcdutl.
 * Memory stays flat, however large the data is.
 *
 * @packageDocumentation
 */

export {
  type ChangeSource,
  type CommandOptions,
  type DefragmentOptions,
  type DefragmentResult,
  defragment,
  type ExportOptions,
  type ExportResult,
  exportEtcdDirectory,
  type Finding,
  type HashKvOptions,
  type HashKvResult,
  hashKv,
  type MigrateOptions,
  type MigrateResult,
  migrate,
  OfflineError,
  type OfflineErrorCode,
  type Phase,
  type Progress,
  type RecordedChanges,
  type RecordedLease,
  type RestoreOptions,
  type RestoreResult,
  restoreSnapshot,
  type SnapshotStatus,
  snapshotStatus,
  type VerifyOptions,
  type VerifyResult,
  verifyDirectory,
} from '@kontiki/datadir/offline';
