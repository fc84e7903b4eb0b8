import { createHash } from 'node:crypto';
import { toLatin1 } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import type { PrefixQuota } from '@kontiki/transfer';
import { Exit, ExitCode } from '../process/exit.js';
import { withRateDelay } from '../session/bulk-writes.js';
import { failedWith } from '../session/error-kinds.js';
import type { Session } from '../session/session.js';
import { type KeySelector, outermost } from './read/key-selection.js';
import { type KeyState, readKeys } from './read/prefix-state.js';
import type { RestorePoint } from './read/restore-point.js';
import { findTouchedKeys } from './touched-keys.js';
import type { UndoOptions } from './undo.js';
import { applyUndo, type EndedLeases, planUndo, type UndoPlan } from './undo.js';

/** For a lease of format 1 that had ended before its TTL could be asked for. */
const DEFAULT_TTL_SECONDS = 60;

export interface KeyRestoreOptions extends UndoOptions {
  readonly session: Session;
  readonly limits: { readonly timeoutMs: number };
}

/** What would put the selected keys of a running cluster back to a point of a backup. */
export interface KeyRestore {
  readonly plan: UndoPlan;
  /** Differs between any two runs that would write something different. */
  readonly planId: string;
  /** The TTL in seconds with which an ended lease is granted again. */
  ttlOf(id: bigint): number;
  /** Writes the plan. @returns the keys that were changed meanwhile, and are left as they are */
  apply(
    quotas: readonly PrefixQuota[],
    onProgress: (done: number, total: number) => void,
  ): ReturnType<typeof applyUndo>;
}

/** @param revision  the revision of the cluster that is compared with the point, or 0 for the latest */
export async function planKeyRestore(
  point: RestorePoint,
  options: KeyRestoreOptions,
  revision: number,
): Promise<KeyRestore> {
  const { session, limits, selectors, endedLeases } = options;
  const wanted = await readKeys(point, selectors);
  const plan = await planUndo(options, wanted, revision).catch((error: Error) => {
    if (!failedWith(error, 'Compacted', 'FutureRev')) throw error;
    throw new Exit(ExitCode.Error, `${error.message}: repeat the dry run, without --plan and --apply`, {
      cause: error,
    });
  });
  const ttlOf = (id: bigint): number => point.leases.get(id) ?? DEFAULT_TTL_SECONDS;
  return {
    plan,
    planId: identifyPlan(selectors, wanted, endedLeases, plan),
    ttlOf,
    apply(quotas, onProgress) {
      const touchedKeys = findTouchedKeys.bind(undefined, session, systemClock);
      const writing = { ...options, quotas, limits: withRateDelay(limits, quotas) };
      return applyUndo({ ...writing, ttlOf, touchedKeys, onProgress }, wanted, plan);
    },
  };
}

/** A checksum of all that a plan is made from. */
function identifyPlan(
  selectors: readonly KeySelector[],
  wanted: ReadonlyMap<string, KeyState>,
  endedLeases: EndedLeases,
  { clusterId, revision, differences }: UndoPlan,
): string {
  const hash = createHash('sha256');
  const add = (...fields: readonly unknown[]): void => void hash.update(JSON.stringify(fields.map(String)));
  add(
    clusterId,
    revision,
    endedLeases,
    ...outermost(selectors)
      .map(({ key, isPrefix }) => `${isPrefix} ${toLatin1(key)}`)
      .sort(),
  );
  for (const key of [...wanted.keys()].sort()) add(key, wanted.get(key)!.value, wanted.get(key)!.lease);
  // An interrupted run may have granted them.
  if (endedLeases !== 'grant') add(...differences.flatMap(({ endedLease }) => endedLease ?? []));
  return hash.digest('hex').slice(0, 8);
}
