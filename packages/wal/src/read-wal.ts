import { checkOptions } from '@kontiki/std';
import { listSegments, requireConsecutive } from './directory.js';
import type { WalRecord } from './frame.js';
import type { WalOptions } from './options.js';
import { recordsIn } from './reader.js';
import { examineSegment } from './recovery.js';

/**
 * Reads a log without changing it, for tools and migrations. The records end where {@link Wal.open} would append, before an
 * interrupted write. No process may write to the log at the same time.
 *
 * @returns the records of all segments; each iteration reads the files again, and throws `WAL_CORRUPT` at a corrupt record
 * @throws WalError `WAL_MISSING`; `WAL_CORRUPT` if a segment is missing or the last one is corrupt
 */
export async function readWal(
  options: Pick<WalOptions, 'fileSystem' | 'directory' | 'check'>,
): Promise<AsyncIterable<WalRecord>> {
  checkOptions('readWal', options, { fileSystem: 'fileSystem', directory: 'path' });
  const { segments } = await listSegments(options.fileSystem, options.directory);
  requireConsecutive(options.directory, segments);
  const { file, end } = await examineSegment(options, segments.at(-1)!, 'read');
  await file.close();
  return recordsIn(options, { segments, end: end.offset });
}
