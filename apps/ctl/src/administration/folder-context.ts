import type { Authority } from '../certificates/authority.js';
import type { ClusterFolder } from '../cluster-folder/cluster-folder.js';
import type { Administrator } from './administrator.js';

/** What a procedure on a cluster folder gets from its command. */
export interface FolderContext {
  readonly folder: ClusterFolder;
  /** Opens a CA of the folder, and may ask for its passphrase. Default: the one that signs, with the user's key file. */
  openAuthority(choice?: { readonly number?: number; readonly keyFile?: string }): Promise<Authority>;
  /** The lifetime that the user has asked for, or else the default. @throws Exit if the user's value is invalid */
  lifetimeMs(defaultMs?: number): number;
  /** Must be open while members are contacted. `undefined` if they are reached directly. It may raise the timeouts. */
  openTunnel(): Promise<AsyncDisposable | undefined>;
  connect(): Promise<Administrator>;
  /** Reports a step that is complete. A later step may still fail. */
  say(line: string): void;
}
