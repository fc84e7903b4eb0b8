/** The tools for snapshots and stopped members, which `kontikictl` uses and `kontiki/offline` publishes. */

export { raisedRevision } from '../database/bump-revision.js';
export { OfflineError, type OfflineErrorCode } from '../errors.js';
export type { CommandOptions, Phase, Progress } from '../progress.js';
export { type DefragmentOptions, type DefragmentResult, defragment } from './defragment.js';
export { type ExportOptions, type ExportResult, exportEtcdDirectory } from './export-etcd-directory.js';
export type { Finding } from './findings.js';
export { type HashKvOptions, type HashKvResult, hashKv } from './hash-kv.js';
export { nodeHost as nodeOfflineHost } from './host.js';
export { type MigrateOptions, type MigrateResult, migrate } from './migrate.js';
export type { ChangeSource, RecordedChanges, RecordedLease } from './recorded-changes.js';
export { repair } from './repair.js';
export {
  type RestoreOptions,
  type RestoreResult,
  restoreOn as restoreSnapshotOn,
  restoreSnapshot,
} from './restore-snapshot.js';
export { SnapshotReader } from './snapshot-reader.js';
export { type SnapshotStatus, snapshotStatus } from './snapshot-status.js';
export { type VerifyOptions, type VerifyResult, verifyDirectory } from './verify-directory.js';
