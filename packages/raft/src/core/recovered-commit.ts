import type { LogReader } from '../log/log-reader.js';
import type { LogIndex } from '../types.js';

const READ_BYTES = 1024 * 1024;

/**
 * The commit index at a start. A torn write can keep entries without the commit index that came with them. If these are
 * two membership changes, the member would campaign among voters whose majority need not overlap with the present one.
 * A leader appends a change only after it has applied the one before, so all but the last are committed.
 *
 * @param stored the highest index that is known to be committed
 */
export function recoveredCommit(log: LogReader, stored: LogIndex): LogIndex {
  let [committed, lastChange] = [stored, stored];
  for (let at = stored + 1; at <= log.last;) {
    const entries = log.entries(at, log.last + 1, READ_BYTES);
    for (const { kind, index } of entries) if (kind !== 'normal') [committed, lastChange] = [lastChange, index];
    at += entries.length;
  }
  return committed;
}
