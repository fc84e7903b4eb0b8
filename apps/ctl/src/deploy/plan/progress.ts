/*
 * What the folder keeps until a restore or a recovery has finished, so that every run continues the same one.
 */

/** What the members must serve at the end. */
export interface RestoredState {
  /** Hexadecimal. */
  readonly clusterId: string;
  /** No revision of the new history is lower. */
  readonly revision: number;
  /** Whether root's password is tried. */
  readonly isAuthEnabled?: boolean;
}

interface Unfinished extends RestoredState {
  /** It is also part of the names of directories, and of a restored cluster's token. */
  readonly id: string;
  /** The command line that continues it. */
  readonly command: string;
  readonly bumpRevision: number;
  /** The members of the folder that are left out. */
  readonly dropped: readonly string[];
}

export interface RestoreRecord extends Unfinished {
  /**
   * - `sending`: the old members are untouched.
   * - `exchanging`: every machine has the restored data beside or in place of the old one, and none was started with it.
   * - `starting`: restored members may have accepted writes.
   */
  readonly stage: 'sending' | 'exchanging' | 'starting';
  /** The flags that have chosen the state. */
  readonly request: string;
  /** Names that state for good: an exact point of a backup, or the hash of a snapshot. */
  readonly point: string;
  /** The source, revision and time, for the operator. */
  readonly title: string;
  /** The size of the restored database. */
  readonly bytes: number;
  readonly isAuthEnabled: boolean;
  readonly hasBackupUser: boolean;
  readonly notes: readonly string[];
  /** The lines that tell how to return to the old data. */
  readonly wayBack: readonly string[];
}

export interface RecoveryRecord extends Unfinished {
  /**
   * - `forcing`: the survivor is chosen and copied. Its machine may have `force-new-cluster`.
   * - `serving`: it has served alone, and may have accepted writes.
   */
  readonly stage: 'forcing' | 'serving';
  readonly survivor: string;
  /** The words of `--without`. */
  readonly without: readonly string[];
  /** The directories with the copy of its data. */
  readonly copies: readonly string[];
}

export type Progress = RestoreRecord | RecoveryRecord;
