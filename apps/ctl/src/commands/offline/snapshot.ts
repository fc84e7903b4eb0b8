import { type RestoreOptions, restoreSnapshot, snapshotStatus } from '@kontiki/datadir/offline';
import { fetchSnapshot } from '../../backup/locations/snapshot-object.js';
import { BUMP_STEP } from '../../backup/read/bump-step.js';
import { recoveryBump } from '../../backup/read/recovery-bump.js';
import type { Invocation, Run } from '../../command-line/command.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { wallClockMs } from '../../process/wall-clock.js';
import { showHint } from '../../session/explain.js';
import { checkBumpFlags } from './bump-flags.js';
import { type OfflineOptions, offlinePrinter, runOffline } from './run-offline.js';

export const status: Run = async (invocation) => {
  const [file, ...more] = invocation.args;
  if (file === undefined || more.length > 0) throw badArguments('snapshot status requires exactly one argument');
  const print = await offlinePrinter(invocation);
  await using fetched = await fetchSnapshot(invocation, file);
  const source = fetched === undefined ? {} : { opened: fetched.file };
  const found = await runOffline(invocation, 'check', (options) => snapshotStatus(file, { ...options, ...source }));
  print.show('snapshotStatus', found);
};

export const restore: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [file, ...more] = args;
  if (file === undefined || more.length > 0) throw badArguments('snapshot restore requires exactly one argument');
  const amount = flags.isSet('bump-revision') ? { bumpRevision: flags.number('bump-revision') } : {};
  checkBumpFlags(flags);
  const member = await newMemberOptions(invocation);
  await using fetched = await fetchSnapshot(invocation, file);
  const restored = (options: OfflineOptions): Promise<unknown> =>
    restoreSnapshot({
      ...options,
      ...member,
      file,
      ...(fetched === undefined ? {} : { opened: fetched.file }),
      ...amount,
      skipHashCheck: flags.isOn('skip-hash-check'),
    });
  // etcdutl opens this file at once.
  await runOffline(invocation, 'restore', restored, (reason) => reason.replace(/^stat (?=.*no such file)/, 'open '));
  if (!flags.isSet('bump-revision')) showHint(host, revisionHint(member));
};

function revisionHint(member: Pick<RestoreOptions, 'initialCluster'>): string {
  if (!namesSeveralMembers(member))
    return 'the revision was raised, so that watchers read their keys again. To keep the history, pass --bump-revision 0.';
  return (
    'the revision was raised, so restore all members with this tool and the same --bump-revision. If this history has ' +
    `been recovered before, give each a larger one: --bump-revision ${recoveryBump(0, BUMP_STEP, wallClockMs())}.`
  );
}

/** A member with several peer URLs has an entry for each. */
export function namesSeveralMembers({ initialCluster = '' }: Pick<RestoreOptions, 'initialCluster'>): boolean {
  return new Set(initialCluster.split(',').map((entry) => entry.split('=')[0])).size > 1;
}

/** The values of `newMemberFlags`. */
export async function newMemberOptions(invocation: Invocation): Promise<Omit<RestoreOptions, 'file'>> {
  const { flags } = invocation;
  const given = {
    ...(flags.text('data-dir') === '' ? {} : { dataDirectory: flags.text('data-dir') }),
    ...(flags.text('wal-dir') === '' ? {} : { walDirectory: flags.text('wal-dir') }),
    name: flags.text('name'),
    initialCluster: flags.text('initial-cluster'),
    initialClusterToken: flags.text('initial-cluster-token'),
    initialAdvertisePeerUrls: flags.text('initial-advertise-peer-urls'),
  };
  if (!flags.isSet('cluster-dir')) return given;
  const { prepareRestoredMember } = await import('../../administration/restored-member.js');
  try {
    return { ...given, ...(await prepareRestoredMember(invocation)) };
  } catch (cause) {
    throw cause instanceof Exit ? cause : new Exit(ExitCode.Error, (cause as Error).message, { cause });
  }
}
