import type { Command } from '../../command-line/command.js';
import { GROUPS } from '../groups.js';

const SET_DESCRIPTION = `
Creates or changes the quota of a prefix, without a restart. Limits that you do not name stay as they are, and 0 removes
a limit. Prefixes cannot nest. With authentication, this needs the role root.

A write that would exceed --max-bytes or --max-keys fails. A write above --max-writes or --max-write-bytes waits.
`;

const onePrefix = (args: readonly string[]): string | undefined =>
  args.length === 1 ? undefined : 'name exactly one prefix, such as team-a/';

export const quotaCommand: Command = {
  use: 'quota <subcommand>',
  summary: 'Limits the size and the write rate of key prefixes',
  group: GROUPS.additions,
  isAddition: true,
  commands: [
    {
      use: 'set <prefix>',
      summary: 'Creates or changes the quota of a prefix',
      description: SET_DESCRIPTION,
      takesKey: true,
      flags: [
        { name: 'max-bytes', type: 'string', usage: 'size of the current keys and values, such as 100MiB' },
        { name: 'max-keys', type: 'int', usage: 'number of keys' },
        { name: 'max-writes', type: 'int', usage: 'puts per second' },
        { name: 'max-write-bytes', type: 'string', usage: 'bytes of puts per second, such as 100KiB' },
      ],
      check: onePrefix,
      load: async () => (await import('./quota.js')).setQuota,
    },
    {
      use: 'list',
      summary: 'Prints the usage and limits of the prefixes that you may read',
      check: (args) => (args.length === 0 ? undefined : 'quota list takes no arguments'),
      load: async () => (await import('./quota.js')).listQuotas,
    },
    {
      use: 'delete <prefix>',
      summary: 'Removes the quota of a prefix, and leaves its keys',
      takesKey: true,
      check: onePrefix,
      load: async () => (await import('./quota.js')).deleteQuota,
    },
  ],
};
