import { describeBreak, findBreaks } from '../../backup/histories.js';
import { describeRanges, hasSeveralChains } from '../../backup/restorable.js';
import { verifyBackup } from '../../backup/verify.js';
import type { Run } from '../../command-line/command.js';
import { Exit, ExitCode } from '../../exit.js';
import { openProgress } from '../../progress.js';
import { openBackup } from '../storage/open.js';
import { withReasons } from './exit-with.js';

export const verify: Run = withReasons(async ({ flags, host }) => {
  const location = flags.text('from');
  const backup = await openBackup(flags);
  const bar = await openProgress(host, 'verify');
  const { catalog, lost, ranges } = await verifyBackup({ ...backup, onProgress: bar.update }).finally(() =>
    bar.close(),
  );
  for (const each of findBreaks(catalog)) host.stderr.write(`${describeBreak(each)}\n`);
  const namesChains = hasSeveralChains(catalog.records);
  const restorable =
    ranges.length === 0 ? 'nothing can be restored' : `can restore ${describeRanges(ranges, namesChains)}`;
  if (catalog.damage.size === 0 && ranges.length > 0) {
    if (backup.decryptor === undefined && catalog.records.some(({ file }) => file.recipients.length > 0)) {
      host.stderr.write('Encrypted files have their checksums. With --identity-file they are decrypted too\n');
    }
    return host.stdout.write(`${location} is sound: ${restorable}\n`);
  }
  for (const reason of catalog.damage.values()) host.stdout.write(`${reason}\n`);
  for (const { chain, firstRevision, lastRevision } of lost) {
    host.stdout.write(
      `lost: revisions ${firstRevision} to ${lastRevision}${namesChains ? ` of chain ${chain}` : ''}\n`,
    );
  }
  host.stdout.write(`${restorable}\n`);
  const problem = catalog.damage.size === 0 ? 'has no full snapshot' : 'is damaged';
  const remedy =
    'take a new full snapshot with `backup run --once --full-every=1ms`; `backup prune` removes what is older';
  throw new Exit(ExitCode.Error, `${location} ${problem}: ${remedy}`);
});
