import type { VersionCursor, VersionLog } from '../backend/backend.js';
import type { LevelOperation } from './level-keys.js';
import type { StoredVersion } from './level-records.js';

/** Size of the chunks of a scan, unless its options say otherwise. */
export const SCAN_CHUNK_BYTES: number = 256 * 1024;

/** The versions of one commit, by ordinal; null if it is dropped. */
export type VersionChanges = ReadonlyMap<number, StoredVersion | null>;

/** The versions of a `LevelBackend`: a `LevelDiskLog` or a `LevelMemoryLog`. */
export interface LevelLog extends VersionLog {
  /** Size of the versions that were not dropped. A drop may count only from its commit on. */
  readonly bytes: number;
  /** Size of the versions that were dropped since space was last reclaimed; 0 if the log does not count them. */
  garbageBytes: number;
  /**
   * Calls `write` with the records that belong into one batch with the changes.
   * @param changes  all since the last commit, which must have ended
   * @internal
   */
  commit(changes: VersionChanges, write: (operations: LevelOperation[]) => Promise<void>): Promise<void>;
}

export interface LevelLogOptions {
  readonly assertUsable: () => void;
  readonly onAdded: (version: StoredVersion) => void;
  readonly onDropped: (ordinal: number) => void;
}

export async function* cursorsOf(
  versions: Iterable<StoredVersion>,
  chunkBytes: number = SCAN_CHUNK_BYTES,
): AsyncGenerator<VersionCursor, void, undefined> {
  let chunk: StoredVersion[] = [];
  let bytes = 0;
  for (const version of versions) {
    chunk.push(version);
    bytes += version.bytes.length;
    if (bytes < chunkBytes) continue;
    yield new Cursor(chunk);
    chunk = [];
    bytes = 0;
  }
  if (chunk.length > 0) yield new Cursor(chunk);
}

class Cursor implements VersionCursor {
  readonly start = 0;
  readonly #versions: readonly StoredVersion[];
  #at = -1;

  constructor(versions: readonly StoredVersion[]) {
    this.#versions = versions;
  }

  next(): boolean {
    return ++this.#at < this.#versions.length;
  }

  get ordinal(): number {
    return this.#current.ordinal;
  }

  get main(): number {
    return this.#current.main;
  }

  get sub(): number {
    return this.#current.sub;
  }

  get tombstone(): boolean {
    return this.#current.tombstone;
  }

  get bytes(): Uint8Array {
    return this.#current.bytes;
  }

  get end(): number {
    return this.#current.bytes.length;
  }

  get #current(): StoredVersion {
    return this.#versions[this.#at]!;
  }
}
