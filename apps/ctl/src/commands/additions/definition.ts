import type { Command } from '../../command-line/command.js';
import type { Flag } from '../../command-line/flag.js';
import { backupCommand } from '../backup/definition.js';
import { GROUPS } from '../groups.js';
import { kvCommand } from '../transfer/definition.js';

/* What etcd's tools do not have. */

const group = GROUPS.additions;
const REV: Flag = { name: 'rev', type: 'int', usage: 'the keys as they were at this revision' };

export const additionalCommands: readonly Command[] = [
  backupCommand,
  kvCommand,
  {
    use: 'tree [prefix]',
    takesKey: true,
    summary: 'Prints keys as a tree, split at slashes, with counts',
    group,
    isAddition: true,
    flags: [{ name: 'depth', type: 'int', usage: 'levels to show (0: all)' }, REV],
    load: async () => (await import('./tree.js')).tree,
  },
  {
    use: 'edit <key>',
    takesKey: true,
    summary: 'Edits a value in $EDITOR; written only if the key is unchanged',
    group,
    isAddition: true,
    load: async () => (await import('./edit.js')).edit,
  },
  {
    use: 'diff <revision> [revision]',
    summary: 'Prints the changes between two revisions (default: up to the latest)',
    group,
    isAddition: true,
    flags: [{ name: 'prefix', type: 'string', takesKey: true, usage: 'only keys that begin with it' }],
    load: async () => (await import('./diff.js')).diff,
  },
  {
    use: 'top',
    summary: 'Live view of members: requests, latencies, sizes',
    group,
    isAddition: true,
    flags: [
      { name: 'cluster', type: 'bool', usage: 'all members of the cluster instead of --endpoints' },
      { name: 'interval', type: 'duration', initial: 2_000, usage: 'time between updates' },
      { name: 'count', type: 'int', usage: 'number of updates (0: until interrupted)' },
    ],
    load: async () => (await import('./top.js')).top,
  },
];
