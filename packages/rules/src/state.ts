import type { AuthState } from '@kontiki/auth';
import type { LeaseTable } from '@kontiki/lease';
import type { Change, MvccStore } from '@kontiki/mvcc';
import type { internal, rpc } from '@kontiki/proto';
import type { Synchronous } from '@kontiki/std';

/** A request in the form of etcd's log entries. Exactly one operation is set. */
export type Request = { readonly [Field in keyof internal.InternalRaftRequest]?: internal.InternalRaftRequest[Field] };

/** The port for the persistence of leases. Must write in the same batch as the other effects of the request. */
export interface LeaseStore {
  save(id: bigint, ttlSeconds: number, remainingTtl?: number): Synchronous<void>;
  remove(id: bigint): Synchronous<void>;
}

/** The port for tokens. All members have the same tokens, but can expire them at different times. */
export interface TokenStore {
  /** @param index of the log entry; a part of the token */
  issue(user: string, digest: string, index: number): Synchronous<void>;
  /** Revokes all tokens of the user. */
  withdraw(user: string): Synchronous<void>;
  clear(): Synchronous<void>;
}

/** The replicated state that requests change. */
export interface State {
  readonly store: MvccStore;
  readonly leases: LeaseTable;
  readonly leaseStore: LeaseStore;
  readonly auth: AuthState;
  readonly tokens: TokenStore;
  /** Monotonic time in milliseconds. Used for lease deadlines only, which are not replicated. */
  nowMs(): number;
}

/** The result of a request. `header` contains only the revision; the server adds the other fields. */
export interface Reply {
  readonly header?: rpc.ResponseHeader | undefined;
}

export interface CompactionReply extends Reply {
  /** Resolves when the compacted revisions are deleted on this member. */
  readonly deleted: Promise<void>;
}

/** Updates the keys of leases after a transaction: a put attaches or detaches its key, a delete detaches it. */
export function followChanges(changes: Iterable<Change>, leases: LeaseTable): void {
  for (const change of changes) {
    if (change.kind === 'put' && change.lease !== 0n) leases.attach(change.lease, change.key);
    else leases.detach(change.key);
  }
}
