import {
  type ActionOptions,
  type Key,
  type Plan,
  type Report,
  resumePlan,
  runPlan,
  type Store,
  showKey,
} from '@kontiki/transfer';
import type { Flags } from '../../command-line/flag.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import type { Host } from '../../process/host.js';

const ON_CONFLICT = ['stop', 'skip', 'overwrite'] as const;
type OnConflict = (typeof ON_CONFLICT)[number];

/** Each further round is for the keys that have changed during the one before. */
const MAX_ROUNDS = 100;
const MAX_NAMED_KEYS = 100;

/** @throws Exit */
export function onConflictOf(flags: Flags, skipsExisting = false): OnConflict {
  const choice = ON_CONFLICT.find((each) => each === (flags.text('on-conflict') || (skipsExisting ? 'skip' : 'stop')));
  if (choice === undefined) throw badArguments(`--on-conflict is one of ${ON_CONFLICT.join(', ')}`);
  if (skipsExisting && choice === 'overwrite')
    throw badArguments('--skip-existing never overwrites a key: leave out either it or --on-conflict=overwrite');
  return choice;
}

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

/** Says what was and was not written. @throws Exit unless the action is complete */
export function printReport(
  report: Report,
  { stdout, stderr }: Pick<Host, 'stdout' | 'stderr'>,
  action: 'import' | 'restore' = 'import',
): void {
  const { ending, done, total, unknown, changed, changedSince } = report;
  const list = (title: string, keys: readonly Key[]): void => {
    if (keys.length === 0) return;
    const lines = keys.slice(0, MAX_NAMED_KEYS).map((key) => `  ${showKey(key)}\n`);
    stderr.write(`${title}: ${keys.length}\n${lines.join('')}${keys.length > lines.length ? '  …\n' : ''}`);
  };
  list(
    'Keys that another client has changed meanwhile, and that are left as they are',
    changed.flatMap(({ key, reason }) => (reason === 'unknown' ? [] : [key])),
  );
  list(
    'Keys that another client has changed, and of which it is not known whether they were written before',
    changed.flatMap(({ key, reason }) => (reason === 'unknown' ? [key] : [])),
  );
  list('Keys that another client has changed after they were written', changedSince ?? []);
  if (changedSince === undefined && done > 0) stderr.write('The written keys could not be read again to check them\n');
  const uncertain = unknown === 0 ? '' : `, and it is not known whether ${unknown} more were or will be`;
  if (ending === 'complete' && unknown === 0) return stdout.write(`Wrote ${done} keys\n`);
  const cause = {
    failed: (report.error as Error | undefined)?.message,
    stopped: 'interrupted',
    complete: 'the response to a write was lost: check the keys above',
    changed: 'keys have changed meanwhile: --on-conflict=skip goes on without them, and overwrite with them',
  }[ending];
  const next = ending === 'changed' || ending === 'complete' ? '' : `. The same command continues the ${action}`;
  const state =
    done + unknown === 0 ? 'Nothing was written' : `${done} of ${total} keys were written${uncertain}${next}`;
  throw new Exit(ending === 'stopped' ? ExitCode.Interrupted : ExitCode.Error, `${cause}\n${state}`, {
    cause: report.error,
  });
}
