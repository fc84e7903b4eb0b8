import { CHAIN, IDENTITY_FILE, s3Flags, TEMP_DIR, USERS_FROM } from '../../backup/locations/flags.js';
import type { Command } from '../../command-line/command.js';
import type { Flag } from '../../command-line/flag.js';
import { accepts, CA_KEY, DIR, existingCa, explained, SSH, SSH_USER, VALID_FOR } from '../folder-commands.js';
import { GROUPS } from '../groups.js';

const INIT = `
Writes a CA, a folder for each member and one for the administrator. Each member gets a certificate, a configuration
file for kontikid or etcd, and a README.txt. Nothing is copied or started.

Specify each member as NAME=HOST[:CLIENT_PORT[:PEER_PORT]][,OTHER_HOST...]. The client port defaults to 2379, and the
peer port to the client port plus one. Each OTHER_HOST is added to the certificate. Use it for a load balancer, or for
another address from which the member connects to its peers.

With --backup-machine, the folder is complete for \`cluster deploy\`. It then describes an encrypted backup, keeps an hour
of history, and enables the audit log.

Certificates of members and applications last as long as the new CA, ten years. Those of people and the administrator
last 365 days. With --valid-for or --ca-cert, later certificates of the folder all last 365 days by default. Safari
opens the console only if the members' certificates last at most 825 days, as with --valid-for 820d.
`;
const BACKUP_FLAGS: readonly Flag[] = [
  { name: 'backup-machine', type: 'string', usage: 'host or member on which cluster deploy runs the backup service' },
  {
    name: 'backup-to',
    type: 'string',
    initial: '/var/lib/kontiki-backup',
    usage: 'a directory on that machine, or s3://bucket/prefix',
  },
  {
    name: 'backup-recipient',
    type: 'strings',
    usage: 'age public key (age1…) to encrypt the backup with (default: generate a key)',
  },
  {
    name: 'backup-variables',
    type: 'string',
    usage: "file with AWS_… variables for s3:// (default: use the machine's instance role)",
  },
  { name: 'no-compaction', type: 'bool', usage: 'with --backup-machine: leave compaction to a Kubernetes API server' },
];
const DEPLOY = `
Logs in to each machine with the system's ssh, as root or as a user with sudo. It inspects all machines and prints its
plan. Then it installs the package, copies files, starts a new cluster or member, enables authentication, and starts
and verifies the backup. Members restart one at a time, and only while the others keep a quorum. It returns when a new
member has been promoted to a voter.

It never deletes or moves data, changes the membership, or creates the cluster a second time. If it is interrupted, run
it again. The exit code is 1 if a machine or a member is left that does not match the folder.
`;
const DEPLOY_EXAMPLES = `  # Set up or upgrade the cluster
  kontikictl cluster deploy --package kontiki.deb

  # Preview a change of settings.yml
  kontikictl cluster deploy --dry-run

  # Without a quorum: copy renewed certificates
  kontikictl cluster deploy --files-only m1 m2 m3`;

const PACKAGE: Flag = {
  name: 'package',
  type: 'string',
  usage: 'Debian package to install (default: use the installed programs)',
};
const DRY_RUN: Flag = { name: 'dry-run', type: 'bool', usage: 'print the plan, and change nothing' };
const ALLOW_DOWNGRADE: Flag = {
  name: 'allow-downgrade',
  type: 'bool',
  usage: 'install a package that is older than the installed one',
};
const OVERWRITE: Flag = {
  name: 'overwrite',
  type: 'bool',
  usage: 'replace files that were not deployed from this folder',
};
const WAIT: Flag = {
  name: 'wait',
  type: 'duration',
  initial: 300_000,
  usage: 'time that a member or the backup gets to start',
};
const ALLOW_DOWNTIME: Flag = {
  name: 'allow-downtime',
  type: 'bool',
  usage: 'restart members even if the others then have no quorum',
};
const RESTART = `
Restarts the named members or \`backup\`, or else all of them, one at a time over SSH. A member restarts only while the
others keep a quorum, and the leader after all other members. The next one follows when it has caught up.

With --reboot, it stops each member and reboots its machine, and waits for a new boot id. It refuses to reboot the
machine on which it runs. It copies no files, starts nothing that is stopped, and refuses a disabled unit.
`;
const RESTART_EXAMPLES = `  # After a kernel update
  kontikictl cluster restart --reboot

  # Only one member's process
  kontikictl cluster restart m2`;
const REMOVE = `
Removes the member from the cluster, and moves its subfolder out of the cluster folder. If its machine answers over SSH,
it also stops the member there, and renames its data aside. A dead machine is no obstacle.

It refuses if the remaining healthy members would have no quorum. If it is interrupted, run it again.
`;
const RESTORE = `
Replaces the data of all members with a point of the folder's backup, or with a snapshot. All writes after that point
are discarded. The data is restored and verified on this machine, before any member is stopped.

It deletes nothing: old data is renamed aside, and a script in the folder returns to it. If it is interrupted, run it
again with the same flags. The exit code is 0 if all members serve the restored data, and the backup runs.
`;
const RESTORE_EXAMPLES = `  # Show the state of 15 minutes ago, and the command that returns to it
  kontikictl cluster restore --at 15m

  # After the loss of all machines, which have been reinstalled
  kontikictl cluster restore --at latest --identity-file backup.key --package kontiki.deb`;
const RECOVER = `
Brings a cluster that has lost its quorum back from the surviving member with the most recent log. That member then
serves alone, with a raised revision, and the others are taken out of the cluster and the folder. Writes that only the
lost members had are gone.

It refuses if the cluster has a leader, or only needs a restart. It deletes nothing, and keeps a copy of the survivor's
data. If it is interrupted, run it again.
`;
const WITHOUT: Flag = { name: 'without', type: 'strings', usage: 'members whose machines are gone, and stay off' };
const RECOVER_FLAGS: readonly Flag[] = [
  WITHOUT,
  {
    name: 'allow-lost-writes',
    type: 'bool',
    usage: 'recover although the backup has later writes than the survivor, or cannot be read',
  },
  { name: 'give-up', type: 'bool', usage: 'abandon an unfinished recovery' },
];
const RESTORE_FLAGS: readonly Flag[] = [
  { name: 'at', type: 'string', usage: 'revision, time (2026-12-20T17:30:00Z), time ago (10m, 2d), or latest' },
  {
    name: 'from',
    type: 'string',
    usage:
      "directory on this machine, s3://bucket/prefix, or another cluster's folder (default: the backup of deploy.yml)",
  },
  { name: 'snapshot', type: 'string', usage: 'restore this snapshot file instead of a backup' },
  {
    name: 'way-back',
    type: 'string',
    usage: 'restore the data that an earlier restore has replaced, as its script does',
  },
  { name: 'skip-hash-check', type: 'bool', usage: "accept a snapshot without a checksum, such as a member's database" },
  { ...IDENTITY_FILE, usage: 'age secret key file (default: backup.key in the folder)' },
  { name: 'replace-data', type: 'bool', usage: 'restore although members have data' },
  WITHOUT,
  { name: 'allow-no-auth', type: 'bool', usage: 'restore data in which authentication is disabled' },
  { name: 'give-up', type: 'bool', usage: 'abandon an unfinished restore, and print what the members have' },
  CHAIN,
  USERS_FROM,
  ...s3Flags,
  { ...TEMP_DIR, usage: 'directory for the decrypted data, with room for two snapshots (default: the folder)' },
];

export const clusterCommand: Command = {
  use: 'cluster <subcommand>',
  summary: 'Sets up a cluster with TLS and authentication',
  group: GROUPS.additions,
  isAddition: true,
  commands: [
    {
      use: 'init <name=host>...',
      summary: 'Writes certificates and configuration files for a new cluster',
      description: INIT,
      examples: 'kontikictl cluster init m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3 --backup-machine 10.0.0.9',
      flags: [
        DIR,
        VALID_FOR,
        ...existingCa('an existing CA to use, which is copied into the folder with its key'),
        ...BACKUP_FLAGS,
      ],
      check: (args) => (args.length > 0 ? undefined : 'name the members, as in m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3'),
      load: async () => explained((await import('./init.js')).init),
    },
    {
      use: 'enable-auth',
      summary: 'Creates the user root and enables authentication, once the members run',
      flags: [DIR, ...SSH],
      check: accepts(0),
      load: async () => explained((await import('./enable-auth.js')).enableAuth),
    },
    {
      use: 'add <name=host>',
      summary: 'Adds a learner to the running cluster, and writes its folder',
      flags: [DIR, VALID_FOR, CA_KEY, ...SSH],
      check: accepts(1),
      load: async () => explained((await import('./add.js')).add),
    },
    {
      use: 'remove <name>',
      summary: 'Takes a member out of the cluster and the folder',
      description: REMOVE,
      flags: [DIR, DRY_RUN, SSH_USER],
      check: accepts(1),
      load: async () => explained((await import('./remove.js')).remove),
    },
    {
      use: 'configure',
      summary: "Writes the folder's settings.yml into each config.yml, and keeps the lines that you have added there",
      flags: [DIR],
      check: accepts(0),
      load: async () => explained((await import('./configure.js')).configure),
    },
    {
      use: 'sync',
      summary: 'Updates the member list in the cluster folder, for example after `member remove`',
      flags: [DIR, ...SSH],
      check: accepts(0),
      load: async () => explained((await import('./sync.js')).sync),
    },
    {
      use: 'deploy [--files-only name...]',
      summary: 'Makes the machines match the cluster folder, over SSH',
      description: DEPLOY,
      examples: DEPLOY_EXAMPLES,
      flags: [
        DIR,
        PACKAGE,
        DRY_RUN,
        SSH_USER,
        { name: 'start', type: 'strings', usage: 'stopped members to start, or `backup`' },
        { name: 'files-only', type: 'bool', usage: 'only install and copy for the named members; needs no quorum' },
        ALLOW_DOWNTIME,
        ALLOW_DOWNGRADE,
        OVERWRITE,
        WAIT,
      ],
      load: async () => explained((await import('./deploy.js')).deploy),
    },
    {
      use: 'restart [name...]',
      summary: 'Restarts the members or reboots their machines, one at a time, over SSH',
      description: RESTART,
      examples: RESTART_EXAMPLES,
      flags: [
        DIR,
        { name: 'reboot', type: 'bool', usage: 'reboot each machine' },
        ALLOW_DOWNTIME,
        DRY_RUN,
        SSH_USER,
        { ...WAIT, usage: 'time that a machine gets to boot, and that a member or the backup gets to start' },
      ],
      load: async () => explained((await import('./restart.js')).restart),
    },
    {
      use: 'restore --at <revision|time> [options]',
      summary: 'Restores all members from the backup or a snapshot, over SSH',
      description: RESTORE,
      examples: RESTORE_EXAMPLES,
      flags: [DIR, ...RESTORE_FLAGS, PACKAGE, ALLOW_DOWNGRADE, OVERWRITE, DRY_RUN, SSH_USER, WAIT],
      load: async () => explained((await import('./restore.js')).restore),
    },
    {
      use: 'recover [--without name,...]',
      summary: 'Brings a cluster without a quorum back from a surviving member, over SSH',
      description: RECOVER,
      examples: 'kontikictl cluster recover --without m2,m3',
      flags: [DIR, ...RECOVER_FLAGS, PACKAGE, ALLOW_DOWNGRADE, OVERWRITE, DRY_RUN, SSH_USER, WAIT],
      check: (args) =>
        args.length === 0
          ? undefined
          : 'it takes no arguments, and chooses the survivor: name lost members as in --without m2,m3',
      load: async () => explained((await import('./recover.js')).recover),
    },
  ],
};
