import { readCatalog } from '../../backup/catalog.js';
import { listBackup } from '../../backup/listing.js';
import type { Run } from '../../command-line/command.js';
import { offlinePrinter } from '../offline/run-offline.js';
import { openRequiredBackup } from './chosen-backup.js';
import { withReasons } from './exit-with.js';

export const list: Run = withReasons(async (invocation) => {
  const print = await offlinePrinter(invocation);
  await using backup = await openRequiredBackup(invocation);
  const catalog = await readCatalog(backup);
  for (const reason of catalog.damage.values()) invocation.host.stderr.write(`${reason}\n`);
  print.show('backup', listBackup(catalog));
});
