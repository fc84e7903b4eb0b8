import { LeaseTable } from '@kontiki/lease';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { noopLogger } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { Quota } from '../src/apply/quota.js';
import { ServerStateMachine, type StateMachinePorts } from '../src/apply/state-machine.js';
import { openTables, type Tables } from '../src/storage/open-tables.js';
import { SwappableBackend } from '../src/storage/swappable-backend.js';

/** A member's state machine on tables in memory, without a log or anybody else. */
export interface OpenedStateMachine {
  readonly tables: Tables;
  readonly leases: LeaseTable;
  readonly machine: ServerStateMachine;
}

/** @param claim  who waits for operations */
export async function openStateMachine(
  disk: MemoryFileSystem = new MemoryFileSystem(),
  claim?: StateMachinePorts['claim'],
  whenWritten?: StateMachinePorts['whenWritten'],
): Promise<OpenedStateMachine> {
  const clock = new ManualClock();
  const backend = await openMemoryBackend({ clock }, disk);
  const leases = new LeaseTable({ minTtlSeconds: 2 });
  const tables = await openTables({
    backend: new SwappableBackend(backend),
    clusterId: 1n,
    leases,
    maxLearners: 1,
    mvcc: { clock, logger: noopLogger },
    onAlarm: () => {},
  });
  const machine = new ServerStateMachine({
    ...(claim !== undefined && { claim }),
    ...(whenWritten !== undefined && { whenWritten }),
    state: {
      store: tables.store,
      leases,
      leaseStore: tables.leaseStore,
      alarms: tables.alarms,
      auth: tables.auth,
      tokens: { issue() {}, withdraw() {}, clear() {} },
      membership: tables.membership,
      keepCheckpoints: false,
      nowMs: () => 0,
    },
    quota: new Quota(undefined, () => 0),
    storedIndex: () => tables.meta.applied().index,
    saveApplied: (index, term) => tables.meta.saveApplied({ index, term }),
    saveConfState: (state) => tables.meta.saveConfState(state),
    restore: () => Promise.reject(new Error('no snapshot is sent here')),
    onOverQuota: () => {},
    discardV2Data: (path) => {
      throw new Error(`v2 data at ${path}`);
    },
  });
  return { tables, leases, machine };
}
