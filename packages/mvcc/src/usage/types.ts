import type { Key } from '../types.js';

export interface UsageOptions {
  /** Only keys that begin with it. Default: all keys. */
  readonly prefix?: Key;
  /** Ends the names of folders. Empty: there are none. Default `/`. */
  readonly separator?: string;
  /** Leaves out the keys before it. */
  readonly from?: Key;
  /** Versions above this revision count as `written`. Default: none does. */
  readonly sinceRevision?: number;
  /** Further folders and keys are one entry, the rest; so are those behind a MiB of names. Default 500. */
  readonly maxEntries?: number;
  /** If there are more versions, about so many are read, and sizes are estimates. Default 1024. */
  readonly maxSamples?: number;
}

/** Some versions. */
export interface Amount {
  /** Always exact. */
  readonly count: number;
  /** Of their stored form: name, value, revisions and lease. */
  readonly bytes: number;
  /** Whether `bytes` is computed from a sample. */
  readonly isEstimate: boolean;
}

export interface UsageEntry {
  /** `rest`: all keys from `key` on, for which there were no entries left. */
  readonly kind: 'key' | 'folder' | 'rest';
  /** Of a folder: the prefix of its keys. */
  readonly key: Key;
  /** The keys that exist. */
  readonly current: Amount;
  /** Replaced versions and deletions, which a compaction removes. */
  readonly history: Amount;
  /** The puts and deletions after `sinceRevision`, as far as they are not compacted. */
  readonly written: Amount;
}

export interface Usage {
  /** All figures are those of this revision. */
  readonly revision: number;
  /** In the order of their keys. With those that have only a history. */
  readonly entries: readonly UsageEntry[];
}
