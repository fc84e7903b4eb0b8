import { type BackupReach, findBackupReach, type OpenBackup } from '../backup/reach.js';

/** Gets the same time as the members, and runs beside them. Never rejects. */
export function examineBackup(open: OpenBackup, timeoutMs: number): Promise<BackupReach | undefined> {
  return findBackupReach(open, AbortSignal.timeout(timeoutMs));
}
