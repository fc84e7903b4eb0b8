import { FILE_FORMATS } from '@kontiki/transfer/formats';
import type { Command } from '../../command-line/command.js';
import { GROUPS } from '../groups.js';

const IMPORT_DESCRIPTION = `
Writes the keys of a file; - is standard input. The file is what "kv export" or the console wrote, flat or nested JSON
or YAML, the output of "get -w json", or an export of Consul.

All of it is checked before the first write. Keys that have their value already are skipped, so the same command
continues an interrupted import. No key is deleted.
`;

export const kvCommand: Command = {
  use: 'kv <subcommand>',
  summary: 'Exports keys to a file, and imports them',
  group: GROUPS.additions,
  isAddition: true,
  commands: [
    {
      use: 'export [prefix]',
      summary: 'Prints the keys of one revision as JSON',
      takesKey: true,
      printsFile: true,
      flags: [{ name: 'rev', type: 'int', usage: 'the keys as they were at this revision' }],
      load: async () => (await import('./export.js')).exportCommand,
    },
    {
      use: 'import <file>',
      summary: 'Writes the keys of a file in JSON or YAML',
      description: IMPORT_DESCRIPTION,
      flags: [
        { name: 'dry-run', type: 'bool', usage: 'print the new, changed and equal values, and write nothing' },
        {
          name: 'format',
          type: 'string',
          choices: FILE_FORMATS,
          usage: `of a file that can be read in two ways: ${FILE_FORMATS.join(', ')}`,
        },
        { name: 'prefix', type: 'string', takesKey: true, usage: 'is put before each key' },
      ],
      load: async () => (await import('./import.js')).importCommand,
    },
  ],
};
