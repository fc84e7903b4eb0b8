import { nodeFileSystem } from '@kontiki/std/node';
import { describeRanges } from '../../../backup/point.js';
import { verifyBackup } from '../../../backup/verify.js';
import type { Run } from '../../../command-line/command.js';
import { Exit, ExitCode } from '../../../exit.js';
import { openProgress } from '../../../progress.js';
import { exitWithReason } from './exit-with.js';
import { snapshotFiles } from './snapshots.js';

export const verify: Run = async ({ flags, host }) => {
  const directory = flags.text('from');
  const bar = await openProgress(host, 'verify');
  const { damaged, lost, ranges } = await verifyBackup({
    fileSystem: nodeFileSystem,
    directory,
    snapshots: snapshotFiles,
    onProgress: (done, total) => bar.update(done, total),
  })
    .finally(() => bar.close())
    .catch(exitWithReason);
  const sound = ranges.length === 0 ? 'nothing can be restored' : `can restore ${describeRanges(ranges)}`;
  if (damaged.length === 0) return host.stdout.write(`${directory} is sound: ${sound}\n`);
  for (const { name, reason } of damaged) host.stdout.write(`${name}: ${reason}\n`);
  for (const { firstRevision, lastRevision } of lost) {
    host.stdout.write(`lost: revisions ${firstRevision} to ${lastRevision}\n`);
  }
  host.stdout.write(`${sound}\n`);
  const remedy = 'take a new full snapshot with `backup run --once --full-every=1s`, then remove the damaged files';
  throw new Exit(ExitCode.Error, `${directory} is damaged: ${remedy}`);
};
