import type { Run } from '../../command-line/command.js';
import { findCommand, firstArgument } from '../../command-line/find.js';
import { helpText, usageText } from '../../command-line/help.js';

/** `help member add` prints what `member add --help` does. */
export const help: Run = async ({ args, command, host }) => {
  const root = command.parents[0]!;
  const { resolved, words } = findCommand(root, args);
  if (resolved.command === root && firstArgument(words, resolved) !== undefined) {
    const topic = args.map((word) => `\`${word}\``).join(' ');
    host.stderr.write(`Unknown help topic [${topic}]\n${usageText(resolved)}`);
  } else host.stdout.write(helpText(resolved));
};
