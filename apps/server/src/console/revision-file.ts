import { createHash } from 'node:crypto';
import { constants } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import type { SavedRevisions } from './revision-record.js';

const FORMAT = 'kontiki-revisions 1';
const MAX_BYTES = 128 * 1024;

/**
 * Three lines: the format, a SHA-256 hash, and the JSON that it covers. Anything after them is ignored. The file is
 * overwritten in place, because a temporary file would make `cp` and `tar` of a running member fail. It is never
 * synced: if it is torn, times and authors are unknown.
 */
export class RevisionFile {
  readonly #file: FileHandle;

  private constructor(file: FileHandle) {
    this.#file = file;
  }

  /** @param snap  the member's directory `member/snap` */
  static async open(snap: string): Promise<RevisionFile> {
    return new RevisionFile(await open(`${snap}/kontiki-revisions`, constants.O_RDWR | constants.O_CREAT, 0o600));
  }

  /** @returns `undefined` if it is new, damaged or of another format */
  async read(): Promise<SavedRevisions | undefined> {
    const { buffer, bytesRead } = await this.#file.read(Buffer.alloc(MAX_BYTES), 0, MAX_BYTES, 0);
    const [format, hash, json = ''] = buffer.toString('utf8', 0, bytesRead).split('\n', 3);
    return format === FORMAT && hash === hashOf(json) ? (JSON.parse(json) as SavedRevisions) : undefined;
  }

  async write(saved: SavedRevisions): Promise<void> {
    const json = JSON.stringify(saved);
    await this.#file.write(`${FORMAT}\n${hashOf(json)}\n${json}\n`, 0);
  }

  close(): Promise<void> {
    return this.#file.close();
  }
}

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
