/* A file that is a sequence of frames, and ends with an empty one. */
import { type FileSystem, messageOf } from '@kontiki/std';
import { RaftError } from '../../errors.js';
import { FrameReader, frame } from '../encoding/frames.js';

/** Size of the chunks in which files are written, read and sent. A larger chunk of the state machine is divided. */
const CHUNK_BYTES: number = 256 * 1024;
/** A large file is synced in steps: one sync of all of it would hold up the syncs of the log on the same disk. */
const SYNC_BYTES: number = 32 * 1024 * 1024;

/** Creates the file and makes its content durable. If that fails, the file is removed. */
export async function writeFramedFile(
  fileSystem: FileSystem,
  path: string,
  chunks: AsyncIterable<Uint8Array>,
): Promise<void> {
  const file = await fileSystem.open(path, 'create');
  let complete = false;
  try {
    let [position, synced] = [0, 0];
    const write = async (content: Uint8Array): Promise<void> => {
      const bytes = frame(content);
      await file.write([bytes], position);
      position += bytes.length;
      if (content.length > 0 && position - synced < SYNC_BYTES) return;
      await file.datasync();
      synced = position;
    };
    for await (const chunk of chunks) {
      for (let at = 0; at < chunk.length; at += CHUNK_BYTES) await write(chunk.subarray(at, at + CHUNK_BYTES));
    }
    await write(new Uint8Array(0));
    complete = true;
  } finally {
    await file.close();
    // The sender of a received snapshot may disconnect at any time.
    if (!complete) await fileSystem.remove(path);
  }
}

/** @throws RaftError LOG_LOST if the file is incomplete or corrupt; the error of the file system */
export async function* readFramedFile(
  fileSystem: FileSystem,
  path: string,
): AsyncGenerator<Uint8Array, void, undefined> {
  const file = await fileSystem.open(path, 'read');
  try {
    const frames = new FrameReader(CHUNK_BYTES);
    for (let position = 0; ;) {
      const buffer = new Uint8Array(CHUNK_BYTES);
      const count = await file.read(buffer, position);
      if (count === 0) throw new RaftError('LOG_LOST', `the snapshot ${path} is incomplete`);
      position += count;
      for (const content of contentsOf(frames, buffer.subarray(0, count), path)) {
        if (content.length === 0) return;
        yield content;
      }
    }
  } finally {
    await file.close();
  }
}

function* contentsOf(frames: FrameReader, bytes: Uint8Array, path: string): Generator<Uint8Array, void, undefined> {
  try {
    yield* frames.read(bytes);
  } catch (cause) {
    throw new RaftError('LOG_LOST', `${path} is corrupt, or no snapshot: ${messageOf(cause)}`, { cause });
  }
}
