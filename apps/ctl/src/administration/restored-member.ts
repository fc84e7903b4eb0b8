import type { RestoreOptions } from '@kontiki/datadir/offline';
import { ClusterFolder } from '../cluster-folder/cluster-folder.js';
import { unquoted } from '../cluster-folder/settings-text.js';
import { applySettings, readMemberSettings } from '../cluster-folder/shared-settings.js';
import type { Invocation } from '../command-line/command.js';
import { badArguments } from '../process/exit.js';
import { refuseFlags } from './flag-values.js';

/** For a restore with `--cluster-dir`: updates the member's config.yml, and returns its place in the cluster. */
export async function prepareRestoredMember({
  flags,
  host,
}: Invocation): Promise<Pick<RestoreOptions, 'initialCluster' | 'initialAdvertisePeerUrls'>> {
  refuseFlags(flags, ['initial-cluster', 'initial-advertise-peer-urls'], 'the members are those of --cluster-dir');
  await using folder = await ClusterFolder.openToChange(flags.text('cluster-dir'));
  const voters = new Map<string, string>();
  for (const { name, peerUrl } of folder.state.members) {
    const file = folder.at(name, 'config.yml');
    const settings = await readMemberSettings(folder, name);
    if (settings === undefined) {
      throw new Error(
        `there is no ${file}: put it back, or name the members with --initial-cluster instead of --cluster-dir`,
      );
    }
    const isOn = (key: string): boolean => /^(?:t|true|y|yes|on|1)$/i.test(unquoted(settings.get(key) ?? ''));
    if (isOn('force-new-cluster')) {
      throw new Error(`${file} has force-new-cluster, which would split the restored cluster: delete that line`);
    }
    // A restore makes every member a voter.
    if (isOn('read-replica')) host.stdout.write(`The read replica ${name} is left out: add it again afterwards.\n`);
    else voters.set(name, peerUrl);
  }
  const name = flags.text('name');
  const peerUrl = voters.get(name);
  if (peerUrl === undefined) throw badArguments(`--name must be one of ${[...voters.keys()].join(', ')}`);
  const initialCluster = [...voters].map((pair) => pair.join('=')).join();
  host.stdout.write(`The members of the restored cluster are ${initialCluster}\n`);
  for (const note of await applySettings(folder, [name])) host.stdout.write(`${note}\n`);
  return { initialCluster, initialAdvertisePeerUrls: peerUrl };
}
