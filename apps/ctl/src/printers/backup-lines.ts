import { formatTime } from '../backup/format-time.js';
import { describeBreak } from '../backup/histories.js';
import { type BackupListing, itemsOf } from '../backup/listing.js';
import { hasSeveralChains } from '../backup/restorable.js';
import { humanBytes } from '../formats/human-bytes.js';

/** What can be restored, in order, with the full snapshots and the gaps. */
export function backupLines(listing: BackupListing): readonly string[] {
  const items = itemsOf(listing);
  const namesChains = hasSeveralChains(items);
  const startOf = (chain: number): readonly string[] =>
    listing.newHistories.flatMap((range) =>
      range.chain === chain ? describeBreak({ kind: 'new history', ...range }) : [],
    );
  const lines = items.flatMap((item, i) => {
    const heading =
      namesChains && item.chain !== items[i - 1]?.chain ? [`chain ${item.chain}:`, ...startOf(item.chain)] : [];
    if (item.kind === 'full snapshot') {
      return [
        ...heading,
        `  full snapshot: revision ${item.revision}, ${formatTime(item.timeMs)}, ${humanBytes(item.bytes)}`,
      ];
    }
    const times = `${formatTime(item.firstTimeMs)} to ${formatTime(item.lastTimeMs)}`;
    return [...heading, `${item.kind}: revisions ${item.firstRevision} to ${item.lastRevision}, ${times}`];
  });
  return [...lines, `size: ${humanBytes(listing.bytes)}`];
}
