/*
 * Puts keys of a backup back into a running cluster. The user sees a dry run at one revision of the cluster. A key is written
 * only if nobody has touched it since, so the same command can be run again after an interruption.
 */
import { createHash } from 'node:crypto';
import { toLatin1 } from '@kontiki/std';
import {
  type Comparison,
  compareRestore,
  type Key,
  planRestore,
  type Restore,
  type RestorePlan,
  type Store,
} from '@kontiki/transfer';
import { type KeySelector, outermost } from './read/key-selection.js';
import { readKeys, savedKeysOf } from './read/prefix-state.js';
import type { RestorePoint } from './read/restore-point.js';

/** What becomes of a key whose lease has ended: it is left out, its lease is granted again, or it gets none. */
export type EndedLeases = 'skip' | 'grant' | 'detach';

export interface KeyRestoreOptions {
  readonly selectors: readonly KeySelector[];
  readonly endedLeases: EndedLeases;
  readonly recreatesLeased: boolean;
  grantLease(id: string): Promise<void>;
  readonly clusterId: bigint;
  /** Of the cluster, at the dry run. */
  readonly revision: number;
  /** The one that the dry run has printed, if the user gives it. */
  readonly planId?: string;
}

export interface KeyRestore {
  /** What the dry run shows. */
  readonly shown: Comparison;
  /** Differs between any two runs that would write something different. */
  readonly planId: string;
  /** Checks that it could be written. */
  check(): Promise<unknown>;
  /** Plans what is left of it. `changedSince` also has the keys that the dry run has found equal. */
  plan(): Promise<RestorePlan>;
}

/** Compares the selected keys of a point with the cluster. @throws BackupError, TransferError, or the errors of the store */
export async function compareWithPoint(
  store: Store,
  point: RestorePoint,
  options: KeyRestoreOptions,
): Promise<KeyRestore> {
  const { selectors, endedLeases, recreatesLeased, clusterId, revision } = options;
  const source = savedKeysOf(await readKeys(point, selectors)).toSorted((a, b) => (a.key < b.key ? -1 : 1));
  const selection = outermost(selectors).map(({ key, isPrefix }) =>
    isPrefix ? { folder: toLatin1(key) } : { key: toLatin1(key) },
  );
  const inputs = createHash('sha256').update(`${clusterId} ${revision} ${endedLeases} ${recreatesLeased}`);
  inputs.update(
    selection
      .map((entry) => JSON.stringify(entry))
      .sort()
      .join(),
  );
  for (const { key, value, lease } of source) inputs.update(JSON.stringify([key, value, lease]));
  const idOf = (leftOut: readonly Key[]): string =>
    inputs.copy().update(JSON.stringify(leftOut)).digest('hex').slice(0, 8);
  // If the dry run has left out no key, a lease that exists now and did not then was granted by an interrupted run.
  const continuesGrants = endedLeases === 'grant' && options.planId === idOf([]);
  const restore: Restore = {
    selection,
    source,
    deletesLater: true,
    recreatesLeased: recreatesLeased || continuesGrants,
    dropsEndedLeases: endedLeases === 'detach',
    grantLease: endedLeases === 'grant' ? options.grantLease : undefined,
  };
  const shown = await compareRestore(store, restore, { revision });
  return {
    shown,
    planId: idOf(endedLeases !== 'grant' ? shown.expired : restore.recreatesLeased ? [] : shown.leased),
    check: () => planRestore(store, restore),
    async plan() {
      const plan = await planRestore(store, { ...restore, seenAt: revision });
      const known = new Set([...shown.leased, ...shown.expired, ...plan.changedSince]);
      const released = restore.recreatesLeased ? [] : plan.leased.filter((key) => !known.has(key));
      return { ...plan, changedSince: [...plan.changedSince, ...released] };
    },
  };
}
