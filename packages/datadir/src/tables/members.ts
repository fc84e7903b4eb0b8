import {
  type Downgrade,
  decodeRebuild,
  describeMember,
  encodeRebuild,
  hexId,
  type Member,
  type MemberStore,
  type PersistedMembership,
  parseMember,
  type Rebuild,
  storageVersionOf,
} from '@kontiki/cluster';
import type { Backend } from '@kontiki/mvcc';
import { MetaTable } from './meta.js';

const MEMBERS = 'members';
const REMOVED = 'members_removed';
const CLUSTER = 'cluster';
const CLUSTER_VERSION = new TextEncoder().encode('clusterVersion');
const DOWNGRADE = new TextEncoder().encode('downgrade');
/** The value that etcd stores for the id of a removed member. It never reads it, so a rebuild takes its place. */
const REMOVED_VALUE = new TextEncoder().encode('removed');

interface StoredDowngrade {
  readonly 'target-version': string;
  readonly enabled: boolean;
}

/**
 * The `members`, `members_removed` and `cluster` tables: a JSON document per member by its hexadecimal id, the ids of removed members, the cluster
 * version, and the enabled downgrade.
 */
export class MembersTable implements MemberStore {
  readonly #backend: Pick<Backend, 'get' | 'put' | 'delete' | 'scan'>;

  constructor(backend: Pick<Backend, 'get' | 'put' | 'delete' | 'scan'>) {
    this.#backend = backend;
  }

  /** Reads the state as of this call. */
  async load(): Promise<PersistedMembership> {
    const clusterVersion = this.#text(CLUSTER_VERSION);
    const downgrade = this.#text(DOWNGRADE);
    const present = this.#backend.scan(MEMBERS);
    const gone = this.#backend.scan(REMOVED);
    const members: Member[] = [];
    let identity: string | undefined;
    for await (const chunk of present) {
      for (const [key, value] of chunk) {
        const text = new TextDecoder().decode(value);
        members.push(parseMember(decodeId(key), text));
        // etcd and earlier releases drop it from each row that they write.
        identity ??= (JSON.parse(text) as { readonly clusterIdentity?: string }).clusterIdentity;
      }
    }
    const removed: bigint[] = [];
    const rebuilds: Rebuild[] = [];
    for await (const chunk of gone) {
      for (const [key, value] of chunk) {
        const id = decodeId(key);
        const rebuild = decodeRebuild(new TextDecoder().decode(value));
        removed.push(id);
        if (rebuild !== undefined) rebuilds.push({ ...rebuild, id });
      }
    }
    return {
      members,
      removed,
      ...(rebuilds.length > 0 && { rebuilds }),
      ...(identity !== undefined && { identity }),
      clusterVersion,
      downgrade: downgrade === undefined ? undefined : decodeDowngrade(downgrade),
    };
  }

  saveMember(member: Member, clusterIdentity?: string): void {
    this.#backend.put(
      MEMBERS,
      encodeId(member.id),
      new TextEncoder().encode(describeMember(member, { clusterIdentity })),
    );
  }

  removeMember(id: bigint, rebuild?: Rebuild): void {
    this.#backend.delete(MEMBERS, encodeId(id));
    const value = rebuild === undefined ? REMOVED_VALUE : new TextEncoder().encode(encodeRebuild(rebuild));
    this.#backend.put(REMOVED, encodeId(id), value);
  }

  /** Afterwards the id is neither that of a member nor that of a removed one. */
  forget(id: bigint): void {
    this.#backend.delete(MEMBERS, encodeId(id));
    this.#backend.delete(REMOVED, encodeId(id));
  }

  /** Updates the storage version in the same commit. */
  saveClusterVersion(version: string): void {
    this.#backend.put(CLUSTER, CLUSTER_VERSION, new TextEncoder().encode(version));
    new MetaTable(this.#backend).saveStorageVersion(storageVersionOf(version));
  }

  saveDowngrade({ enabled, targetVersion }: Downgrade): void {
    const stored: StoredDowngrade = { 'target-version': targetVersion, enabled };
    this.#backend.put(CLUSTER, DOWNGRADE, new TextEncoder().encode(JSON.stringify(stored)));
  }

  #text(key: Uint8Array): string | undefined {
    const value = this.#backend.get(CLUSTER, key);
    return value && new TextDecoder().decode(value);
  }
}

function decodeDowngrade(text: string): Downgrade {
  const { 'target-version': targetVersion, enabled } = JSON.parse(text) as StoredDowngrade;
  return { enabled, targetVersion };
}

function encodeId(id: bigint): Uint8Array {
  return new TextEncoder().encode(hexId(id));
}

function decodeId(key: Uint8Array): bigint {
  return BigInt(`0x${new TextDecoder().decode(key)}`);
}
