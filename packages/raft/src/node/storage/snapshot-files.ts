import type { FileSystem } from '@kontiki/std';
import type { LogIndex } from '../../types.js';
import { readFramedFile, writeFramedFile } from './framed-file.js';

const STATE = /^(?:state|mark)-(\d+)$/;

/**
 * Snapshots of a state machine as files of one folder.
 *
 *   state-<index>      saved here or received from the leader; the log begins after the latest
 *   mark-<index>       saved here in place of that, if the state machine has its own storage
 *   outgoing-<index>   for members that are far behind
 *   *.new              incomplete
 *
 * A file appears under its name when it is complete and durable.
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
      if (name !== `state-${latest}` && name !== `mark-${latest}`) await fileSystem.remove(`${directory}/${name}`);
    }
    return new SnapshotFiles(fileSystem, directory);
  }

  /** Stores the state as of `index`, durably. */
  save(index: LogIndex, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    return this.#write(`state-${index}`, chunks);
  }

  /** Stores what the node itself replicates as of `index`, durably. */
  saveMark(index: LogIndex, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    return this.#write(`mark-${index}`, chunks);
  }

  /** @returns undefined if the snapshot of `index` is a whole state */
  async readMark(index: LogIndex): Promise<AsyncIterable<Uint8Array> | undefined> {
    const name = `mark-${index}`;
    return (await this.#fileSystem.exists(`${this.#directory}/${name}`)) ? this.#read(name) : undefined;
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
    await writeFramedFile(fileSystem, incomplete, chunks);
    await fileSystem.rename(incomplete, path);
    await fileSystem.syncDirectory(this.#directory);
    this.#outdated.delete(name);
  }

  async *#read(name: string): AsyncGenerator<Uint8Array, void, undefined> {
    this.#readers.set(name, (this.#readers.get(name) ?? 0) + 1);
    try {
      yield* readFramedFile(this.#fileSystem, `${this.#directory}/${name}`);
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
