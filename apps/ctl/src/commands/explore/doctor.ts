import { needsAction } from '@kontiki/diagnosis';
import { tunnelHint } from '../../administration/administrator.js';
import type { Run } from '../../command-line/command.js';
import { Flags } from '../../command-line/flag.js';
import { folderOf } from '../../deploy/folder/containing-folder.js';
import { examine } from '../../doctor/examine.js';
import { examineBackup } from '../../doctor/examine-backup.js';
import { diagnosisLines } from '../../printers/diagnosis-lines.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { openFolderBackup } from '../backup/folder-backup.js';
import { SOURCE_FLAGS } from '../backup/source-flags.js';
import { explained } from '../folder-commands.js';
import { openTunnel, usesTunnel } from '../tunnel.js';
import { readSettings } from '../with-session.js';

const DEFAULT_TIMEOUT_MS = 6000;
const MIN_TIMEOUT_MS = 2000;

export const doctor: Run = explained(async (invocation) => {
  const { flags, host } = invocation;
  const { settings } = await readSettings(invocation);
  const format = flags.text('write-out');
  if (format !== 'simple' && format !== 'json') throw badArguments('doctor supports --write-out simple and json');
  if (flags.number('command-timeout') < MIN_TIMEOUT_MS)
    throw badArguments('doctor needs a --command-timeout of at least 2s');
  if (settings.endpoints.length === 0) throw badArguments('name at least one member with --endpoints');
  const folder = await folderOf(flags.text('cert'), settings.endpoints);
  if (folder === undefined && (flags.isOn('ssh') || flags.isSet('ssh-user')))
    throw badArguments('--ssh needs the endpoints and a certificate of a cluster folder: run `. cluster/admin/env`');
  await using _tunnel = folder && usesTunnel(flags, folder) ? await openTunnel(invocation, folder) : undefined;
  const timeoutMs = flags.isSet('command-timeout') ? flags.number('command-timeout') : DEFAULT_TIMEOUT_MS;
  const backupFlags = new Flags(SOURCE_FLAGS);
  if (flags.isSet('ssh-user')) backupFlags.setDefault('ssh-user', flags.text('ssh-user'));
  const [found, backup] = await Promise.all([
    examine(settings, timeoutMs),
    folder && examineBackup((signal) => openFolderBackup({ flags: backupFlags, host }, folder, { signal }), timeoutMs),
  ]);
  const hints = folder !== undefined && found.members.length === 0 ? tunnelHint(settings.endpoints) : [];
  const diagnosis = { ...found, unchecked: [...found.unchecked, ...hints] };
  const lines =
    format === 'json'
      ? [JSON.stringify({ needsAction: needsAction(diagnosis), ...diagnosis, backup })]
      : diagnosisLines(diagnosis, backup);
  host.stdout.write(`${lines.join('\n')}\n`);
  if (needsAction(diagnosis)) throw new Exit(ExitCode.Error);
});
