/**
 * For the simulator of this repository: backups without the command line. Not built, and not published.
 *
 * @packageDocumentation
 */
export { readCatalog } from './backup/catalog.js';
export { listBackup } from './backup/listing.js';
export { BackupReader } from './backup/read/backup-reader.js';
export { readKeys } from './backup/read/prefix-state.js';
export { openPoint } from './backup/read/restore-point.js';
export { DirectoryStorage } from './backup/storage/directory-storage.js';
export { ClusterSource } from './backup/write/cluster-source.js';
export { runBackup } from './backup/write/run.js';
