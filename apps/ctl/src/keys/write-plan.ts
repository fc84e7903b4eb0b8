import { type ActionOptions, type Plan, type Report, resumePlan, runPlan, type Store } from '@kontiki/transfer';

export const ON_CONFLICT = ['stop', 'skip', 'overwrite'] as const;
export type OnConflict = (typeof ON_CONFLICT)[number];

/** Each further round is for the keys that have changed during the one before. */
const MAX_ROUNDS = 100;

/** Writes a plan that was just made. Does not reject. */
export async function writePlan(
  store: Store,
  plan: Plan,
  onConflict: OnConflict,
  options: ActionOptions,
): Promise<Report> {
  let report = await runPlan(store, plan, { ...options, isJustPlanned: true });
  if (onConflict === 'skip' && report.ending === 'changed') return resumePlan(store, report, 'without', options);
  for (let round = 0; onConflict === 'overwrite' && report.changed.length > 0; round++) {
    if (report.ending === 'failed' || report.ending === 'stopped') break;
    if (round === MAX_ROUNDS) return { ...report, ending: 'changed' };
    report = await resumePlan(store, report, 'with', options);
  }
  return report;
}
