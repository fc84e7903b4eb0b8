import type { Clock, Logger } from '@kontiki/std';
import type { Breaks } from '../format/index-record.js';
import type { Keep } from '../retention.js';
import type { Compress } from '../storage/compression.js';
import type { Encryptor } from '../storage/encryption.js';
import type { ScratchSpace } from '../storage/scratch.js';
import type { Storage } from '../storage/storage.js';
import type { BackupSource } from './source.js';

export interface BackupOptions {
  readonly storage: Storage;
  readonly scratch: ScratchSpace;
  readonly source: BackupSource;
  readonly encryptor?: Encryptor | undefined;
  /** Whether the encryptor may have other keys than the backup, or be absent. Default: false. */
  readonly changesRecipients?: boolean;
  /** Default: files are not compressed. */
  readonly compress?: Compress | undefined;
  /** What stays when it prunes. Default: it does not prune. */
  readonly keep?: Keep | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  /** When it aborts, the backup is completed and ends. */
  readonly signal: AbortSignal;
  /** Longest time between two full snapshots. */
  readonly fullEveryMs: number;
  /** Longest time that a change waits before it is stored. */
  readonly intervalMs: number;
  /** Ends when the backup has everything that the cluster had at the start. Failures of the storage are errors then. */
  readonly once: boolean;
  /** With `once`: how many members are tried. Default: 1. */
  readonly attempts?: number;
  /** Says what it is doing. */
  readonly onProgress?: (text: string) => void;
  readonly onHealth?: (health: BackupHealth) => void;
}

export interface BackupHealth {
  /** The latest point that can be restored; undefined if there is none, or it is not known yet. */
  readonly newest: { readonly revision: number; readonly timeMs: number } | undefined;
  /** Of the full snapshot that it needs. */
  readonly fullTimeMs: number | undefined;
  /** Of the chain of that point. */
  readonly breaks?: Breaks | undefined;
  /** Among the files since that snapshot, and those that are missing. */
  readonly damagedFiles?: number;
  /** Of the cluster and the storage, since the start. */
  readonly failures: number;
}
