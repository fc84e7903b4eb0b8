import { type Key, type Report, showKey } from '@kontiki/transfer';
import { Exit, ExitCode } from '../process/exit.js';
import type { Host } from '../process/host.js';

const MAX_NAMED_KEYS = 100;
const GAP =
  'A compaction has removed revisions while the command ran. A key that another client made and deleted again in them may be back';

/** Says what was and was not written. @throws Exit unless the action is complete */
export function printReport(
  report: Report,
  { stdout, stderr }: Pick<Host, 'stdout' | 'stderr'>,
  action: 'import' | 'restore' | 'undo' = 'import',
): void {
  const { ending, done, total, unknown, changed, changedSince, hasGap } = report;
  const list = (title: string, keys: readonly Key[]): void => {
    if (keys.length === 0) return;
    const lines = keys.slice(0, MAX_NAMED_KEYS).map((key) => `  ${showKey(key)}\n`);
    stderr.write(`${title}: ${keys.length}\n${lines.join('')}${keys.length > lines.length ? '  …\n' : ''}`);
  };
  list(
    'Keys that another client has changed meanwhile, and that are left as they are',
    changed.flatMap(({ key, reason }) => (reason === 'unknown' || reason === 'needed' ? [] : [key])),
  );
  list(
    'Keys that are kept, because they may hold the value of a key that has not come back',
    changed.flatMap(({ key, reason }) => (reason === 'needed' ? [key] : [])),
  );
  list(
    'Keys that another client has changed, and of which it is not known whether they were written before',
    changed.flatMap(({ key, reason }) => (reason === 'unknown' ? [key] : [])),
  );
  list('Keys that another client has changed after they were written', changedSince ?? []);
  if (hasGap) stderr.write(`${GAP}\n`);
  else if (changedSince === undefined && done > 0)
    stderr.write('The written keys could not be read again to check them\n');
  const uncertain = unknown === 0 ? '' : `, and it is not known whether ${unknown} more were or will be`;
  if (ending === 'complete' && unknown === 0 && !hasGap) return stdout.write(`Wrote ${done} keys\n`);
  const cause = {
    failed: (report.error as Error | undefined)?.message,
    stopped: 'interrupted',
    complete:
      unknown > 0
        ? 'the response to a write was lost: check the keys above'
        : 'the history has a gap: check the keys of the plan',
    changed: 'keys have changed meanwhile: --on-conflict=skip goes on without them, and overwrite with them',
  }[ending];
  const next = ending === 'changed' || ending === 'complete' ? '' : `. The same command continues the ${action}`;
  const state =
    done + unknown === 0 ? 'Nothing was written' : `${done} of ${total} keys were written${uncertain}${next}`;
  throw new Exit(ending === 'stopped' ? ExitCode.Interrupted : ExitCode.Error, `${cause}\n${state}`, {
    cause: report.error,
  });
}

/** @throws Exit if a restore has left out keys because of their size */
export function checkNoneTooLarge(keys: readonly Key[]): void {
  if (keys.length === 0) return;
  throw new Exit(
    ExitCode.Error,
    `not restored, because a request has no room for the value and its check for conflicts: ${keys.map(showKey).join(', ')}. ` +
      'Raise --max-request-bytes of the members, and repeat the command',
  );
}
