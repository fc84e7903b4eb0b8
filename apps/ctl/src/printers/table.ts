import Table from 'cli-table3';
import { forCell } from '../formats/text.js';
import type { Host } from '../process/host.js';
import { quotaRows } from './quota-rows.js';
import type { PrinterOptions, Renderers } from './results.js';
import {
  backupRows,
  fileHashRows,
  hashRows,
  healthRows,
  memberRows,
  type Rows,
  rebuildRows,
  snapshotRows,
  statusRows,
} from './rows.js';
import { usageRows } from './usage-rows.js';

/** Columns between lines, for lists of members and endpoints. */
export function tableRenderers({ stdout }: Host, _options: PrinterOptions): Renderers {
  const draw = (rows: Rows): void => stdout.write(`${tableOf(rows)}\n`);
  return {
    memberList: ({ response }) => draw(memberRows(response)),
    endpointHealth: (all) => draw(healthRows(all)),
    endpointStatus: (all) => draw(statusRows(all)),
    endpointHashKv: (all) => draw(hashRows(all)),
    snapshotStatus: (status) => draw(snapshotRows(status)),
    fileHash: (hash) => draw(fileHashRows(hash)),
    usage: ({ response, quotas }) => {
      draw(usageRows(response));
      if (quotas !== undefined) draw(quotaRows(quotas));
    },
    quotaList: ({ response }) => draw(quotaRows(response.quotas)),
    rebuilds: ({ response }) => draw(rebuildRows(response)),
    backup: (listing) => draw(backupRows(listing)),
  };
}

/** Titles in capitals above the middle of their column, values to the right. */
export function tableOf({ header, rows }: Rows): string {
  const table = new Table({
    style: { head: [], border: [] },
    chars: { mid: '', 'left-mid': '', 'mid-mid': '', 'right-mid': '' },
  });
  table.push(header.map((title) => ({ content: title.toUpperCase().replaceAll('_', ' '), hAlign: 'center' })));
  for (const row of rows) table.push(row.map((content) => ({ content: forCell(content), hAlign: 'right' })));
  const [top, titles, ...rest] = table.toString().split('\n');
  const line = top!.replaceAll('┬', '┼').replace('┌', '├').replace('┐', '┤');
  return [top, titles, line, ...rest].join('\n');
}
