import { systemClock } from '@kontiki/std/node';
import { type Keep, pruneBackup } from '../../backup/prune.js';
import { parseAge } from '../../backup/read/point.js';
import type { Run } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { badArguments } from '../../exit.js';
import { humanBytes } from '../../human-bytes.js';
import { StatusLine } from '../../status-line.js';
import { openBackup } from '../storage/open.js';
import { withReasons } from './exit-with.js';

export const prune: Run = withReasons(async ({ flags, host }) => {
  const isDryRun = flags.isOn('dry-run');
  const keep = keepOf(flags);
  const status = new StatusLine(host);
  let readBytes = 0;
  const { files, damage } = await pruneBackup({
    ...(await openBackup(flags)),
    keep,
    nowMs: systemClock.now(),
    isDryRun,
    onRead: (bytes) => {
      readBytes += bytes;
      status.show(`verifying the snapshots that stay: ${humanBytes(readBytes)}`);
    },
    onRemoved: (done, total) => status.show(`removed ${done} of ${total} files`),
  }).finally(() => status.close());
  for (const reason of damage) host.stderr.write(`${reason}\n`);
  for (const { name } of files) host.stdout.write(`${name}\n`);
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  const count = files.length === 1 ? '1 file' : `${files.length} files`;
  host.stdout.write(`${isDryRun ? 'Would remove' : 'Removed'} ${count}, ${humanBytes(bytes)}\n`);
});

/** @throws Exit */
function keepOf(flags: Flags): Keep {
  if (flags.isSet('keep') === flags.isSet('keep-full')) throw badArguments('name either --keep or --keep-full');
  if (flags.isSet('keep-full')) {
    const fulls = flags.number('keep-full');
    if (fulls === 0) throw badArguments('--keep-full must be at least 1');
    return { fulls };
  }
  const ageMs = parseAge(flags.text('keep'));
  if (ageMs === undefined) throw badArguments(`--keep must be a period such as 7d or 12h, not ${flags.text('keep')}`);
  return { ageMs };
}
