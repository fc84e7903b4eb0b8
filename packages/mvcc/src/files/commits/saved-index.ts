import type { Logger } from '@kontiki/std';
import type { SaveIndexOptions } from '../../backend/backend.js';
import type { FileVersionLog } from '../file-version-log.js';
import { type BackendLocation, pathIn } from '../location.js';
import {
  INDEX_CACHE_FILES,
  type IndexCacheOwner,
  readIndexCache,
  readIndexCacheVersion,
  removeIndexCache,
  writeIndexCache,
} from '../recovery/index-cache.js';
import type { CommitWriter } from './commit-writer.js';

export interface SavedIndexOptions {
  readonly location: BackendLocation;
  readonly history: FileVersionLog;
  readonly writer: CommitWriter;
  readonly logger: Logger;
  /** Must commit durably, with the current epoch and the checksums of the indexes. */
  commit(): Promise<void>;
}

/** Saves the index of a backend, and decides whether a saved one is valid. The methods are those of `Backend`. */
export class SavedIndex {
  readonly #options: SavedIndexOptions;

  constructor(options: SavedIndexOptions) {
    this.#options = options;
  }

  async save(
    from: number,
    parts: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
    options: SaveIndexOptions,
  ): Promise<void> {
    const { location, history, writer, commit } = this.#options;
    writer.startIndex();
    const owner: IndexCacheOwner = {
      version: () => ({ epoch: writer.nextEpoch(), next: history.next, from }),
      async record(checksum) {
        writer.indexChecksums = [...writer.indexChecksums.slice(-1), checksum];
        // Afterwards, a shorter history has lost data.
        await commit();
      },
    };
    try {
      const { epoch } = await writeIndexCache(location, parts, owner, options);
      writer.useIndex(epoch, true);
    } catch (error) {
      if (options.signal?.aborted !== true) {
        // The one before is removed too, because the disk may be full. If that fails, the next drops invalidate it.
        writer.useIndex(writer.nextEpoch(), false);
        for (const name of INDEX_CACHE_FILES) await removeIndexCache(location, name).catch(() => {});
      }
      throw error;
    }
  }

  async load(take: (part: Uint8Array, keep?: () => void) => void): Promise<number | undefined> {
    const { location, history, writer, logger } = this.#options;
    for (const name of INDEX_CACHE_FILES) {
      const version = await readIndexCacheVersion(location, name);
      if (version === undefined) continue;
      const { epoch, next, from } = version;
      const file = pathIn(location, name);
      const isCurrent = epoch >= writer.indexEpoch && next <= history.next && !history.hasPendingDrops;
      if (!isCurrent || writer.indexChecksums.length === 0) {
        logger.info('the saved index is outdated, or not known to be of this history; it is built again', { file });
        await removeIndexCache(location, name);
        continue;
      }
      const checksum = await readIndexCache(location, name, take);
      if (checksum !== undefined && writer.indexChecksums.includes(checksum)) {
        writer.indexChecksums = [checksum];
        writer.useIndex(epoch, true);
        return from;
      }
      const reason = checksum === undefined ? 'is damaged' : 'was not saved by this history';
      logger.warn(`the saved index ${reason}; it is built again`, { file });
      await removeIndexCache(location, name);
      // The caller has received some parts.
      return undefined;
    }
    return undefined;
  }
}
