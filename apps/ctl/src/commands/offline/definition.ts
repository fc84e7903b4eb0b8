import { IDENTITY_FILE, s3Flags, TEMP_DIR } from '../../backup/locations/flags.js';
import type { Command } from '../../command-line/command.js';
import type { Flag } from '../../command-line/flag.js';
import { GROUPS } from '../groups.js';
import { bumpFlags } from './bump-flags.js';

/* The commands of etcdutl: they work on files, without a server. */

const group = GROUPS.offline;
const TIMEOUT: Flag = {
  name: 'timeout',
  type: 'duration',
  initial: 10_000,
  usage: 'time to wait for another process to release the files (0: no limit)',
};
const walDirectory = (usage: string): Flag => ({ name: 'wal-dir', type: 'string', usage });
/** For members that were started with `--wal-dir`. */
const SEPARATE_LOG: Flag = walDirectory('write-ahead log directory, if the member uses --wal-dir');

export const defragFlags: readonly Flag[] = [
  {
    name: 'data-dir',
    type: 'string',
    usage: 'defragment this data directory of a stopped member instead of --endpoints',
  },
  SEPARATE_LOG,
  TIMEOUT,
];

/** For the data directory that a command writes. */
export const newMemberFlags: readonly Flag[] = [
  { name: 'data-dir', type: 'string', usage: 'directory to write (default: <name>.etcd)' },
  walDirectory('directory for the write-ahead log (default: in the data directory)'),
  {
    name: 'initial-cluster',
    type: 'string',
    initial: 'default=http://localhost:2380',
    usage: 'all members of the new cluster, name=url, separated by commas',
  },
  {
    name: 'initial-cluster-token',
    type: 'string',
    initial: 'etcd-cluster',
    usage: 'token that distinguishes the new cluster from other clusters',
  },
  {
    name: 'initial-advertise-peer-urls',
    type: 'string',
    initial: 'http://localhost:2380',
    usage: 'peer URLs of the restored member',
  },
  { name: 'name', type: 'string', initial: 'default', usage: 'name of the restored member' },
  {
    name: 'cluster-dir',
    type: 'string',
    usage: 'folder of cluster init, which supplies the members, their peer URLs and their settings',
  },
];

export const snapshotFileCommands: readonly Command[] = [
  {
    use: 'status <filename>',
    summary: 'Checks a snapshot and prints what is in it',
    description:
      "Checks a snapshot or a member's database, and prints its hash, revision, key count, size and version.",
    isAddition: true,
    flags: [IDENTITY_FILE, ...s3Flags, TEMP_DIR, TIMEOUT],
    load: async () => (await import('./snapshot.js')).status,
  },
  {
    use: 'restore <filename> --data-dir {output dir} [options]',
    summary: 'Restores a snapshot into a data directory for a new cluster',
    description: `Restores a snapshot into a data directory for a new Kontiki or etcd cluster.

Unlike etcdutl, it raises the revision and marks all history as compacted, so that watchers read their keys again. The
only member of a cluster takes the new revision from the clock. Each of several members adds 1,000,000,000, so restore
all with the same tool and --bump-revision.`,
    isAddition: true,
    flags: [
      ...newMemberFlags,
      {
        name: 'skip-hash-check',
        type: 'bool',
        usage: 'accept a file without a checksum, such as a database copied from member/snap',
      },
      {
        name: 'initial-memory-map-size',
        type: 'uint',
        initial: 10 * 1024 ** 3,
        usage: 'ignored; accepted for compatibility with etcdutl',
      },
      ...bumpFlags,
      IDENTITY_FILE,
      ...s3Flags,
      TEMP_DIR,
      TIMEOUT,
    ],
    load: async () => (await import('./snapshot.js')).restore,
  },
];

export const offlineCommands: readonly Command[] = [
  {
    use: 'verify <data-dir>',
    summary: 'Checks the data directory of a stopped member for corruption',
    description:
      "Checks that a stopped member's log, snapshots, database and index are intact and consistent. Changes nothing. " +
      'Prints each damaged file with its fix, and exits with code 0 only if all files are intact.',
    group,
    isAddition: true,
    check: (args) => (args.length === 1 ? undefined : `accepts 1 arg(s), received ${args.length}`),
    flags: [SEPARATE_LOG, TIMEOUT],
    load: async () => (await import('./verify.js')).verify,
  },
  {
    use: 'hashkv <filename>',
    summary: 'Prints the hash of all keys in a snapshot, database or data directory',
    group,
    isAddition: true,
    check: (args) => (args.length === 1 ? undefined : `accepts 1 arg(s), received ${args.length}`),
    flags: [
      { name: 'rev', type: 'int', usage: 'hash the keys up to this revision (default: the latest)' },
      SEPARATE_LOG,
      TIMEOUT,
    ],
    load: async () => (await import('./hashkv.js')).hashKv,
  },
  {
    use: 'migrate',
    summary: 'Prepares a data directory for a server of another version',
    group,
    isAddition: true,
    flags: [
      { name: 'data-dir', type: 'string', isRequired: true, usage: 'data directory of a stopped member' },
      {
        name: 'target-version',
        type: 'string',
        isRequired: true,
        usage: 'etcd version that will use the directory, such as 3.6',
      },
      { name: 'force', type: 'bool', usage: 'set the version even if the data may be incompatible with it' },
      SEPARATE_LOG,
      TIMEOUT,
    ],
    load: async () => (await import('./migrate.js')).migrate,
  },
  {
    use: 'repair',
    summary: 'Makes a stopped member rebuild its damaged database from its log',
    description:
      'Checks that the write-ahead log has every write since the member was created, and sets the damaged database ' +
      'aside. The next start rebuilds it. If the log lacks a write, nothing is changed. If it is interrupted, run it again.',
    group,
    isAddition: true,
    check: (args) => (args.length === 0 ? undefined : `accepts 0 arg(s), received ${args.length}`),
    flags: [
      { name: 'data-dir', type: 'string', isRequired: true, usage: 'data directory of the member' },
      SEPARATE_LOG,
      TIMEOUT,
    ],
    load: async () => (await import('./repair.js')).repair,
  },
  {
    use: 'export <data-dir> <new-data-dir>',
    summary: "Copies a stopped Kontiki member's data into a new etcd data directory",
    group,
    isAddition: true,
    check: (args) => (args.length === 2 ? undefined : `accepts 2 arg(s), received ${args.length}`),
    flags: [
      {
        name: 'target-version',
        type: 'string',
        initial: '3.7',
        usage: 'etcd version that will use the new directory: 3.6 or 3.7',
      },
      SEPARATE_LOG,
      TIMEOUT,
    ],
    load: async () => (await import('./export.js')).exportData,
  },
];
