import { restoreSnapshot } from '@kontiki/datadir/offline';
import { formatTime } from '../../backup/format-time.js';
import { fetchPoint } from '../../backup/locations/fetch-point.js';
import { besideDataDirectory, isFile, openBackup, pointOf } from '../../backup/locations/open.js';
import type { Position } from '../../backup/read/find-point.js';
import { formatExactPoint, isRelativePoint } from '../../backup/read/point.js';
import { defaultBump } from '../../backup/read/revision-bump.js';
import type { Invocation, Run } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { badArguments } from '../../process/exit.js';
import { wallClockMs } from '../../process/wall-clock.js';
import { checkBumpFlags } from '../offline/bump-flags.js';
import { newMemberFlags } from '../offline/definition.js';
import { runOffline } from '../offline/run-offline.js';
import { namesSeveralMembers, newMemberOptions } from '../offline/snapshot.js';
import { withReasons } from './exit-with.js';

const DIRECTORY_FLAGS = [...newMemberFlags.map(({ name }) => name), 'bump-revision', 'mark-compacted', 'users-from'];
const CLUSTER_FLAGS = [
  'prefix',
  'exact-key',
  'apply',
  'plan',
  'ended-leases',
  'recreate-leased',
  'show-secrets',
  'ssh-user',
];

export const restore: Run = withReasons(async (invocation) => {
  const { flags } = invocation;
  const isIntoCluster = flags.isOn('into-cluster');
  const unused = (isIntoCluster ? DIRECTORY_FLAGS : CLUSTER_FLAGS).find((name) => flags.isSet(name));
  if (unused !== undefined)
    throw badArguments(`--${unused} ${isIntoCluster ? 'does not go with' : 'needs'} --into-cluster`);
  if (await isFile(flags.text('from'))) {
    const command = isIntoCluster ? 'kv restore --prefix PREFIX --snapshot' : 'snapshot restore';
    throw badArguments(
      `${flags.text('from')} is a file, and a backup is a directory. For a snapshot, use "${invocation.host.name} ${command} ${flags.text('from')}"`,
    );
  }
  if (!isIntoCluster) return restoreDirectory(invocation);
  await (await import('./into-cluster.js')).restoreIntoCluster(invocation);
});

async function restoreDirectory(invocation: Invocation): Promise<void> {
  const { flags, host } = invocation;
  if (!flags.isSet('from')) throw badArguments('name the backup with --from');
  checkBumpFlags(flags);
  const usersFrom = flags.isSet('users-from') ? flags.text('users-from') : undefined;
  if (usersFrom !== undefined && usersFrom !== 'before' && usersFrom !== 'after') {
    throw badArguments(`--users-from must be before or after, not ${usersFrom}`);
  }
  const member = await newMemberOptions(invocation);
  const isOneOfSeveral = namesSeveralMembers(member);
  const onPlan = (position: Position): void => {
    if (!isOneOfSeveral || !isRelativePoint(flags.text('at'))) return;
    const reason = 'all members of a cluster must be restored at the same point';
    throw badArguments(`${reason}: use ${fixedPoint(flags, position)} for each, not --at ${flags.text('at')}`);
  };
  await using point = await fetchPoint(
    invocation,
    { usersFrom, onPlan },
    await openBackup(flags, besideDataDirectory(flags)),
  );
  const { revision, full, snapshot, changes, notes } = point;
  const bumpRevision = flags.isSet('bump-revision')
    ? flags.number('bump-revision')
    : defaultBump(point, isOneOfSeveral, wallClockMs());
  const { dataDirectory, clusterId } = await runOffline(invocation, 'restore', (options) =>
    restoreSnapshot({
      ...options,
      ...member,
      file: `${flags.text('from')}/${full.file.name}`,
      opened: snapshot,
      changes,
      bumpRevision,
    }),
  );
  host.stdout.write(`Restored revision ${revision} to ${dataDirectory}\n`);
  if (bumpRevision > 0) {
    host.stdout.write(`Its revision is ${revision + bumpRevision} now, and all history counts as compacted\n`);
  }
  for (const note of notes) host.stdout.write(`${note}\n`);
  if (point.accessWarning !== undefined) host.stdout.write(`Warning: ${point.accessWarning}\n`);
  if (isOneOfSeveral && clusterId.toString(16) === full.clusterId) {
    host.stdout.write(
      'The restored cluster has the id of the old one, so a member of etcd or of an earlier release that still has its old data can join and spread it. ' +
        'Restore every member, or restore again with a new --initial-cluster-token\n',
    );
  }
  if (!isOneOfSeveral) {
    host.stdout.write(
      'It is the only member of a new cluster. For a cluster of several, restore each member with its --name, ' +
        'its --initial-advertise-peer-urls, and an --initial-cluster that names all members\n',
    );
  }
  const exact = `--at ${formatExactPoint(revision, point)} --bump-revision ${bumpRevision}`;
  const users = usersFrom === undefined ? '' : ` --users-from ${usersFrom}`;
  host.stdout.write(`To restore other members to the same state: ${exact}${users}\n`);
}

/** Flags that name the same point at any later time. */
function fixedPoint(flags: Flags, { window, revision }: Position): string {
  const point = pointOf(flags, 'at');
  const at = point.kind === 'time' ? formatTime(point.timeMs) : revision;
  return `--at ${at}${window.chain > 1 ? ` --chain ${window.chain}` : ''}`;
}
