import { constants } from 'node:fs';
import { type FileHandle, open, readdir } from 'node:fs/promises';
import { basename, dirname, extname, join } from 'node:path';

/** A place between two lines. The file is named by its inode, which a rotation does not change. */
export interface Place {
  readonly inode: string;
  readonly offset: number;
}

export interface Chunk {
  /** Whole lines, newest first. */
  readonly lines: readonly string[];
  /** Before the oldest of them. */
  readonly place: Place;
  readonly bytes: number;
}

/** Other work of the member runs between two reads. */
const CHUNK_BYTES = 64 * 1024;
/** A longer line is skipped. */
const MAX_LINE_BYTES = 1024 * 1024;
const NEWLINE = 10;

/** Reads a log and its rotated files from the end, or from `from`. Compressed files are left out. */
export async function* readBackwards(path: string, from?: Place): AsyncGenerator<Chunk> {
  const seen = new Set<string>();
  for await (const name of filesOf(path)) {
    // The log may be a named pipe.
    const file = await open(name, constants.O_RDONLY | constants.O_NONBLOCK).catch((error: NodeJS.ErrnoException) => {
      // The caller notices a deleted older file by the numbers of the lines.
      if (error.code !== 'ENOENT' || name === path) throw error;
    });
    if (file === undefined) continue;
    try {
      const stats = await file.stat({ bigint: true });
      if (!stats.isFile()) throw new Error(`${name} is not a regular file`);
      const [inode, size] = [String(stats.ino), Number(stats.size)];
      if (seen.has(inode)) continue;
      seen.add(inode);
      if (from !== undefined && !seen.has(from.inode)) continue;
      yield* chunksOf(file, { inode, offset: inode === from?.inode ? Math.min(from.offset, size) : size });
    } finally {
      await file.close();
    }
  }
}

/** Newest first. The folder is listed after the current file was read, so a rotation meanwhile hides no file. */
async function* filesOf(path: string): AsyncGenerator<string> {
  yield path;
  const extension = extname(path);
  const stem = `${basename(path, extension)}-`;
  for (const name of (await readdir(dirname(path))).sort().reverse()) {
    const time = name.slice(stem.length, name.length - extension.length);
    if (name === stem + time + extension && /^\d{4}-\d\d-\d\dT[\d.-]{12}$/.test(time)) yield join(dirname(path), name);
  }
}

async function* chunksOf(file: FileHandle, { inode, offset }: Place): AsyncGenerator<Chunk> {
  let buffer = Buffer.allocUnsafe(CHUNK_BYTES);
  for (let end = offset; end > 0; ) {
    const start = Math.max(0, end - buffer.length);
    const bytes = buffer.subarray(0, (await file.read(buffer, 0, end - start, start)).bytesRead);
    const first = start === 0 ? 0 : bytes.subarray(0, -1).indexOf(NEWLINE) + 1;
    const hasLineStart = start === 0 || first > 0;
    if (!hasLineStart && buffer.length < MAX_LINE_BYTES) {
      buffer = Buffer.allocUnsafe(2 * buffer.length);
      continue;
    }
    end = start + first;
    // Text after the last newline is still being written.
    const lines = hasLineStart ? bytes.toString('utf8', first).split('\n').slice(0, -1).reverse() : [];
    yield { lines, place: { inode, offset: end }, bytes: bytes.length };
  }
}
