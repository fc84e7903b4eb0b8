import { listRotated, openListed } from './file-list.js';
import { type Chunk, StoredFile } from './stored-file.js';

/** A place between two lines. */
export interface Place {
  /** The hash of the file's first line. */
  readonly file: string;
  readonly offset: number;
}

/** Reads a log and its rotated files from the end, or from `from`. The numbers of the lines show a missing file. */
export async function* readBackwards(path: string, from?: Place): AsyncGenerator<Chunk & Place> {
  async function* read(stored: StoredFile, file: string): AsyncGenerator<Chunk & Place> {
    for await (const chunk of stored.backwards(file === from?.file ? from.offset : undefined)) yield { ...chunk, file };
  }
  const current = await StoredFile.open(path);
  let currentHash: string | undefined;
  try {
    currentHash = (await current.firstLine())?.hash;
    if (currentHash !== undefined && (from?.file ?? currentHash) === currentHash) yield* read(current, currentHash);
  } finally {
    await current.close();
  }
  // The folder is listed after the current file was read, so a rotation meanwhile hides no file.
  const files = (await listRotated(path)).reverse();
  const startHash = from?.file ?? currentHash;
  const at = files.findIndex(({ first }) => first.hash === startHash);
  if (at < 0 && startHash !== currentHash) return;
  for (const listed of files.slice(startHash === currentHash ? at + 1 : at)) {
    const { hash } = listed.first;
    const stored = (await openListed(listed)) ?? (await openRenamed(path, hash));
    if (stored === undefined) continue;
    try {
      yield* read(stored, hash);
    } finally {
      await stored.close();
    }
  }
}

async function openRenamed(path: string, hash: string): Promise<StoredFile | undefined> {
  const listed = (await listRotated(path)).find(({ first }) => first.hash === hash);
  return listed && openListed(listed);
}
