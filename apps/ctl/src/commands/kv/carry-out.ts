/* What `kv restore` and `kv undo` do with their plans. */
import {
  type ActionOptions,
  type Key,
  type LeaseChoices,
  type RestorePlan,
  type Store,
  showKey,
  TransferError,
} from '@kontiki/transfer';
import type { Invocation } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { type OnConflict, writePlan } from '../../keys/write-plan.js';
import { printChanges } from '../../printers/planned-changes.js';
import { checkNoneTooLarge, printReport } from '../../printers/write-report.js';
import { Exit, ExitCode } from '../../process/exit.js';
import { interruption } from '../../process/interruption.js';
import { StatusLine } from '../../process/status-line.js';
import { CallError } from '../../session/call-error.js';
import type { JoinedBackup } from '../backup/joined-backup.js';

export function leaseChoicesOf(flags: Flags): LeaseChoices {
  return { recreatesLeased: flags.isOn('recreate-leased'), dropsEndedLeases: flags.isOn('recreate-expired') };
}

/** Follows the message that a revision is compacted. */
export function afterCompaction(program: string, backup: JoinedBackup): string {
  const snapshot = `Deleted keys come back from a snapshot with "${program} kv restore --prefix PREFIX --snapshot FILE --skip-existing"`;
  return `\n${backup.limitText}${backup.hasEarlier ? '' : `. ${snapshot}`}`;
}

interface Action<Plan> {
  readonly name: 'restore' | 'undo';
  readonly onConflict: OnConflict;
  readonly backup: JoinedBackup;
  plan(options: ActionOptions): Promise<Plan>;
  /** What follows the message of a refusal. */
  remedyFor(error: Error): string | Promise<string>;
  /** Further lines about the keys that the plan leaves out. */
  notesOn(plan: Plan): readonly string[];
}

/** A title with the number of keys, and the keys below it. No line if there are none. */
export function keyList(title: string, keys: readonly Key[]): readonly string[] {
  return keys.length === 0 ? [] : [`${title}: ${keys.length}`, ...keys.map((key) => `  ${showKey(key)}`)];
}

/** Makes a plan and prints it. With `--apply` it also writes it. @throws Exit */
export async function carryOut<Plan extends RestorePlan>(
  { flags, host }: Invocation,
  store: Store,
  action: Action<Plan>,
): Promise<Plan> {
  const status = new StatusLine(host);
  const onProgress: ActionOptions['onProgress'] = (step, done) => status.show(`${step}: ${done} keys`);
  const plan = await action
    .plan({ onProgress })
    .finally(() => status.close())
    .catch(async (cause: unknown) => {
      if (!(cause instanceof TransferError || cause instanceof CallError))
        return action.backup.rethrow(cause, 'Nothing was written');
      throw new Exit(ExitCode.Error, `${cause.message}${await action.remedyFor(cause)}\nNothing was written`, {
        cause,
      });
    });
  const { counts, leased, expired, tooLarge } = plan;
  const { recreatesLeased, dropsEndedLeases } = leaseChoicesOf(flags);
  const changes = plan.changes.filter(({ kind }) => kind !== 'equal');
  await printChanges(changes, host, { showsSecrets: flags.isOn('show-secrets') });
  const changed = changes.filter(({ kind }) => kind === 'changed').length;
  const lines = [
    ...keyList(
      recreatesLeased
        ? 'Restored with their earlier lease'
        : 'Left out without --recreate-leased, because they had a lease, and are deleted or have another one',
      leased,
    ),
    ...keyList(
      dropsEndedLeases
        ? 'Restored without a lease, so they never expire'
        : 'Left out without --recreate-expired, because their earlier lease has ended',
      expired,
    ),
    ...keyList('Left out, because they are too near the request limit', tooLarge),
    ...action.notesOn(plan),
    ...keyList(
      'Back with their earlier value, although they were deleted again in between. If an interrupted run wrote them, delete them',
      plan.reappeared,
    ),
    `${counts.new} to create, ${changed} to change, ${counts.deleted} to delete, ${counts.equal} equal`,
  ];
  if (plan.count === 0) lines.push('There is nothing to write');
  else if (!flags.isOn('apply')) lines.push('Nothing was written. To write this, repeat the command with --apply');
  host.stdout.write(`${lines.join('\n')}\n`);
  if (!flags.isOn('apply')) return plan;
  if (plan.count > 0) {
    await host.stdout.flushed();
    const { signal, stop } = interruption(host);
    const report = await writePlan(store, plan, action.onConflict, { signal, onProgress });
    stop();
    status.close();
    printReport(report, host, action.name);
  }
  checkNoneTooLarge(tooLarge);
  return plan;
}
