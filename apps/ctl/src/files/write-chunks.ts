import type { File } from '@kontiki/std';
import { SyncingSink } from '@kontiki/std/internal';

/** Each write waits for another thread, so small chunks are written together. */
const BATCH_BYTES = 512 << 10;

/**
 * Fills an empty file and makes it durable. Chunks are produced, written and fsynced at the same time. Settles only when
 * the file may be closed.
 *
 * @param chunks  their memory must not be used again
 * @param fail  throws the error for a failure of the file. Errors of `chunks` are passed on unchanged
 */
export async function writeChunks(
  file: Pick<File, 'write' | 'datasync'>,
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  fail: (error: unknown) => never,
): Promise<void> {
  const sink = new SyncingSink(file);
  let writing = Promise.resolve();
  let batch: Uint8Array[] = [];
  let [start, end] = [0, 0];
  const startWrite = async (): Promise<void> => {
    await writing;
    writing = sink.writeAll(batch, start).catch(fail);
    // The next wait throws the error.
    writing.catch(() => {});
    [batch, start] = [[], end];
  };
  try {
    for await (const chunk of chunks) {
      batch.push(chunk);
      end += chunk.length;
      if (end - start >= BATCH_BYTES) await startWrite();
    }
    if (batch.length > 0) await startWrite();
    await writing;
    await sink.sync().catch(fail);
  } finally {
    await writing.catch(() => {});
    await sink.settled();
  }
}
