import type { File } from '@kontiki/std';
import type { ManifestEntry } from '../format/manifest.js';
import { printSegmentName, type SegmentName } from '../format/segment-name.js';
import { type BackendLocation, pathIn } from '../location.js';
import { type LastFile, readLastFile } from './last-file.js';

export interface OpenLastFile extends LastFile {
  readonly name: SegmentName;
  readonly file: File;
}

/** Closes all opened files if one of them is corrupt. */
export class OpenFiles {
  readonly #location: BackendLocation;
  readonly #files = new Set<File>();

  constructor(location: BackendLocation) {
    this.#location = location;
  }

  async open(name: string, mode: 'read' | 'write'): Promise<File> {
    const file = await this.#location.fileSystem.open(pathIn(this.#location, name), mode);
    this.#files.add(file);
    return file;
  }

  /** Reads the content of a possible last file. @returns undefined, and closes it, if it has no commit */
  async readLast(
    name: SegmentName,
    path: string = printSegmentName(name),
    isUsable?: (manifest: readonly ManifestEntry[]) => boolean,
  ): Promise<OpenLastFile | undefined> {
    const file = await this.open(path, 'write');
    const content = await readLastFile(file, this.#location.checksum, isUsable);
    if (content !== undefined) return { ...content, name, file };
    this.#files.delete(file);
    await file.close();
    return undefined;
  }

  async close(): Promise<void> {
    for (const file of this.#files) await file.close();
    this.#files.clear();
  }
}
