import type { File, FileSystem } from '@kontiki/std';

/** Amount of zeros that are preallocated after the records. */
export const PREALLOCATED_BYTES: number = 1024 * 1024;

const ZEROS = new Uint8Array(PREALLOCATED_BYTES);
const MIN_PIECE_BYTES = 16 * 1024;
/** A piece holds about this many batches, so a log of large batches needs few pieces. */
const BATCHES_PER_PIECE = 4;
/** One at a time, the pieces would fall behind the records in a busy process. All at once, a record would wait for them. */
const CONCURRENT_PIECES = 16;

export interface ZeroRange {
  /** The size of the file. */
  readonly position: number;
  /** At most {@link PREALLOCATED_BYTES}. */
  readonly bytes: number;
  /** The typical size of the writes that will replace the zeros. */
  readonly batchBytes: number;
  /** Whether the log writes most of the time. Its records would then wait for small pieces of zeros. */
  readonly isBusy: boolean;
}

/** Extends a segment with zeros. When it settles, none of its writes is in progress. */
export async function writeZeros(fileSystem: FileSystem, file: File, range: ZeroRange): Promise<void> {
  const { position, bytes } = range;
  const zeros = [ZEROS.subarray(0, bytes)];
  if (file.hasDurableWrites !== true) return file.write(zeros, position);
  // Linux reports a failed write-back once for each descriptor, so the zeros must not use that of the records.
  await withDescriptor(fileSystem, file.path, position, true, async (durable) => {
    if (!range.isBusy) await cacheInPieces(fileSystem, file.path, range);
    await durable.write(zeros, position);
  });
}

/**
 * Linux keeps one write in one large page, and later counts that whole page for each record in it. So the zeros first
 * enter the page cache in small pieces. These are not synced, and the device still gets one large write.
 */
async function cacheInPieces(fileSystem: FileSystem, path: string, range: ZeroRange): Promise<void> {
  const { position, bytes, batchBytes } = range;
  const pieceBytes = MIN_PIECE_BYTES * Math.max(1, Math.round((BATCHES_PER_PIECE * batchBytes) / MIN_PIECE_BYTES));
  if (bytes <= pieceBytes) return;
  await withDescriptor(fileSystem, path, position, false, async (cached) => {
    const write = async (offset: number): Promise<void> =>
      cached.write([ZEROS.subarray(offset, Math.min(offset + pieceBytes, bytes))], position + offset);
    for (let offset = 0; offset < bytes;) {
      const writes: Promise<void>[] = [];
      for (; offset < bytes && writes.length < CONCURRENT_PIECES; offset += pieceBytes) writes.push(write(offset));
      // After a failure, records are written to this range. No piece may still be on its way then.
      await Promise.allSettled(writes);
      await Promise.all(writes);
    }
  });
}

async function withDescriptor(
  fileSystem: FileSystem,
  path: string,
  size: number,
  prefersDurableWrites: boolean,
  use: (file: File) => Promise<void>,
): Promise<void> {
  const file = await fileSystem.open(path, 'write', { prefersDurableWrites });
  try {
    // The directory may have been moved, and another log put in its place.
    if ((await file.size()) !== size) throw new Error('the name belongs to another file now');
    await use(file);
  } finally {
    await file.close();
  }
}
