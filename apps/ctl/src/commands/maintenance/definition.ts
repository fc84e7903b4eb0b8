import { RECIPIENT, s3Flags } from '../../backup/locations/flags.js';
import type { Command } from '../../command-line/command.js';
import type { Flag } from '../../command-line/flag.js';
import { GROUPS } from '../groups.js';
import { defragFlags, snapshotFileCommands } from '../offline/definition.js';

const group = GROUPS.cluster;
const CLUSTER: Flag = { name: 'cluster', type: 'bool', usage: 'use all members of the cluster, not only --endpoints' };
const peerUrls = (usage: string): Flag => ({ name: 'peer-urls', type: 'string', usage });

const SNAPSHOT_EXAMPLES = `  # From the member of this machine
  kontikictl snapshot save backup.db

  # From another one, with TLS and a user
  kontikictl --endpoints=https://10.0.0.1:2379 --cacert=ca.crt --user=root:secret snapshot save backup.db`;

export const maintenanceCommands: readonly Command[] = [
  {
    use: 'alarm <subcommand>',
    summary: 'Lists and disarms alarms',
    group,
    commands: [
      { use: 'disarm', summary: 'Disarms all alarms', load: async () => (await import('./alarm.js')).disarm },
      { use: 'list', summary: 'Prints all alarms', load: async () => (await import('./alarm.js')).list },
    ],
  },
  {
    use: 'defrag',
    summary: 'Defragments databases, which frees disk space',
    group,
    sharedFlags: [CLUSTER],
    flags: defragFlags,
    load: async () => (await import('./defrag.js')).defrag,
  },
  {
    use: 'endpoint <subcommand>',
    summary: 'Prints the health, status or data hash of each endpoint',
    group,
    sharedFlags: [CLUSTER],
    commands: [
      {
        use: 'health',
        summary: 'Checks that each endpoint serves linearizable reads and reports no alarm',
        load: async () => (await import('./endpoint.js')).health,
      },
      {
        use: 'status',
        summary: 'Prints version, size and raft state of members',
        description: `Prints a line for each endpoint: endpoint, ID, version, storage version, db size, in use, percentage not in use, quota, is leader,
is learner, raft term, raft index, raft applied index, errors, downgrade target version, downgrade enabled.`,
        load: async () => (await import('./endpoint.js')).status,
      },
      {
        use: 'hashkv',
        summary: 'Prints a hash of all keys for each member',
        sharedFlags: [{ name: 'rev', type: 'int', usage: 'hash the keys up to this revision (default: the latest)' }],
        load: async () => (await import('./endpoint.js')).hashKv,
      },
    ],
  },
  {
    use: 'move-leader <transferee-member-id>',
    summary: 'Transfers leadership to another member',
    group,
    load: async () => (await import('./move-leader.js')).moveLeader,
  },
  {
    use: 'member <subcommand>',
    summary: 'Manages the members of the cluster',
    group,
    commands: [
      {
        use: 'add <memberName> [options]',
        summary: 'Adds a member, and prints the settings to start it with',
        flags: [
          peerUrls('peer URLs of the member, separated by commas'),
          { name: 'learner', type: 'bool', usage: 'add the member as a non-voting learner' },
        ],
        load: async () => (await import('./member.js')).add,
      },
      { use: 'remove <memberID>', summary: 'Removes a member', load: async () => (await import('./member.js')).remove },
      {
        use: 'update <memberID> [options]',
        summary: 'Changes the peer URLs of a member',
        flags: [peerUrls('new peer URLs, separated by commas')],
        load: async () => (await import('./member.js')).update,
      },
      {
        use: 'list',
        summary: 'Prints all members',
        description: 'Prints a line for each member: ID, status, name, peer addresses, client addresses, is learner.',
        flags: [
          {
            name: 'consistency',
            type: 'string',
            initial: 'l',
            choices: ['l', 's'],
            usage: 'l: linearizable; s: serializable, which may be stale',
          },
        ],
        load: async () => (await import('./member.js')).list,
      },
      {
        use: 'promote <memberID>',
        summary: 'Promotes a learner to a voting member',
        load: async () => (await import('./member.js')).promote,
      },
      {
        use: 'rebuild <memberID> [options]',
        summary: "Replaces a member's data with a fresh copy from the cluster",
        description: `Removes the member from the cluster and adds it again. The member moves its old data aside and rejoins.
All safety checks run before anything changes. Once the rebuild has started, the cluster completes it automatically.
You can safely interrupt this command, and repeat it with the same ID.`,
        flags: [{ name: 'wait', type: 'bool', usage: 'wait until the rebuild is complete' }],
        isAddition: true,
        load: async () => (await import('./member-rebuild.js')).rebuild,
      },
      {
        use: 'rebuilds',
        summary: 'Prints the rebuilds in progress',
        description: 'Prints a line for each rebuild: name, former ID, new ID, peer addresses, step.',
        isAddition: true,
        load: async () => (await import('./member-rebuild.js')).rebuilds,
      },
    ],
  },
  {
    use: 'snapshot <subcommand>',
    summary: 'Saves, checks and restores snapshots',
    examples: SNAPSHOT_EXAMPLES,
    group,
    commands: [
      {
        use: 'save <filename>',
        summary: 'Writes the database of one member to a file, or to s3://bucket/name',
        examples: SNAPSHOT_EXAMPLES,
        flags: [
          {
            name: 'consistency',
            type: 'string',
            initial: 'l',
            choices: ['l', 's'],
            usage:
              'l: fail unless the member is up to date; s: save what it has, also without a quorum (or set ETCDCTL_CONSISTENCY)',
          },
          RECIPIENT,
          ...s3Flags,
        ],
        load: async () => (await import('./snapshot-save.js')).save,
      },
      ...snapshotFileCommands,
    ],
  },
  {
    use: 'downgrade <TARGET_VERSION>',
    summary: 'Prepares a cluster for the previous minor version',
    group,
    commands: [
      {
        use: 'validate <TARGET_VERSION>',
        summary: 'Checks whether a downgrade is possible',
        load: async () => (await import('./downgrade.js')).validate,
      },
      {
        use: 'enable <TARGET_VERSION>',
        summary: 'Starts a downgrade',
        load: async () => (await import('./downgrade.js')).enable,
      },
      {
        use: 'cancel',
        summary: 'Cancels a downgrade',
        load: async () => (await import('./downgrade.js')).cancel,
      },
    ],
  },
];
