import type { Command } from '../../command-line/command.js';
import type { Flag } from '../../command-line/flag.js';
import { quote } from '../../formats/go/quote.js';
import { GROUPS } from '../groups.js';

const group = GROUPS.utilities;
const SHELLS = ['bash', 'zsh', 'fish', 'powershell'] as const;

const checkFlags = (prefix: string): readonly Flag[] => [
  {
    name: 'load',
    type: 'string',
    initial: 's',
    choices: ['small', 'medium', 'large', 'xLarge'],
    usage: 'workload: s(mall), m(edium), l(arge) or xl (xLarge)',
  },
  {
    name: 'prefix',
    type: 'string',
    initial: prefix,
    usage: 'prefix of the keys to write; they are deleted at the end',
  },
  { name: 'auto-compact', type: 'bool', usage: 'compact the history afterwards' },
  { name: 'auto-defrag', type: 'bool', usage: 'defragment the endpoints afterwards' },
];

export const utilityCommands: readonly Command[] = [
  { use: 'version', summary: 'Prints the version', group, load: async () => (await import('./version.js')).version },
  {
    use: 'make-mirror [options] <destination>',
    summary: 'Copies keys to another cluster and keeps the copy up to date',
    group,
    flags: [
      { name: 'prefix', type: 'string', usage: 'only keys with this prefix' },
      { name: 'rev', type: 'int', usage: 'start with the changes of this revision instead of a full copy' },
      { name: 'max-txn-ops', type: 'uint', initial: 128, usage: 'maximum number of changes in one transaction' },
      { name: 'dest-prefix', type: 'string', usage: 'prefix that replaces --prefix in the destination' },
      { name: 'no-dest-prefix', type: 'bool', usage: 'leave out the prefix in the destination' },
      { name: 'dest-cert', type: 'string', usage: 'as --cert, for the destination' },
      { name: 'dest-key', type: 'string', usage: 'as --key, for the destination' },
      { name: 'dest-cacert', type: 'string', usage: 'as --cacert, for the destination' },
      {
        name: 'dest-insecure-transport',
        type: 'bool',
        initial: true,
        usage: 'as --insecure-transport, for the destination',
      },
      { name: 'dest-user', type: 'string', usage: 'as --user, for the destination' },
      { name: 'dest-password', type: 'string', usage: 'as --password, for the destination' },
    ],
    load: async () => (await import('../keys/make-mirror.js')).makeMirror,
  },
  {
    use: 'lock <lockname> [exec-command arg1 arg2 ...]',
    summary: 'Acquires a lock and holds it, or runs a command under it',
    group: GROUPS.concurrency,
    flags: [
      { name: 'ttl', type: 'int', initial: 10, usage: 'seconds until the lock is released if this program dies' },
    ],
    endsWithOutput: true,
    load: async () => (await import('../concurrency/lock.js')).lock,
  },
  {
    use: 'elect <election-name> [proposal]',
    summary: 'Campaigns in a leader election, or observes it',
    group: GROUPS.concurrency,
    flags: [{ name: 'listen', short: 'l', type: 'bool', usage: 'only print the leader, without being a candidate' }],
    endsWithOutput: true,
    load: async () => (await import('../concurrency/elect.js')).elect,
  },
  {
    use: 'check <subcommand>',
    summary: 'Runs load tests against a cluster',
    group,
    commands: [
      {
        use: 'perf [options]',
        summary: 'Writes for a minute and rates throughput and latency',
        flags: checkFlags('/etcdctl-check-perf/'),
        load: async () => (await import('../check/perf.js')).checkPerf,
      },
      {
        use: 'datascale [options]',
        summary: 'Writes many keys and measures the memory usage of the first endpoint',
        flags: checkFlags('/etcdctl-check-datascale/'),
        load: async () => (await import('../check/datascale.js')).checkDatascale,
      },
    ],
  },
  {
    use: 'completion [bash|zsh|fish|powershell]',
    summary: 'Prints a completion script for a shell',
    description: `Prints a script that completes commands, flags and keys.

Bash:        source <(kontikictl completion bash)
Zsh:         autoload -Uz compinit && compinit && source <(kontikictl completion zsh)
fish:        kontikictl completion fish | source
PowerShell:  kontikictl completion powershell | Out-String | Invoke-Expression

To enable completion permanently, add the line to your shell's startup file.`,
    group,
    hidesFlags: true,
    check: (args, path) => {
      if (args.length !== 1) return `accepts 1 arg(s), received ${args.length}`;
      const isShell = (SHELLS as readonly string[]).includes(args[0]!);
      return isShell ? undefined : `invalid argument ${quote(args[0]!)} for ${quote(path)}`;
    },
    load: async () => (await import('../completion/completion.js')).completion,
  },
  {
    use: 'options',
    summary: 'Prints the global flags',
    group,
    load: async () => (await import('./options.js')).options,
  },
  {
    use: 'help [command]',
    summary: 'Prints the help of a command',
    group,
    load: async () => (await import('./help.js')).help,
  },
];
