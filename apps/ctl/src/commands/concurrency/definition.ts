import type { Command } from '../../command-line/command.js';
import { GROUPS } from '../groups.js';

export const concurrencyCommands: readonly Command[] = [
  {
    use: 'lock <lockname> [exec-command arg1 arg2 ...]',
    summary: 'Acquires a lock and holds it, or runs a command under it',
    examples: `kontikictl lock jobs/report -- ./write-report --daily`,
    group: GROUPS.concurrency,
    flags: [
      { name: 'ttl', type: 'int', initial: 10, usage: 'seconds until the lock is released if this program dies' },
    ],
    endsWithOutput: true,
    load: async () => (await import('./lock.js')).lock,
  },
  {
    use: 'elect <election-name> [proposal]',
    summary: 'Campaigns in a leader election, or observes it',
    group: GROUPS.concurrency,
    flags: [{ name: 'listen', short: 'l', type: 'bool', usage: 'only print the leader, without being a candidate' }],
    endsWithOutput: true,
    load: async () => (await import('./elect.js')).elect,
  },
];
