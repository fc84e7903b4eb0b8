import { readCatalog } from '../../backup/catalog.js';
import { listBackup } from '../../backup/listing.js';
import { openBackup } from '../../backup/locations/open.js';
import type { Run } from '../../command-line/command.js';
import { offlinePrinter } from '../offline/run-offline.js';
import { withReasons } from './exit-with.js';

export const list: Run = withReasons(async (invocation) => {
  const print = await offlinePrinter(invocation);
  const catalog = await readCatalog(await openBackup(invocation.flags));
  for (const reason of catalog.damage.values()) invocation.host.stderr.write(`${reason}\n`);
  print.show('backup', listBackup(catalog));
});
