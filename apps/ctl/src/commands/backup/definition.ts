import type { Command } from '../../command-line/command.js';
import type { Flag } from '../../command-line/flag.js';
import { GROUPS } from '../groups.js';
import { newMemberFlags } from '../offline/definition.js';
import { IDENTITY_FILE, RECIPIENT, s3Flags, TEMP_DIR } from '../storage/flags.js';

/** For every command that reads a backup. */
const FROM: readonly Flag[] = [
  { name: 'from', type: 'string', isRequired: true, usage: 'the backup: a directory, or s3://bucket/prefix' },
  ...s3Flags,
  TEMP_DIR,
];
const CHAIN: Flag = {
  name: 'chain',
  type: 'uint',
  usage: 'only this chain of the backup, as `backup list` numbers them',
};
/** For `prune`, and for `run`, which then prunes by itself. */
const KEEP: readonly Flag[] = [
  { name: 'keep', type: 'string', usage: 'keep every point in time of this last period, such as 7d or 12h' },
  {
    name: 'keep-full',
    type: 'uint',
    usage: 'keep this number of sound full snapshots, and all changes since the oldest',
  },
  { name: 'keep-hourly', type: 'uint', usage: 'keep the last full snapshot of this many hours' },
  { name: 'keep-daily', type: 'uint', usage: 'keep the last full snapshot of this many days (UTC)' },
  { name: 'keep-weekly', type: 'uint', usage: 'keep the last full snapshot of this many weeks' },
];
const POINT = 'revision, time (2026-12-20T17:30:00Z, local without a zone)';

const RUN_EXAMPLES = `  # Follow the cluster until the program is ended, and keep a week
  kontikictl --endpoints=10.0.0.1:2379,10.0.0.2:2379 backup run --to /backups/main --keep 7d

  # A full snapshot now; if a service runs, that takes it
  kontikictl backup run --to /backups/main --once --full-every 1ms

  # Encrypted, in object storage
  kontikictl backup run --to s3://backups/main --recipient "$(cat backup-key.pub)"`;

const LOG_EXAMPLES = `  # What has happened under a prefix in the last hour
  kontikictl backup log --from /backups/main --prefix app/ --since 1h`;

const RESTORE_EXAMPLES = `  # As it was ten minutes ago
  kontikictl backup restore --from /backups/main --at 10m --data-dir restored.etcd

  # As of a revision
  kontikictl backup restore --from /backups/main --at 123456 --data-dir restored.etcd

  # Show what it takes to put one prefix back into the running cluster
  kontikictl backup restore --from /backups/main --at 123456 --prefix app/ --into-cluster`;

export const backupCommand: Command = {
  use: 'backup <subcommand>',
  summary: 'Backs up every change, and restores any point in time',
  group: GROUPS.additions,
  isAddition: true,
  commands: [
    {
      use: 'run --to <place> [options]',
      summary: 'Takes full snapshots and records every change between them',
      description: `Takes a full snapshot, then records every change of the cluster until it is ended. It continues where it was if it is started again.

It reads each new file back, and with a --keep flag it prunes. With authentication it needs a user with the role root.`,
      examples: RUN_EXAMPLES,
      flags: [
        { name: 'to', type: 'string', isRequired: true, usage: 'the backup: a directory, or s3://bucket/prefix' },
        { name: 'full-every', type: 'duration', initial: 24 * 60 * 60_000, usage: 'time between full snapshots' },
        { name: 'once', type: 'bool', usage: 'end when the backup is up to date; asks the service if one runs' },
        ...KEEP,
        { name: 'compress', type: 'bool', initial: true, usage: 'compress files with gzip' },
        {
          name: 'interval',
          type: 'duration',
          usage: 'longest time until a change is stored (default: 1s, for s3:// 10s)',
        },
        RECIPIENT,
        {
          name: 'change-recipients',
          type: 'bool',
          usage: 'accept that the backup was encrypted for other keys so far',
        },
        {
          name: 'listen-metrics',
          type: 'string',
          usage: 'address at which /metrics is served, such as 127.0.0.1:2382',
        },
        {
          name: 'metrics-file',
          type: 'string',
          usage: 'file for the metrics, for the textfile collector of the node exporter',
        },
        ...s3Flags,
        TEMP_DIR,
      ],
      load: async () => (await import('./run.js')).run,
    },
    {
      use: 'list --from <place>',
      summary: 'Prints the revisions and times that can be restored',
      flags: FROM,
      load: async () => (await import('./list.js')).list,
    },
    {
      use: 'log --from <place> [options]',
      summary: 'Prints the recorded changes, to find the revision of a mistake',
      description: `Prints revision, time, kind and key of the recorded changes. One that was made while the backup was not following has two times,
between which it lies. USERS is a change of users, roles or authentication. Gaps and new histories are named on standard error.`,
      examples: LOG_EXAMPLES,
      flags: [
        ...FROM,
        IDENTITY_FILE,
        CHAIN,
        { name: 'prefix', type: 'stringArray', usage: 'only keys with this prefix; can be repeated' },
        { name: 'exact-key', type: 'stringArray', usage: 'only this key; can be repeated' },
        { name: 'since', type: 'string', usage: `first ${POINT} or time ago (10m, 2d)` },
        { name: 'until', type: 'string', usage: 'last revision, time or time ago' },
        { name: 'values', type: 'bool', usage: 'print values too' },
      ],
      load: async () => (await import('./log.js')).log,
    },
    {
      use: 'verify --from <place>',
      summary: 'Reads all files and checks that they are sound and complete',
      description:
        'Reads all files and checks that they are sound and complete. Ends with code 1 and the revisions that are lost otherwise.',
      flags: [...FROM, IDENTITY_FILE],
      load: async () => (await import('./verify.js')).verify,
    },
    {
      use: 'prune --from <place> [options]',
      summary: 'Removes what none of the --keep flags keeps',
      flags: [...FROM, ...KEEP, { name: 'dry-run', type: 'bool', usage: 'print what would be removed' }],
      load: async () => (await import('./prune.js')).prune,
    },
    {
      use: 'restore --from <place> --at <revision|time> [options]',
      summary: 'Writes the data directory of a new cluster with the state at a revision or time',
      description: `Writes the data directory of a new cluster with the state at a revision or time. etcd and Kontiki start from it.

By default 1,000,000,000 is added to the revision, and all history counts as compacted, so that watches and caches of clients start anew.
--bump-revision=0 keeps revisions and history. It prints the flags that give the other members the same state.

With --into-cluster it puts keys back into the running cluster instead. It prints the differences and writes nothing, until
it is repeated with --apply. Keys that have changed since that dry run are left alone.`,
      examples: RESTORE_EXAMPLES,
      flags: [
        ...FROM,
        IDENTITY_FILE,
        CHAIN,
        {
          name: 'at',
          type: 'string',
          isRequired: true,
          usage: `${POINT}, time ago (10m, 2d), latest, or a point that a restore has printed`,
        },
        {
          name: 'users-from',
          type: 'string',
          choices: ['before', 'after'],
          usage: 'for a revision whose users are not known: take those of the poll before or after it',
        },
        ...newMemberFlags,
        {
          name: 'bump-revision',
          type: 'uint',
          initial: 1_000_000_000,
          usage: 'add this to the latest revision, so that none comes a second time',
        },
        {
          name: 'mark-compacted',
          type: 'bool',
          initial: true,
          usage: 'count all history as compacted; goes with --bump-revision',
        },
        { name: 'into-cluster', type: 'bool', usage: 'put keys back into the cluster at --endpoints' },
        {
          name: 'prefix',
          type: 'stringArray',
          usage: 'with --into-cluster: the keys with this prefix; can be repeated',
        },
        { name: 'exact-key', type: 'stringArray', usage: 'with --into-cluster: this key; can be repeated' },
        {
          name: 'apply',
          type: 'uint',
          usage: 'with --into-cluster: write the differences from this revision, which the dry run names',
        },
        {
          name: 'plan',
          type: 'string',
          usage: 'with --apply: write nothing unless the dry run that names this had the same flags',
        },
        {
          name: 'ended-leases',
          type: 'string',
          initial: 'skip',
          choices: ['skip', 'grant', 'detach'],
          usage:
            'with --into-cluster, for keys whose lease has ended: skip them, grant it again, or detach them from it',
        },
      ],
      load: async () => (await import('./restore.js')).restore,
    },
  ],
};
