/**
 * Snapshots that are generated while they are read, without a temporary file.
 */
import { type Sha256, streamDatabaseOf } from '@kontiki/datadir';
import { openReadView, type ReadView } from '@kontiki/mvcc/files';
import type { FileSystem } from '@kontiki/std';

export interface SnapshotStream {
  readonly sizeBytes: number;
  /** Can be iterated once. A chunk is valid until the next one is requested, and may be in shared memory: see `copyShared`. */
  readonly chunks: AsyncIterable<Uint8Array>;
  /** The hash of all chunks; available after the last one. */
  sha256(): Uint8Array;
  /** Must be called when reading has ended. */
  release(): Promise<void>;
}

export interface SpareMemory {
  /** What other threads may take for speed alone. Negative while memory is short. */
  poll(): { readonly processSpareBytes: number };
}

/** Generates the snapshot in this thread. */
export async function streamSnapshot(fileSystem: FileSystem, view: ReadView, hash: Sha256): Promise<SnapshotStream> {
  const content = await openReadView(fileSystem, view);
  try {
    const { sizeBytes, pieces } = await streamDatabaseOf(content);
    return {
      sizeBytes,
      chunks: hashed(pieces, hash),
      sha256: () => hash.digest(),
      async release() {
        await pieces.return();
        await content.close();
      },
    };
  } catch (error) {
    await content.close();
    throw error;
  }
}

async function* hashed(pieces: AsyncIterable<Uint8Array>, hash: Sha256): AsyncGenerator<Uint8Array> {
  for await (const piece of pieces) {
    hash.update(piece);
    yield piece;
  }
}
