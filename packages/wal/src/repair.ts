import type { File, FileSystem } from '@kontiki/std';
import { join } from './directory.js';
import { WINDOW_BYTES } from './segment-reader.js';

/** Each crash can leave a tail. Older ones are deleted. */
const MAX_SAVED_TAILS = 10;
const SAVED_TAIL = /^([\da-f]{16}-[\da-f]{16}.*)\.broken(?:\.(\d+))?$/;

interface SavedTail {
  readonly name: string;
  readonly segment: string;
  readonly number: number;
}

/** An interrupted write that was removed from the end of a log. */
export interface Repair {
  /** Path of the truncated file. */
  readonly segment: string;
  /** Size of the file after the truncation. */
  readonly offset: number;
  /** Path of the file with the removed bytes. */
  readonly keptAs: string;
}

/**
 * Truncates a torn tail, after saving its bytes in a separate file beside the segment. The truncation is durable with the next
 * datasync of `file`.
 *
 * @param contentEnd offset from which on all bytes are zero
 */
export async function cutTail(
  fileSystem: FileSystem,
  directory: string,
  name: string,
  file: File,
  offset: number,
  contentEnd: number,
  sync: boolean,
): Promise<Repair> {
  const earlier = await savedTails(fileSystem, directory);
  const previous = earlier.findLast(({ segment }) => segment === name);
  const keptAs = join(directory, `${name}.broken${previous === undefined ? '' : `.${previous.number + 1}`}`);
  const kept = await fileSystem.open(keptAs, 'create');
  try {
    await copy(file, offset, contentEnd, kept, 0);
    if (sync) await kept.datasync();
    await kept.close();
  } catch (error) {
    // On a full disk every further start would leave another partial copy. The tail is still in its segment.
    await kept.close().catch(() => {});
    await fileSystem.remove(keptAs).catch(() => {});
    throw error;
  }
  // A file that cannot be deleted must not prevent the start. The next repair tries again.
  for (const old of earlier.slice(0, 1 - MAX_SAVED_TAILS))
    await fileSystem.remove(join(directory, old.name)).catch(() => {});
  if (sync) await fileSystem.syncDirectory(directory);
  await file.truncate(offset);
  return { segment: join(directory, name), offset, keptAs };
}

/** Copies `[from, to)` with a bounded buffer. Source and target may be the same file. */
export async function copy(source: File, from: number, to: number, target: File, at: number): Promise<void> {
  const buffer = new Uint8Array(Math.min(WINDOW_BYTES, to - from));
  for (let done = 0; from + done < to;) {
    const read = await source.read(buffer.subarray(0, Math.min(buffer.length, to - from - done)), from + done);
    if (read === 0) break;
    await target.write([buffer.subarray(0, read)], at + done);
    done += read;
  }
}

/** Oldest first. */
async function savedTails(fileSystem: FileSystem, directory: string): Promise<readonly SavedTail[]> {
  const tails = (await fileSystem.list(directory)).flatMap((name) => {
    const [, segment, number = 0] = SAVED_TAIL.exec(name) ?? [];
    return segment === undefined ? [] : [{ name, segment, number: Number(number) }];
  });
  return tails.sort((a, b) => (a.segment === b.segment ? a.number - b.number : a.segment < b.segment ? -1 : 1));
}
