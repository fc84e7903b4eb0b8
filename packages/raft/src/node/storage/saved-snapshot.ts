/* The file of `saveSnapshot`: a framed file with a block that names the format and the index, and a snapshot of a node. */
import { dirname } from 'node:path';
import type { FileSystem } from '@kontiki/std';
import { invalid } from '../../options.js';
import type { LogIndex } from '../../types.js';
import { BlockReader, withBlocks } from '../encoding/blocks.js';
import { readFramedFile, writeFramedFile } from './framed-file.js';
import { NodeRecords } from './node-records.js';

const HEAD = /^kontiki raft snapshot, format 1, index (\d+)$/;

export interface SavedSnapshot {
  readonly index: LogIndex;
  readonly clusterId: string | undefined;
  /** The snapshot of the caller's state machine. */
  readonly content: AsyncIterable<Uint8Array>;
}

/** Replaces the file atomically and durably. @param unique differs between concurrent calls */
export async function writeSavedSnapshot(
  fileSystem: FileSystem,
  { path, unique }: { readonly path: string; readonly unique: string },
  index: LogIndex,
  snapshot: AsyncIterable<Uint8Array>,
): Promise<void> {
  const head = new TextEncoder().encode(`kontiki raft snapshot, format 1, index ${index}`);
  const incomplete = `${path}.${unique}.new`;
  await writeFramedFile(fileSystem, incomplete, withBlocks([head], snapshot));
  await fileSystem.rename(incomplete, path).catch(async (error: unknown) => {
    await fileSystem.remove(incomplete);
    throw error;
  });
  await fileSystem.syncDirectory(dirname(path));
}

/** Opens the file for `use`. @throws RaftError INVALID_OPTIONS, LOG_LOST */
export async function readSavedSnapshot<T>(
  fileSystem: FileSystem,
  path: string,
  use: (snapshot: SavedSnapshot) => Promise<T>,
): Promise<T> {
  const blocks = new BlockReader(readFramedFile(fileSystem, path));
  try {
    const index = HEAD.exec(new TextDecoder().decode(await blocks.read()))?.[1];
    if (index === undefined) throw invalid(`${path} is not a file of saveSnapshot, or of a later release`);
    const { clusterId } = NodeRecords.decode(await blocks.read());
    return await use({ index: Number(index), clusterId, content: blocks.rest() });
  } finally {
    await blocks.close();
  }
}
