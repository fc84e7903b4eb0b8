import type { SimpleTokens } from '@kontiki/auth/node';
import { CORRUPT, storageVersionOf } from '@kontiki/cluster';
import type { Quota } from '../../apply/quota.js';
import { ServerStateMachine, type StateMachinePorts } from '../../apply/state-machine.js';
import type { StartContext } from '../context/start-context.js';
import { createV2DataPolicy } from '../context/v2-data-policy.js';
import type { MemberTables } from '../files/load-tables.js';
import type { MemberStorage } from '../files/open-storage.js';
import type { SnapshotInstaller } from './install-snapshots.js';

interface StateMachineParts extends Required<Pick<StateMachinePorts, 'claim' | 'onOverQuota'>> {
  readonly storage: MemberStorage;
  readonly tables: MemberTables;
  readonly quota: Quota;
  readonly tokens: SimpleTokens;
  readonly installer: Pick<SnapshotInstaller, 'install'>;
}

/** Connects the state machine to the tables of a member. */
export function createStateMachine(
  context: StartContext,
  { storage, tables, quota, tokens, installer, claim, onOverQuota }: StateMachineParts,
): ServerStateMachine {
  const { options } = context;
  const { clock, metrics, limits, shares } = context.dependencies;
  const { store, leases, leaseStore, alarms, auth, membership, meta } = tables;
  const { unwrittenCopyBytes = shares.unwrittenCopies } = limits ?? {};
  const lastRecovered = storage.log.entries.at(-1)?.index ?? 0;
  return new ServerStateMachine({
    state: {
      store,
      leases,
      leaseStore,
      alarms,
      auth,
      tokens,
      membership,
      keepCheckpoints: options.leases.checkpointPersist,
      nowMs: () => clock.monotonic(),
    },
    quota,
    discardV2Data: createV2DataPolicy(context, "the cluster's log"),
    storedIndex: () => meta.applied().index,
    saveApplied: (index, term) => meta.saveApplied({ index, term }),
    saveConfState: (state) => {
      meta.saveConfState(state);
      if (meta.storageVersion() === undefined) meta.saveStorageVersion(storageVersionOf(membership.clusterVersion));
    },
    restore: ({ meta: { index } }) => installer.install(index),
    whenWritten: () => (storage.backend.pending.bytes > unwrittenCopyBytes ? storage.backend.commit() : undefined),
    onOverQuota,
    rejectsOnDamage(index) {
      // Other members would apply the entry, and this one may have applied and acknowledged it before it was restarted.
      if (membership.list().length > 1 || index <= lastRecovered) return false;
      alarms.activate(storage.memberId, CORRUPT);
      return true;
    },
    claim,
    observe(request, outcome, startedMs) {
      metrics.applied(request, outcome, clock.monotonic() - startedMs);
      if (outcome.ok && request.leaseGrant !== undefined)
        tables.holdings.addLease(request.leaseGrant.ID, request.header?.username);
    },
    observePuts: (operation, count, startedMs) => metrics.appliedPuts(operation, count, clock.monotonic() - startedMs),
  });
}
