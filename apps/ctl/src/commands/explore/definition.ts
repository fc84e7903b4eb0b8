import type { Command } from '../../command-line/command.js';
import type { Flag } from '../../command-line/flag.js';
import { HISTORY_SOURCE_FLAGS } from '../backup/source-flags.js';
import { SSH } from '../folder-commands.js';
import { GROUPS } from '../groups.js';
import { SHOW_SECRETS } from '../show-secrets.js';

const group = GROUPS.additions;
const REV: Flag = { name: 'rev', type: 'int', usage: 'read the keys at this revision' };
const DU_ORDERS = ['size', 'keys', 'writes', 'name'];
const DU_DESCRIPTION = `
Prints the folders and keys directly under a prefix, largest first. SIZE is the size of the current keys. HISTORY is the
size of old versions and deleted keys, which a compaction frees. The rates cover the last five minutes, or less if the
member has recently started or compacted.

Counts are exact. A size with ~ is estimated from a sample; a longer prefix gives a more precise one.

A second table shows the quotas that apply to these keys, if there are any.
`;
const CLIENTS_DESCRIPTION = `
Asks every member who is connected to it: address, user, user agent, since when, each client's requests and bytes of the
last 10 to 20 seconds, the ranges that it watches, and the leases that it renews. With authentication, only root
may ask.

With a key, it prints who watches the key, whether each watcher has been sent its last change, and who renews its lease.
A member cannot know whether a client has received what it has sent. The name of an etcd lock or election stands for the
key of its holder. Other locks need their exact key, which "get --prefix --keys-only" lists.

The exit code is 1 if a member does not answer. The clients of the others are printed nevertheless.
`;
const HISTORY_DESCRIPTION = `
Prints a line for each change: its revision, time, type and key, the start of the value, and the author. Changes before
the last compaction are read from the backup. To take a change back, give its revision to "kv undo".

A time with ~ is an estimate, which needs a member whose web console is on. Authors and exact times need --audit-log on
the members, and with authentication the role root, which the admin certificate of a cluster folder has.
On a terminal, standard error says why authors are missing.
`;
const DOCTOR_DESCRIPTION = `
Asks the endpoints and all members that they list, and prints what is wrong, most urgent first, with the evidence and
the remedy. It changes nothing, works with etcd and without a quorum, and says what it could not check. Name all
members in --endpoints, so that it can find those that have formed a separate cluster. With the env of a cluster
folder, it also says how far the folder's backup reaches.

The exit code is 1 if something needs action. --command-timeout limits the whole run, and defaults to 6s here.
With --ssh it is 15s. That flag needs the certificate of a cluster folder, as after \`. cluster/admin/env\`.
`;

export const exploreCommands: readonly Command[] = [
  {
    use: 'doctor',
    summary: 'Finds what is wrong with a cluster, and says how to fix it',
    description: DOCTOR_DESCRIPTION,
    flags: SSH,
    group,
    isAddition: true,
    check: (args) => (args.length === 0 ? undefined : 'doctor takes no arguments: name the members with --endpoints'),
    load: async () => (await import('./doctor.js')).doctor,
  },
  {
    use: 'tree [prefix]',
    takesKey: true,
    summary: 'Prints keys as a tree, split at slashes, with counts',
    group,
    isAddition: true,
    flags: [{ name: 'depth', type: 'int', usage: 'levels to show (0: all)' }, REV],
    endsWithOutput: true,
    load: async () => (await import('./tree.js')).tree,
  },
  {
    use: 'du [prefix]',
    takesKey: true,
    summary: 'Prints what fills the database: size, history and writes by folder',
    description: DU_DESCRIPTION,
    group,
    isAddition: true,
    flags: [
      { name: 'separator', type: 'string', initial: '/', usage: 'separator between folder names' },
      { name: 'sort', type: 'string', initial: 'size', choices: DU_ORDERS, usage: `order: ${DU_ORDERS.join(', ')}` },
      { name: 'from', type: 'string', takesKey: true, usage: 'start at this key' },
    ],
    load: async () => (await import('./du.js')).du,
  },
  {
    use: 'clients [key]',
    takesKey: true,
    summary: 'Prints who is connected, who watches a key, or who holds a lock',
    description: CLIENTS_DESCRIPTION,
    group,
    isAddition: true,
    flags: [
      { name: 'limit', type: 'int', initial: 10, usage: 'watches and leases to print for each client (0: all)' },
      {
        name: 'sort-by',
        type: 'string',
        initial: 'connected',
        choices: ['connected', 'requests', 'bytes'],
        usage: "order of each member's clients: connected, or the busiest first by requests or bytes",
      },
    ],
    load: async () => (await import('./clients.js')).clients,
  },
  {
    use: 'history <key>',
    takesKey: true,
    summary: 'Lists the changes of a key or a prefix, newest first, including deletes',
    description: HISTORY_DESCRIPTION,
    examples: 'kontikictl history app/colour\nkontikictl history --prefix app/ --only-deletes',
    group,
    isAddition: true,
    flags: [
      { name: 'limit', type: 'int', initial: 50, usage: 'maximum number of changes (0: all)' },
      { name: 'only-deletes', type: 'bool', usage: 'list only deletes' },
      { name: 'prefix', type: 'bool', usage: 'list the changes of all keys that begin with <key>' },
      SHOW_SECRETS,
      ...HISTORY_SOURCE_FLAGS,
    ],
    endsWithOutput: true,
    load: async () => (await import('./history.js')).history,
  },
  {
    use: 'diff <revision> [revision]',
    summary: 'Prints the changes between two revisions (default: up to the latest)',
    group,
    isAddition: true,
    flags: [
      { name: 'prefix', type: 'string', takesKey: true, usage: 'only keys with this prefix' },
      SHOW_SECRETS,
      ...HISTORY_SOURCE_FLAGS,
    ],
    endsWithOutput: true,
    load: async () => (await import('./diff.js')).diff,
  },
  {
    use: 'top',
    summary: 'Shows live request rates, latencies and sizes of members',
    group,
    isAddition: true,
    flags: [
      { name: 'cluster', type: 'bool', usage: 'use all members of the cluster, not only --endpoints' },
      { name: 'interval', type: 'duration', initial: 2_000, usage: 'time between updates' },
      { name: 'count', type: 'int', usage: 'number of updates (0: until interrupted)' },
    ],
    endsWithOutput: true,
    load: async () => (await import('./top.js')).top,
  },
];
