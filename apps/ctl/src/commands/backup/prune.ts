import { openBackup } from '../../backup/locations/open.js';
import { pruneBackup } from '../../backup/prune.js';
import type { Run } from '../../command-line/command.js';
import { humanBytes } from '../../formats/human-bytes.js';
import { badArguments } from '../../process/exit.js';
import { StatusLine } from '../../process/status-line.js';
import { withReasons } from './exit-with.js';
import { keepOf } from './flag-values.js';

export const prune: Run = withReasons(async ({ flags, host }) => {
  const isDryRun = flags.isOn('dry-run');
  const keep = keepOf(flags);
  if (keep === undefined) throw badArguments('name --keep, --keep-full, --keep-hourly, --keep-daily or --keep-weekly');
  const status = new StatusLine(host);
  let readBytes = 0;
  const backup = await openBackup(flags);
  const { files, keptChains, damage } = await pruneBackup({
    ...backup,
    // Only the cluster knows whether an earlier history is the real one, and this command does not ask it.
    keep: { ...keep, earlierHistories: true },
    nowMs: backup.openedMs,
    isDryRun,
    onRead: (bytes) => {
      readBytes += bytes;
      status.show(`verifying the snapshots that stay: ${humanBytes(readBytes)}`);
    },
    onRemoved: (done, total) => status.show(`removed ${done} of ${total} files`),
  }).finally(() => status.close());
  for (const reason of damage) host.stderr.write(`${reason}\n`);
  for (const chain of keptChains) {
    host.stderr.write(
      `The last point of chain ${chain} stays, because it ends an earlier history. ` +
        'Only `backup run --keep` removes it, after it has checked that the cluster has no identity conflict\n',
    );
  }
  for (const { name } of files) host.stdout.write(`${name}\n`);
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  const count = files.length === 1 ? '1 file' : `${files.length} files`;
  host.stdout.write(`${isDryRun ? 'Would remove' : 'Removed'} ${count}, ${humanBytes(bytes)}\n`);
});
