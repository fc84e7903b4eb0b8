import { needsAction } from '@kontiki/diagnosis';
import type { Run } from '../../command-line/command.js';
import { examine } from '../../doctor/examine.js';
import { diagnosisLines } from '../../printers/diagnosis-lines.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { readSettings } from '../with-session.js';

const DEFAULT_TIMEOUT_MS = 6000;
const MIN_TIMEOUT_MS = 2000;

export const doctor: Run = async (invocation) => {
  const { flags, host } = invocation;
  const { settings } = await readSettings(invocation);
  const format = flags.text('write-out');
  const timeoutMs = flags.isSet('command-timeout') ? flags.number('command-timeout') : DEFAULT_TIMEOUT_MS;
  if (format !== 'simple' && format !== 'json') throw badArguments('doctor supports --write-out simple and json');
  if (timeoutMs < MIN_TIMEOUT_MS) throw badArguments('doctor needs a --command-timeout of at least 2s');
  if (settings.endpoints.length === 0) throw badArguments('name at least one member with --endpoints');
  const diagnosis = await examine(settings, timeoutMs);
  const lines =
    format === 'json'
      ? [JSON.stringify({ needsAction: needsAction(diagnosis), ...diagnosis })]
      : diagnosisLines(diagnosis);
  host.stdout.write(`${lines.join('\n')}\n`);
  if (needsAction(diagnosis)) throw new Exit(ExitCode.Error);
};
