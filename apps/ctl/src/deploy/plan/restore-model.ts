/*
 * What `cluster restore` has decided, and the steps of its plan.
 */
import type { DataDirectory } from './data-directories.js';
import type { Found, Service } from './model.js';
import type { Step } from './steps.js';

/** The folder keeps this until the restore has finished, so that every run restores the same state. */
export interface RestoreRecord {
  /** It is also part of the new cluster's token. */
  readonly id: string;
  /**
   * - `sending`: the old members are untouched.
   * - `exchanging`: every machine has the restored data beside or in place of the old one, and none was started with it.
   * - `starting`: restored members may have accepted writes.
   */
  readonly stage: 'sending' | 'exchanging' | 'starting';
  /** The command line that continues it. */
  readonly command: string;
  /** The flags that have chosen the state. */
  readonly request: string;
  /** Names that state for good: an exact point of a backup, or the hash of a snapshot. */
  readonly point: string;
  /** The source, revision and time, for the operator. */
  readonly title: string;
  readonly bumpRevision: number;
  /** The first revision of the restored cluster. */
  readonly revision: number;
  /** Hexadecimal. */
  readonly clusterId: string;
  /** The size of the restored database. */
  readonly bytes: number;
  readonly isAuthEnabled: boolean;
  readonly hasBackupUser: boolean;
  readonly notes: readonly string[];
  /** The members of the folder that are not restored. */
  readonly dropped: readonly string[];
  /** The lines that tell how to return to the old data. */
  readonly wayBack: readonly string[];
}

export interface RestoreFacts extends Found {
  /** By the name of the member. */
  readonly directories: ReadonlyMap<string, readonly DataDirectory[]>;
  /** Of the members that could tell theirs. */
  readonly revisions: ReadonlyMap<string, number>;
}

export interface RestoreOptions {
  readonly without: readonly string[];
  /** For the printed commands; empty for the default. */
  readonly sshUser: string;
  readonly replacesData: boolean;
  readonly allowsNoAuth: boolean;
  readonly allowsDowngrade: boolean;
  readonly overwrites: boolean;
}

export type RestoreStep =
  | Step
  | { readonly kind: 'send' | 'exchange' | 'set-aside'; readonly service: Service; readonly paths: readonly string[] }
  | { readonly kind: 'stage'; readonly stage: 'exchanging' | 'starting' }
  | { readonly kind: 'stop'; readonly service: Service }
  | { readonly kind: 'drop'; readonly name: string }
  | { readonly kind: 'compare'; readonly services: readonly Service[] };

export interface RestorePlan {
  /** If there are any, nothing is done. */
  readonly refusals: readonly string[];
  readonly steps: readonly RestoreStep[];
  readonly warnings: readonly string[];
  readonly wayBack: readonly string[];
}
