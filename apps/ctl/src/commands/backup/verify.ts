import { describeBreak, findBreaks } from '../../backup/histories.js';
import { describeRanges, hasSeveralChains } from '../../backup/restorable.js';
import { verifyBackup } from '../../backup/verify.js';
import type { Run } from '../../command-line/command.js';
import { ageText } from '../../printers/age-text.js';
import { Exit, ExitCode } from '../../process/exit.js';
import { openProgress } from '../../process/progress.js';
import { openRequiredBackup } from './chosen-backup.js';
import { withReasons } from './exit-with.js';

/** The limit of the alert `KontikiBackupOld`. A running backup adds a point every minute, even if nothing changes. */
const MAX_AGE_MS = 30 * 60_000;

export const verify: Run = withReasons(async (invocation) => {
  const { flags, host } = invocation;
  await using backup = await openRequiredBackup(invocation);
  const location = flags.text('from') || backup.storage.location;
  const bar = await openProgress(host, 'verify');
  const { catalog, lost, ranges } = await verifyBackup({ ...backup, onProgress: bar.update }).finally(() =>
    bar.close(),
  );
  for (const each of findBreaks(catalog)) host.stderr.write(`${describeBreak(each)}\n`);
  const namesChains = hasSeveralChains(catalog.records);
  const ageMs = Math.max(
    0,
    backup.openedMs - ranges.reduce((newest, { lastTimeMs }) => Math.max(newest, lastTimeMs), 0),
  );
  const restorable =
    ranges.length === 0
      ? 'nothing can be restored'
      : `can restore ${describeRanges(ranges, namesChains)}; the newest point is ${ageText(ageMs)} old`;
  if (catalog.damage.size === 0 && ranges.length > 0) {
    if (backup.decryptor === undefined && catalog.records.some(({ file }) => file.recipients.length > 0)) {
      host.stderr.write('Encrypted files have their checksums. With --identity-file they are decrypted too\n');
    }
    if (ageMs > MAX_AGE_MS) {
      host.stderr.write(
        `Warning: nothing has been backed up for ${ageText(ageMs)}. If \`backup run\` should have run since then, ` +
          'read its log, and check the free space of its storage\n',
      );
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
