import type { File, FileSystem } from '@kontiki/std';

/** Amount of zeros that are preallocated after the records. */
export const PREALLOCATED_BYTES: number = 1024 * 1024;

const ZEROS = new Uint8Array(PREALLOCATED_BYTES);

export interface ZeroRange {
  /** The size of the file. */
  readonly position: number;
  /** At most {@link PREALLOCATED_BYTES}. */
  readonly bytes: number;
  /** The maximum size of the next piece. */
  pieceBytes(): number;
}

/**
 * Extends a segment with zeros. They enter the page cache in small pieces, because Linux keeps one write in one large
 * page, and later counts that whole page for each record in it. The pieces are not synced, so the device still gets one
 * large write.
 */
export async function writeZeros(fileSystem: FileSystem, file: File, range: ZeroRange): Promise<void> {
  const { position, bytes } = range;
  if (file.hasDurableWrites !== true) return writePieces(file, range);
  // Linux reports a failed write-back once for each descriptor, so the zeros must not use that of the records. A datasync
  // of the pieces would include the records, so a durable write of the same range takes its place.
  await withDescriptor(fileSystem, file.path, position, true, async (durable) => {
    if (bytes > range.pieceBytes()) {
      await withDescriptor(fileSystem, file.path, position, false, (cached) => writePieces(cached, range));
    }
    await durable.write([ZEROS.subarray(0, bytes)], position);
  });
}

async function writePieces(file: File, { position, bytes, pieceBytes }: ZeroRange): Promise<void> {
  for (let written = 0; written < bytes; ) {
    const piece = Math.min(pieceBytes(), bytes - written);
    await file.write([ZEROS.subarray(0, piece)], position + written);
    written += piece;
  }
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
