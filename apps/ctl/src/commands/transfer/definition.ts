import { EXPORT_FORMATS, FILE_FORMATS } from '@kontiki/transfer/formats';
import type { Command } from '../../command-line/command.js';
import { GROUPS } from '../groups.js';

const EXPORT_DESCRIPTION = `
Prints the keys of one revision. The format kontiki holds every key. The formats json and yaml are nested at the
slashes, and env has a variable for each key. They print nothing if they cannot hold a key or a value.
`;

const IMPORT_DESCRIPTION = `
Writes the keys of a file; - is standard input. The file is JSON, YAML, .env, Java .properties, TOML, INI or CSV, as its
name or --format says. JSON and YAML can be flat or nested, an export, the output of "get -w json", or from Consul.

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
      summary: 'Prints the keys of one revision as JSON, YAML or .env',
      description: EXPORT_DESCRIPTION,
      takesKey: true,
      printsFile: true,
      flags: [
        {
          name: 'format',
          type: 'string',
          choices: EXPORT_FORMATS,
          usage: `${EXPORT_FORMATS.join(', ')}; without it, kontiki`,
        },
        { name: 'relative', type: 'bool', usage: 'print the keys without the prefix' },
        { name: 'rev', type: 'int', usage: 'the keys as they were at this revision' },
      ],
      load: async () => (await import('./export.js')).exportCommand,
    },
    {
      use: 'import <file>',
      summary: 'Writes the keys of a file in JSON, YAML, .env, .properties, TOML, INI or CSV',
      description: IMPORT_DESCRIPTION,
      flags: [
        { name: 'dry-run', type: 'bool', usage: 'print the new, changed and equal values, and write nothing' },
        {
          name: 'format',
          type: 'string',
          choices: FILE_FORMATS,
          usage: FILE_FORMATS.join(', '),
        },
        {
          name: 'on-conflict',
          type: 'string',
          choices: ['stop', 'skip', 'overwrite'],
          usage: 'for keys that others change during the import: stop (default), skip, overwrite',
        },
        { name: 'prefix', type: 'string', takesKey: true, usage: 'is put before each key' },
        {
          name: 'profile',
          type: 'string',
          usage: 'the active profiles of a Spring file, separated by commas; default for none',
        },
        {
          name: 'strip-prefix',
          type: 'string',
          takesKey: true,
          usage: 'is removed from each key first, so that --prefix replaces it',
        },
      ],
      load: async () => (await import('./import.js')).importCommand,
    },
  ],
};
