import { fromLatin1 } from '@kontiki/std';
import { TransferError } from '@kontiki/transfer';
import { planKeyRestore } from '../../backup/into-cluster.js';
import { fetchPoint } from '../../backup/locations/fetch-point.js';
import { isRelativePoint } from '../../backup/read/point.js';
import { type Difference, type EndedLeases, orderWrites, type UndoPlan } from '../../backup/undo.js';
import type { Invocation } from '../../command-line/command.js';
import { forCell, toText } from '../../formats/text.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { openProgress } from '../../process/progress.js';
import { listQuotas } from '../../session/bulk-writes.js';
import { withSession } from '../with-session.js';
import { selectorsOf } from './flag-values.js';

const ENDED_LEASES: readonly EndedLeases[] = ['skip', 'grant', 'detach'];

/** `backup restore --into-cluster`: a dry run, or with `--apply` the writes. */
export async function restoreIntoCluster(invocation: Invocation): Promise<void> {
  const { flags, host } = invocation;
  const selectors = selectorsOf(flags);
  if (selectors.length === 0 || selectors.some(({ key }) => key.length === 0)) {
    throw badArguments(
      '--into-cluster needs a --prefix that is not empty, or an --exact-key; for all keys restore the cluster',
    );
  }
  const endedLeases = ENDED_LEASES.find((choice) => choice === flags.text('ended-leases'));
  if (endedLeases === undefined) {
    throw badArguments(`--ended-leases must be skip, grant or detach, not ${flags.text('ended-leases')}`);
  }
  const isDryRun = !flags.isSet('apply');
  if (!isDryRun && (flags.number('apply') === 0 || isRelativePoint(flags.text('at')))) {
    throw badArguments('give --at and --apply as the dry run prints them: they name exactly what you have seen');
  }
  if (isDryRun && flags.isSet('plan')) throw badArguments('--plan needs --apply');
  await withSession(invocation, async ({ session, limited }) => {
    // Users are not put back, so it does not matter which they were.
    let notes: readonly string[] = [];
    await using point = await fetchPoint(invocation, {
      usersFrom: 'after',
      onPlan: (position) => {
        ({ notes } = position);
      },
    });
    const options = { session, limits: limited, selectors, endedLeases };
    const { plan, planId, ttlOf, apply } = await planKeyRestore(point, options, flags.number('apply'));
    if (flags.isSet('plan') && flags.text('plan') !== planId) {
      throw badArguments(
        'the dry run of this --plan had other keys, another point, another cluster or other --ended-leases, or a lease has ended ' +
          'or returned since. Nothing was written: repeat the dry run, without --plan and --apply',
      );
    }
    const line = (text: string): void => host.stdout.write(`${text}\n`);
    for (const difference of plan.differences) line(describe(difference, endedLeases, ttlOf));
    line(summarize(plan, point.revision));
    const count = plan.differences.filter(({ action }) => action !== 'skip').length;
    if (count < plan.differences.length)
      line('To put back keys whose lease has ended, give --ended-leases=grant or detach');
    for (const note of notes) line(note);
    const clusterId = plan.clusterId.toString(16);
    if (clusterId !== point.full.clusterId)
      line(`The backup is of cluster ${point.full.clusterId}, and this one is ${clusterId}`);
    if (count === 0 && isDryRun) return line('There is nothing to write');
    const quotas = await listQuotas(session, limited);
    if (isDryRun) {
      try {
        orderWrites(plan.differences, quotas);
      } catch (error) {
        exitForWrite(error as Error);
      }
      const at = `--at ${point.revision}${point.chain > 1 ? ` --chain ${point.chain}` : ''}`;
      return line(
        `Nothing was written. To write it, repeat the command with --plan ${planId} ${at} --apply ${plan.revision}`,
      );
    }
    const bar = await openProgress(host, 'write');
    const conflicts = await apply(quotas, bar.update)
      .finally(() => bar.close())
      .catch(exitForWrite);
    for (const key of conflicts) line(`changed meanwhile  ${shown(key)}`);
    const planned = plan.differences.flatMap(({ key, action }) => (action === 'skip' ? [] : key));
    const total = new Set([...planned, ...conflicts]).size;
    if (total === 0) return line('There is nothing to write');
    line(`${total - conflicts.length} of ${total} keys are as at revision ${point.revision} again`);
    if (conflicts.length === 0) return;
    const remedy = 'they are left as they are. A new dry run shows them';
    throw new Exit(
      ExitCode.Error,
      `${conflicts.length} of the keys were changed after revision ${plan.revision}: ${remedy}`,
    );
  });
}

function exitForWrite(cause: Error): never {
  const outcome =
    cause instanceof TransferError ? '. Nothing was written' : ': a part may be written; the same command continues';
  throw new Exit(ExitCode.Error, cause.message + outcome, { cause });
}

function describe(
  { key, action, wanted, endedLease }: Difference,
  choice: EndedLeases,
  ttlOf: (id: bigint) => number,
): string {
  const details = action === 'skip' || wanted === undefined ? [] : [`${wanted.value.length} bytes`];
  if (endedLease !== undefined) {
    const outcome = {
      skip: '',
      grant: ` and is granted again for ${ttlOf(endedLease)} s`,
      detach: ', and it gets none',
    };
    details.push(`its lease ${endedLease.toString(16)} has ended${outcome[choice]}`);
  } else if (wanted !== undefined && wanted.lease !== 0n) details.push(`lease ${wanted.lease.toString(16)}`);
  return `${action.padEnd(6)}  ${shown(key)}${details.length === 0 ? '' : `  (${details.join(', ')})`}`;
}

function summarize({ differences, unchanged, revision }: UndoPlan, backupRevision: number): string {
  const counts = (['create', 'change', 'delete', 'skip'] as const).map(
    (kind) => `${differences.filter(({ action }) => action === kind).length} to ${kind}`,
  );
  return `From revision ${revision} of the cluster to ${backupRevision} of the backup: ${counts.join(', ')}, ${unchanged} equal`;
}

function shown(key: string): string {
  return forCell(toText(fromLatin1(key)));
}
