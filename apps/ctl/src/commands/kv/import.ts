import { toLatin1 } from '@kontiki/std';
import {
  type ActionOptions,
  FILE_FORMATS,
  messageText,
  planImport,
  readImportFile,
  TransferError,
} from '@kontiki/transfer';
import type { Run } from '../../command-line/command.js';
import { toBytes } from '../../formats/text.js';
import { readImportSource } from '../../keys/import-source.js';
import { writePlan } from '../../keys/write-plan.js';
import { printChanges } from '../../printers/planned-changes.js';
import { printReport } from '../../printers/write-report.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { interruption } from '../../process/interruption.js';
import { StatusLine } from '../../process/status-line.js';
import { CallError } from '../../session/call-error.js';
import { withSession } from '../with-session.js';
import { connectedStore, onConflictOf } from './flag-values.js';

export const importCommand: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [name, ...more] = args;
  if (name === undefined || more.length > 0) throw badArguments('kv import takes one file, or - for standard input');
  const format = FILE_FORMATS.find((each) => each === flags.text('format'));
  if (flags.isSet('format') && format === undefined)
    throw badArguments(`--format is one of ${FILE_FORMATS.join(', ')}`);
  const onConflict = onConflictOf(flags, flags.isOn('skip-existing'));
  const status = new StatusLine(host);
  const onProgress: ActionOptions['onProgress'] = (step, done, total) =>
    status.show(`${step}: ${done} of ${total} keys`);
  const refuse = (error: unknown): never => {
    status.close();
    throw refusalOf(error, name);
  };
  const prefix = toLatin1(toBytes(flags.text('prefix')));
  const stripPrefix = toLatin1(toBytes(flags.text('strip-prefix')));
  const skipsExisting = flags.isOn('skip-existing');
  const skipsLeased = flags.isSet('skip-leased') ? flags.isOn('skip-leased') : undefined;
  const numbersLists = flags.isOn('numbered-lists');
  const options = { name, format, profile: flags.text('profile'), prefix, stripPrefix, skipsLeased, numbersLists };
  const { entries, notes } = await readImportSource(name, host)
    .then((bytes) => readImportFile(bytes, options))
    .catch(refuse);
  for (const { id, ...values } of notes) host.stderr.write(`${messageText(id, values)}\n`);

  await withSession(invocation, async (connected) => {
    const store = connectedStore(connected, flags);
    const plan = await planImport(store, entries, { onProgress, skipsExisting }).catch(refuse);
    status.close();
    const { counts } = plan;
    if (flags.isOn('dry-run'))
      await printChanges(plan.changes, host, { showsSecrets: flags.isOn('show-secrets'), skipsExisting });
    const changed = skipsExisting ? 'different and skipped' : 'changed';
    host.stdout.write(`${counts.new} new, ${counts.changed} ${changed}, ${counts.equal} equal\n`);
    if (flags.isOn('dry-run')) return host.stdout.write('Nothing was written: this is a dry run\n');
    if (plan.count === 0) return;
    await host.stdout.flushed();
    const { signal, stop } = interruption(host);
    const report = await writePlan(store, plan, onConflict, { signal, onProgress });
    stop();
    status.close();
    printReport(report, host);
  });
};

function refusalOf(error: unknown, file: string): unknown {
  if (!(error instanceof TransferError || error instanceof CallError)) return error;
  const source = error instanceof CallError ? '' : `${file === '-' ? 'standard input' : file}: `;
  const message = error.message
    .replace(/choose the (format|profile)(?: of the file$)?/, 'add --$1')
    .replace(
      /choose whether they are left out$/,
      'add --skip-leased to leave them out, or --skip-leased=false to write them',
    );
  return new Exit(ExitCode.Error, `${source}${message}\nNothing was written`, { cause: error });
}
