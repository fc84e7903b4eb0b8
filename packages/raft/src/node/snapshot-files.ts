import type { FileSystem } from '@kontiki/std';
import type { LogIndex } from '../types.js';
import { FrameReader, frame } from './frames.js';

/** Size of the chunks in which files are written, read and sent. A larger chunk of the state machine is divided. */
const CHUNK_BYTES: number = 256 * 1024;

const STATE = /^state-(\d+)$/;

/**
 * Snapshots of a state machine as files of one folder.
 *
 *   state-<index>      saved here or received from the leader; the log begins after the latest
 *   outgoing-<index>   for members that are far behind
 *   *.new              incomplete
 *
 * A file is a sequence of frames that ends with an empty one. It appears under its name when it is complete and durable.
 */
export class SnapshotFiles {
  readonly #fileSystem: FileSystem;
  readonly #directory: string;
  /** Readers of each file, which is removed after the last if it is outdated. */
  readonly #readers = new Map<string, number>();
  readonly #outdated = new Set<string>();
  #outgoing: string | undefined;
  /** Makes the names of incomplete files unique. */
  #writes = 0;

  private constructor(fileSystem: FileSystem, directory: string) {
    this.#fileSystem = fileSystem;
    this.#directory = directory;
  }

  /** Opens the folder, or creates it. Removes all files but that of `latest`, the last snapshot in the log. */
  static async open(fileSystem: FileSystem, directory: string, latest: LogIndex | undefined): Promise<SnapshotFiles> {
    await fileSystem.makeDirectory(directory);
    for (const name of await fileSystem.list(directory)) {
      if (name !== `state-${latest}`) await fileSystem.remove(`${directory}/${name}`);
    }
    return new SnapshotFiles(fileSystem, directory);
  }

  /** Stores the state as of `index`, durably. */
  save(index: LogIndex, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    return this.#write(`state-${index}`, chunks);
  }

  /** Stores the state as of `index` for other members; it replaces the last one. */
  async saveOutgoing(index: LogIndex, capture: () => AsyncIterable<Uint8Array>): Promise<void> {
    const name = `outgoing-${index}`;
    if (name === this.#outgoing) return;
    await this.#write(name, capture());
    const previous = this.#outgoing;
    this.#outgoing = name;
    if (previous !== undefined && previous !== name) await this.#discard(previous);
  }

  /** The log begins after the snapshot of `index`: earlier ones are removed. */
  async removeBefore(index: LogIndex): Promise<void> {
    for (const name of await this.#fileSystem.list(this.#directory)) {
      const number = STATE.exec(name)?.[1];
      if (number !== undefined && Number(number) < index) await this.#discard(name);
    }
  }

  /** @throws Error if the file is missing or corrupt */
  readSaved(index: LogIndex): AsyncGenerator<Uint8Array, void, undefined> {
    return this.#read(`state-${index}`);
  }

  readOutgoing(index: LogIndex): AsyncGenerator<Uint8Array, void, undefined> {
    return this.#read(`outgoing-${index}`);
  }

  async #write(name: string, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const fileSystem = this.#fileSystem;
    const path = `${this.#directory}/${name}`;
    const incomplete = `${path}.${++this.#writes}.new`;
    const file = await fileSystem.open(incomplete, 'create');
    let complete = false;
    try {
      let position = 0;
      const write = async (content: Uint8Array): Promise<void> => {
        const bytes = frame(content);
        await file.write([bytes], position);
        position += bytes.length;
      };
      for await (const chunk of divided(chunks)) await write(chunk);
      await write(new Uint8Array(0));
      await file.datasync();
      complete = true;
    } finally {
      await file.close();
      // The sender of a received snapshot may disconnect at any time.
      if (!complete) await fileSystem.remove(incomplete);
    }
    await fileSystem.rename(incomplete, path);
    await fileSystem.syncDirectory(this.#directory);
    this.#outdated.delete(name);
  }

  async *#read(name: string): AsyncGenerator<Uint8Array, void, undefined> {
    this.#readers.set(name, (this.#readers.get(name) ?? 0) + 1);
    try {
      const path = `${this.#directory}/${name}`;
      const file = await this.#fileSystem.open(path, 'read');
      try {
        const frames = new FrameReader(CHUNK_BYTES);
        for (let position = 0; ; ) {
          const buffer = new Uint8Array(CHUNK_BYTES);
          const count = await file.read(buffer, position);
          if (count === 0) throw new Error(`the snapshot ${path} is incomplete`);
          position += count;
          for (const content of frames.read(buffer.subarray(0, count))) {
            if (content.length === 0) return;
            yield content;
          }
        }
      } finally {
        await file.close();
      }
    } finally {
      const readers = this.#readers.get(name)! - 1;
      if (readers > 0) this.#readers.set(name, readers);
      else this.#readers.delete(name);
      if (readers === 0 && this.#outdated.has(name)) await this.#discard(name);
    }
  }

  async #discard(name: string): Promise<void> {
    this.#outdated.add(name);
    if (this.#readers.has(name)) return;
    this.#outdated.delete(name);
    const path = `${this.#directory}/${name}`;
    if (await this.#fileSystem.exists(path)) await this.#fileSystem.remove(path);
  }
}

/** The same bytes in chunks of at most {@link CHUNK_BYTES}, none of them empty. */
async function* divided(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += CHUNK_BYTES) yield chunk.subarray(at, at + CHUNK_BYTES);
  }
}
