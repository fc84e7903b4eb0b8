import { type AuthContent, AuthState } from '@kontiki/auth';
import { Alarms, checkClusterVersion, ETCD_VERSION, isReadableStorageVersion, Membership } from '@kontiki/cluster';
import {
  AlarmsTable,
  AuthTable,
  DataDirError,
  LeasesTable,
  type MemberBackend,
  MembersTable,
  MetaTable,
} from '@kontiki/datadir';
import type { LeaseTable } from '@kontiki/lease';
import { type Backend, type MvccOptions, MvccStore } from '@kontiki/mvcc';
import type { rpc } from '@kontiki/proto';
import { Deferred, fromLatin1, printable } from '@kontiki/std';
import type { SwappableBackend } from './swappable-backend.js';

/** The state of the member, loaded from the tables of the database. */
export interface Tables {
  readonly backend: SwappableBackend;
  readonly meta: MetaTable;
  readonly store: MvccStore;
  readonly leaseStore: LeasesTable;
  readonly alarms: Alarms;
  readonly auth: AuthState;
  readonly membership: Membership;
  /**
   * Replaces the state by that of another database. Readers see the old state until the new one is loaded and then, atomically, the new one;
   * watchers continue. Nothing may be applied meanwhile. Resolves after the switch.
   * @param signal  cancels loading; ignored after the switch
   * @returns the previous backend, which the caller must close when `unused` has settled
   * @throws as {@link openTables}, before the switch
   */
  replace(
    next: MemberBackend,
    signal?: AbortSignal,
  ): Promise<{ readonly before: Backend; readonly unused: Promise<void> }>;
}

export interface TablesOptions {
  readonly backend: SwappableBackend;
  readonly clusterId: bigint;
  /** Filled with the stored leases and their attached keys. */
  readonly leases: LeaseTable;
  readonly maxLearners: number;
  readonly mvcc: Omit<MvccOptions, 'backend' | 'onAttached' | 'attached'>;
  readonly onAlarm: (alarm: rpc.AlarmMember, raised: boolean) => void;
}

/**
 * Loads all tables.
 * @throws DataDirError for an unsupported storage version; ClusterTooNewError; MvccError `CORRUPT`
 */
export async function openTables(options: TablesOptions): Promise<Tables> {
  const { leases, backend } = options;
  /** Whether the table knows the lease of every key. */
  let hasAllLeases = true;
  const attach = (key: string, lease: bigint): void => {
    if (leases.has(lease)) leases.attach(lease, key);
    else {
      hasAllLeases = false;
      options.mvcc.logger?.warn('a key is attached to a lease that does not exist', {
        key: printable(fromLatin1(key)),
        lease: BigInt.asUintN(64, lease).toString(16),
      });
    }
  };
  const loaded = await load(backend);
  leases.restore(loaded.leases);
  const store = await MvccStore.open({
    ...options.mvcc,
    backend: backend.current,
    onAttached: attach,
    attached: () => leases.attached(),
    leaseOf: (key) => leases.leaseOf(key) ?? (hasAllLeases ? 0n : undefined),
  });
  const alarms = new Alarms(new AlarmsTable(backend), loaded.alarms, options.onAlarm);
  const auth = new AuthState(new AuthTable(backend));
  auth.restore(loaded.auth);
  const membership = new Membership(
    options.clusterId,
    new MembersTable(backend),
    loaded.membership,
    options.maxLearners,
  );
  return {
    backend,
    meta: new MetaTable(backend),
    store,
    leaseStore: new LeasesTable(backend),
    alarms,
    auth,
    membership,
    async replace(next, signal) {
      const fresh = await load(next);
      const attached: (readonly [key: string, lease: bigint])[] = [];
      const switched = new Deferred<Backend>();
      const unused = store.replace(next, {
        ...(signal !== undefined && { signal }),
        onAttached: (key, lease) => attached.push([key, lease]),
        onSwitch: () => {
          leases.restore(fresh.leases);
          for (const [key, lease] of attached) attach(key, lease);
          const before = backend.swap(next);
          alarms.restore(fresh.alarms);
          auth.restore(fresh.auth);
          membership.restore(fresh.membership);
          switched.resolve(before);
        },
      });
      // Resolves after the switch, or rejects if loading fails before it.
      const before = await Promise.race([switched.promise, unused.then(() => switched.promise)]);
      return { before, unused };
    },
  };
}

type Leases = Parameters<LeaseTable['restore']>[0];

/** Loads all tables except the keys. */
async function load(backend: Backend): Promise<{
  readonly leases: Leases;
  readonly alarms: readonly rpc.AlarmMember[];
  readonly auth: AuthContent;
  readonly membership: Awaited<ReturnType<MembersTable['load']>>;
}> {
  const version = new MetaTable(backend).storageVersion();
  if (version !== undefined && !isReadableStorageVersion(version)) {
    throw new DataDirError(
      `the database has the layout of version ${version}, which this program (${ETCD_VERSION}) does not read: ` +
        'start the version that wrote it',
    );
  }
  const stored = await new MembersTable(backend).load();
  // Earlier releases took the table in a snapshot of etcd 3.5 as it was, without the promotions.
  const voters = new Set(new MetaTable(backend).confState()?.voters);
  const members = stored.members.map((member) => (voters.has(member.id) ? { ...member, isLearner: false } : member));
  const membership = { ...stored, members };
  if (membership.clusterVersion !== undefined) checkClusterVersion(membership.clusterVersion);
  const leases = (await new LeasesTable(backend).load()).map(({ ID, TTL, RemainingTTL }) => ({
    id: ID,
    ttlSeconds: TTL,
    ...(RemainingTTL > 0 && { remainingSeconds: RemainingTTL }),
  }));
  return {
    leases,
    alarms: await new AlarmsTable(backend).load(),
    auth: await new AuthTable(backend).load(),
    membership,
  };
}
