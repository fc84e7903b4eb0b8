import { CHAIN, IDENTITY_FILE, RECIPIENT, s3Flags, TEMP_DIR, USERS_FROM } from '../../backup/locations/flags.js';
import type { Command } from '../../command-line/command.js';
import type { Flag } from '../../command-line/flag.js';
import { GROUPS } from '../groups.js';
import { bumpFlags } from '../offline/bump-flags.js';
import { newMemberFlags } from '../offline/definition.js';
import { SHOW_SECRETS } from '../show-secrets.js';
import { SOURCE_FLAGS } from './source-flags.js';

/** For a command that changes a backup. It never takes that of a folder by itself. */
const FROM: readonly Flag[] = [
  { name: 'from', type: 'string', isRequired: true, usage: 'backup location: a directory, or s3://bucket/prefix' },
  ...s3Flags,
  TEMP_DIR,
];
/** For `prune`, and for `run`, which then prunes by itself. */
const KEEP: readonly Flag[] = [
  { name: 'keep', type: 'string', usage: 'keep every restore point for this period, such as 7d or 12h' },
  {
    name: 'keep-full',
    type: 'uint',
    usage: 'keep the latest N intact full snapshots, and all changes since the oldest of them',
  },
  { name: 'keep-hourly', type: 'uint', usage: 'keep one full snapshot per hour, for the last N hours that have one' },
  {
    name: 'keep-daily',
    type: 'uint',
    usage: 'keep one full snapshot per day (UTC), for the last N days that have one',
  },
  { name: 'keep-weekly', type: 'uint', usage: 'keep one full snapshot per week, for the last N weeks that have one' },
];
const POINT = 'revision, time (2026-12-20T17:30:00Z, local time if it has no zone)';

const RUN_EXAMPLES = `  # Back up continuously, and keep a week
  kontikictl --endpoints=10.0.0.1:2379,10.0.0.2:2379 backup run --to /backups/main --keep 7d

  # Take a full snapshot now, even if a backup service is running
  kontikictl backup run --to /backups/main --once --full-every 1ms

  # Encrypted, in object storage
  kontikictl backup run --to s3://backups/main --recipient "$(cat backup-key.pub)"`;

const LOG_EXAMPLES = `  # What has happened under a prefix in the last hour
  kontikictl backup log --from /backups/main --prefix app/ --since 1h`;

const RESTORE_EXAMPLES = `  # As it was ten minutes ago
  kontikictl backup restore --from /backups/main --at 10m --data-dir restored.etcd

  # As of a revision
  kontikictl backup restore --from /backups/main --at 123456 --data-dir restored.etcd

  # Preview restoring one prefix into the running cluster
  kontikictl backup restore --from /backups/main --at 123456 --prefix app/ --into-cluster`;

export const backupCommand: Command = {
  use: 'backup <subcommand>',
  summary: 'Manages continuous backups and point-in-time recovery',
  group: GROUPS.additions,
  isAddition: true,
  commands: [
    {
      use: 'run --to <place> [options]',
      summary: 'Takes full snapshots and records every change between them',
      description: `Takes a full snapshot, then records every change until you stop it. After a restart, it resumes where it stopped.

Each new file is read back and verified. With a --keep flag, old files are pruned. If authentication is enabled, the
user needs the root role.`,
      examples: RUN_EXAMPLES,
      flags: [
        { name: 'to', type: 'string', isRequired: true, usage: 'backup location: a directory, or s3://bucket/prefix' },
        { name: 'full-every', type: 'duration', initial: 24 * 60 * 60_000, usage: 'time between full snapshots' },
        {
          name: 'once',
          type: 'bool',
          usage: 'update the backup and exit; if a backup service is running, it performs the update',
        },
        ...KEEP,
        { name: 'compress', type: 'bool', initial: true, usage: 'compress files with gzip' },
        {
          name: 'interval',
          type: 'duration',
          usage: 'interval at which changes are written to the backup (default: 1s, for s3:// 10s)',
        },
        RECIPIENT,
        {
          name: 'change-recipients',
          type: 'bool',
          usage: 'allow --recipient to differ from the keys that the backup has used so far',
        },
        {
          name: 'listen-metrics',
          type: 'string',
          usage: 'address at which /metrics is served, such as 127.0.0.1:2382',
        },
        {
          name: 'metrics-file',
          type: 'string',
          usage: "write metrics to this file, for the node exporter's textfile collector",
        },
        ...s3Flags,
        TEMP_DIR,
      ],
      load: async () => (await import('./run.js')).run,
    },
    {
      use: 'list [options]',
      summary: 'Prints the revisions and times that can be restored',
      flags: SOURCE_FLAGS,
      load: async () => (await import('./list.js')).list,
    },
    {
      use: 'log [options]',
      summary: 'Prints the recorded changes, to find the revision of a mistake',
      description: `Prints the revision, time, type and key of each recorded change. A change that was made while the backup was not
running shows a time range. USERS marks a change to users, roles or authentication. Gaps in the backup, and points at
which the cluster was restored or replaced, are reported on standard error.`,
      examples: LOG_EXAMPLES,
      flags: [
        ...SOURCE_FLAGS,
        IDENTITY_FILE,
        CHAIN,
        { name: 'prefix', type: 'stringArray', usage: 'only keys with this prefix; can be repeated' },
        { name: 'exact-key', type: 'stringArray', usage: 'only this key; can be repeated' },
        { name: 'since', type: 'string', usage: `first ${POINT} or time ago (10m, 2d)` },
        { name: 'until', type: 'string', usage: 'last revision, time or time ago' },
        { name: 'values', type: 'bool', usage: 'print values too' },
      ],
      endsWithOutput: true,
      load: async () => (await import('./log.js')).log,
    },
    {
      use: 'verify [options]',
      summary: 'Checks that all backup files are present and intact',
      description:
        'Checks that all backup files are present and intact. If not, prints the lost revisions and exits with code 1.',
      flags: [...SOURCE_FLAGS, IDENTITY_FILE],
      load: async () => (await import('./verify.js')).verify,
    },
    {
      use: 'prune --from <place> [options]',
      summary: 'Deletes the backup files that no --keep flag retains',
      flags: [...FROM, ...KEEP, { name: 'dry-run', type: 'bool', usage: 'print what would be removed' }],
      load: async () => (await import('./prune.js')).prune,
    },
    {
      use: 'restore --from <place> --at <revision|time> [options]',
      summary: 'Restores a cluster, or selected keys, to a revision or time',
      description: `Restores the state at a revision or time into a data directory for a new Kontiki or etcd cluster. It also prints the
flags that restore the same state for the other members.

By default, the revision is raised above all that the backup has seen, and all history is marked as compacted, so that
clients restart their watches and reload their caches. Use --bump-revision=0 to keep the original revisions and history.

With --into-cluster, it restores keys into the running cluster instead. The first run is a dry run that prints the
differences. Repeat it with the printed flags to write them. Keys that have changed since the dry run are skipped.
Only with --into-cluster is the cluster folder's backup the default of --from.`,
      examples: RESTORE_EXAMPLES,
      flags: [
        ...SOURCE_FLAGS,
        IDENTITY_FILE,
        CHAIN,
        {
          name: 'at',
          type: 'string',
          isRequired: true,
          usage: `${POINT}, time ago (10m, 2d), latest, or a point that a restore has printed`,
        },
        USERS_FROM,
        ...newMemberFlags,
        ...bumpFlags,
        { name: 'into-cluster', type: 'bool', usage: 'restore keys into the running cluster at --endpoints' },
        {
          name: 'prefix',
          type: 'stringArray',
          usage: 'with --into-cluster: restore the keys with this prefix; can be repeated',
        },
        { name: 'exact-key', type: 'stringArray', usage: 'with --into-cluster: restore this key; can be repeated' },
        {
          name: 'apply',
          type: 'uint',
          usage: 'with --into-cluster: write the changes; takes the revision that the dry run printed',
        },
        {
          name: 'plan',
          type: 'string',
          usage: 'with --apply: plan ID from the dry run; nothing is written if the flags differ from that run',
        },
        {
          name: 'ended-leases',
          type: 'string',
          initial: 'skip',
          choices: ['skip', 'grant', 'detach'],
          usage:
            'with --into-cluster, for keys whose lease is gone: skip, grant (recreate the lease) or detach (restore without a lease)',
        },
        {
          name: 'recreate-leased',
          type: 'bool',
          usage: 'with --into-cluster: give keys their earlier lease even if they are deleted or have another one',
        },
        SHOW_SECRETS,
      ],
      load: async () => (await import('./restore.js')).restore,
    },
  ],
};
