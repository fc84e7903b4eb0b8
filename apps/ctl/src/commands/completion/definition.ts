import type { Command } from '../../command-line/command.js';
import { quote } from '../../formats/go/quote.js';
import { GROUPS } from '../groups.js';

const SHELLS = ['bash', 'zsh', 'fish', 'powershell'] as const;

export const completionCommand: Command = {
  use: 'completion [bash|zsh|fish|powershell]',
  summary: 'Prints a completion script for a shell',
  description: `Prints a script that completes commands, flags and keys.

Bash:        source <(kontikictl completion bash)
Zsh:         autoload -Uz compinit && compinit && source <(kontikictl completion zsh)
fish:        kontikictl completion fish | source
PowerShell:  kontikictl completion powershell | Out-String | Invoke-Expression

To enable completion permanently, add the line to your shell's startup file.`,
  group: GROUPS.utilities,
  hidesFlags: true,
  check: (args, path) => {
    if (args.length !== 1) return `accepts 1 arg(s), received ${args.length}`;
    const isShell = (SHELLS as readonly string[]).includes(args[0]!);
    return isShell ? undefined : `invalid argument ${quote(args[0]!)} for ${quote(path)}`;
  },
  load: async () => (await import('./completion.js')).completion,
};
