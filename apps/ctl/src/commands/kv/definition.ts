import { EXPORT_FORMATS, FILE_FORMATS } from '@kontiki/transfer/formats';
import type { Command } from '../../command-line/command.js';
import type { Flag } from '../../command-line/flag.js';
import { HISTORY_SOURCE_FLAGS } from '../backup/source-flags.js';
import { GROUPS } from '../groups.js';
import { SHOW_SECRETS } from '../show-secrets.js';

const EXPORT_DESCRIPTION = `
Prints the keys at one revision. The default format, kontiki, can represent any key and value. The json and yaml formats
nest keys at each slash, and env prints one variable per key. These three fail without output if they cannot represent
a key or value.
`;

const IMPORT_DESCRIPTION = `
Imports keys from a file, or from standard input if <file> is "-". The file name or --format selects JSON, YAML, .env,
Java .properties, TOML, INI or CSV. JSON and YAML can be flat or nested maps, or the output of "kv export", "get -w json",
"consul kv export" or etcd's v2 API.

The whole file is checked before the first write. Keys that already have the right value are skipped, so repeating the
command resumes an interrupted import. No key is deleted.
`;

const RESTORE_DESCRIPTION = `
Gives a key, or all keys with a prefix, the values and leases that they had at a revision, or in a snapshot. That
reverts all later changes of these keys; "kv undo" takes back only one. Without --apply, the command only prints its plan.

Keys that were created later are kept. A key that had no lease gets none. A key that had a lease is left out if that has
ended, or if the key is now deleted or has another lease, because a restored lock would block or displace others.
A compacted revision is read from the backup. Repeating the command resumes an interrupted restore.
`;

const UNDO_DESCRIPTION = `
Reverts the keys that a revision has created, changed or deleted, in all folders. "history" lists the revisions. Keys that
anybody has touched since are left as they are, and listed. Without --apply, the command only prints its plan.

A moved key goes back in one step, or stays if one of its names was touched. For a user who may not read all keys, the
undo covers those that she may read and write. With --prefix, no key is deleted. Leases are treated as in "kv restore".
A compacted revision is read from the backup. Repeating the command resumes an interrupted undo.
`;

const APPLY: Flag = { name: 'apply', type: 'bool', usage: 'write the changes' };
const LEASE_FLAGS: readonly Flag[] = [
  { name: 'recreate-expired', type: 'bool', usage: 'restore keys whose earlier lease has ended; they never expire' },
  {
    name: 'recreate-leased',
    type: 'bool',
    usage: 'give keys their earlier lease even if they are deleted or have another one',
  },
];

const onConflict = (action: string): Flag => ({
  name: 'on-conflict',
  type: 'string',
  choices: ['stop', 'skip', 'overwrite'],
  usage: `for keys that others change during the ${action}: stop (default), skip, overwrite`,
});

export const kvCommand: Command = {
  use: 'kv <subcommand>',
  summary: 'Exports keys to a file, imports them, and takes changes back',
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
          usage: `output format: ${EXPORT_FORMATS.join(', ')} (default: kontiki)`,
        },
        { name: 'relative', type: 'bool', usage: 'print the keys without the prefix' },
        { name: 'rev', type: 'int', usage: 'read the keys at this revision' },
      ],
      endsWithOutput: true,
      load: async () => (await import('./export.js')).exportCommand,
    },
    {
      use: 'import <file>',
      summary: 'Imports keys from a JSON, YAML, .env, .properties, TOML, INI or CSV file',
      description: IMPORT_DESCRIPTION,
      flags: [
        { name: 'dry-run', type: 'bool', usage: 'print the new, changed and equal values, and write nothing' },
        {
          name: 'format',
          type: 'string',
          choices: FILE_FORMATS,
          usage: `input format: ${FILE_FORMATS.join(', ')}`,
        },
        {
          name: 'numbered-lists',
          type: 'bool',
          usage: 'write a list as the keys NAME/0, NAME/1, ... and an empty map as true, instead of as JSON',
        },
        onConflict('import'),
        { name: 'prefix', type: 'string', takesKey: true, usage: 'prefix to add to each key' },
        {
          name: 'profile',
          type: 'string',
          usage: 'active Spring profiles, separated by commas; use "default" for none',
        },
        SHOW_SECRETS,
        { name: 'skip-existing', type: 'bool', usage: 'only create keys, and never change one that exists' },
        {
          name: 'skip-leased',
          type: 'bool',
          usage: 'leave out keys that had a lease; =false writes them without one (default: refuse the file)',
        },
        {
          name: 'strip-prefix',
          type: 'string',
          takesKey: true,
          usage: 'prefix to remove from each key before --prefix is added',
        },
      ],
      load: async () => (await import('./import.js')).importCommand,
    },
    {
      use: 'restore <key>',
      summary: 'Brings a key or a prefix back to an earlier revision',
      description: RESTORE_DESCRIPTION,
      examples:
        'kontikictl kv restore app/colour --rev 41\nkontikictl kv restore --prefix app/ --rev 41 --apply\nkontikictl kv restore --prefix app/ --snapshot monday.db --skip-existing',
      takesKey: true,
      flags: [
        APPLY,
        { name: 'delete-newer', type: 'bool', usage: 'delete the keys that did not exist at the revision' },
        onConflict('restore'),
        { name: 'prefix', type: 'bool', usage: 'restore all keys that begin with <key>' },
        ...LEASE_FLAGS,
        { name: 'rev', type: 'int', usage: 'the revision to go back to (required without --snapshot)' },
        SHOW_SECRETS,
        { name: 'skip-existing', type: 'bool', usage: 'only create keys, and never change one that exists' },
        { name: 'snapshot', type: 'string', usage: 'take the keys from this file of "snapshot save"' },
        ...HISTORY_SOURCE_FLAGS,
      ],
      load: async () => (await import('./restore.js')).restore,
    },
    {
      use: 'undo <revision>',
      summary: 'Takes back the change of one revision, and keeps later ones',
      description: UNDO_DESCRIPTION,
      examples: 'kontikictl kv undo 42\nkontikictl kv undo 42 --apply',
      flags: [
        APPLY,
        { name: 'prefix', type: 'string', takesKey: true, usage: 'only keys with this prefix; deletes no key' },
        ...LEASE_FLAGS,
        SHOW_SECRETS,
        ...HISTORY_SOURCE_FLAGS,
      ],
      load: async () => (await import('./undo.js')).undo,
    },
  ],
};
