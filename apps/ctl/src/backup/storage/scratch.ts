import type { File, FileSystem } from '@kontiki/std';
import { releaseBuffers } from '../../process/buffer-collector.js';
import { BackupError, diskError } from '../errors.js';
import { uniqueName } from '../hashes.js';
import type { Chunks } from './storage.js';

const CHUNK_BYTES = 1 << 20;

/** A part of an open file. */
export interface Extent {
  readonly file: File;
  readonly start: number;
  readonly end: number;
}

/** Where temporary files can be. */
export interface ScratchSpace {
  readonly fileSystem: FileSystem;
  /** The first one in which a file can be created is used. */
  readonly directories: readonly string[];
}

/** A temporary file without a name: its unencrypted contents are gone when the process ends, however that happens. */
export class Scratch implements Extent, AsyncDisposable {
  readonly file: File;
  readonly start = 0;
  end = 0;
  readonly #directory: string;

  private constructor(file: File, directory: string) {
    this.file = file;
    this.#directory = directory;
  }

  /** @throws BackupError `STORAGE` */
  static async create({ fileSystem, directories }: ScratchSpace): Promise<Scratch> {
    let failure: unknown;
    for (const directory of directories) {
      const path = `${directory}/scratch-${uniqueName()}.tmp`;
      let file: File | undefined;
      try {
        file = await fileSystem.open(path, 'create');
        await fileSystem.remove(path);
        return new Scratch(file, directory);
      } catch (error) {
        await file?.close();
        failure = scratchError(directory, error);
      }
    }
    throw failure;
  }

  /** @returns where they are. @throws BackupError `STORAGE`; what `chunks` throws */
  async append(chunks: Chunks): Promise<Extent> {
    const start = this.end;
    for await (const chunk of chunks) {
      try {
        await this.file.write([chunk], this.end);
      } catch (error) {
        throw scratchError(this.#directory, error);
      }
      this.end += chunk.length;
      releaseBuffers(chunk.length);
    }
    return { file: this.file, start, end: this.end };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // Nothing in it is needed any more.
    await this.file.close().catch(() => undefined);
  }
}

function scratchError(directory: string, error: unknown): BackupError {
  const { message } = diskError(directory, error);
  const text = `cannot write a temporary file in ${message}. Make room, or name another directory with --temp-dir`;
  return new BackupError('STORAGE', text, { cause: error });
}

/** Reads the next chunk while the caller works on one. */
export async function* chunksOf({ file, start, end }: Extent): AsyncGenerator<Uint8Array, void, undefined> {
  const read = async (at: number): Promise<Uint8Array> => {
    const chunk = Buffer.allocUnsafeSlow(Math.min(CHUNK_BYTES, end - at));
    const bytes = await file.read(chunk, at);
    if (bytes === 0) throw new BackupError('STORAGE', `${file.path} has become shorter while it was read`);
    return chunk.subarray(0, bytes);
  };
  let next = start < end ? read(start) : undefined;
  try {
    for (let at = start; next !== undefined;) {
      const chunk: Uint8Array = await next;
      at += chunk.length;
      next = at < end ? read(at) : undefined;
      // Its error is thrown in its turn.
      next?.catch(() => {});
      yield chunk;
      releaseBuffers(chunk.length);
    }
  } finally {
    await next?.catch(() => {});
  }
}
