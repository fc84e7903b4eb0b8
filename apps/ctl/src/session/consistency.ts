import type { Flags } from '../command-line/flag.js';
import { quote } from '../formats/go/quote.js';
import { Exit, ExitCode } from '../process/exit.js';

/** Whether `--consistency` asks for what a member has by itself. @throws Exit for what is neither `l` nor `s` */
export function isSerializable(flags: Flags): boolean {
  const consistency = flags.text('consistency');
  if (consistency === 's' || consistency === 'l') return consistency === 's';
  throw new Exit(ExitCode.BadFeature, `unknown consistency flag ${quote(consistency)}`);
}
