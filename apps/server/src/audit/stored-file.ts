import { constants } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { type ChainPosition, positionOf } from './hash-chain.js';

/** The first line of a file. Its hash identifies the file, also after that is renamed, copied or compressed. */
export interface FirstLine extends ChainPosition {
  readonly time: string;
}

export interface Chunk {
  /** Whole lines, newest first. */
  readonly lines: readonly string[];
  /** Of the oldest of them, in the uncompressed text. */
  readonly offset: number;
  readonly bytes: number;
}

/** Other work of the member runs between two reads. */
const CHUNK_BYTES = 64 * 1024;
/** A longer line is skipped. */
const MAX_LINE_BYTES = 1024 * 1024;
/** gzip can only be read from its start, so this much of the text is kept from each pass. */
const WINDOW_BYTES = 9 * 1024 * 1024;
const NEWLINE = 10;

/** Reads one file of an audit log, plain or compressed with gzip. A damaged archive ends at the damage. */
export class StoredFile {
  /** The size on the disk. */
  readonly bytes: number;
  readonly #handle: FileHandle;
  readonly #isCompressed: boolean;
  #window: { readonly start: number; readonly piece: Buffer }[] = [];

  private constructor(handle: FileHandle, bytes: number, isCompressed: boolean) {
    this.#handle = handle;
    this.bytes = bytes;
    this.#isCompressed = isCompressed;
  }

  static async open(path: string): Promise<StoredFile> {
    // The log may be a named pipe.
    const handle = await open(path, constants.O_RDONLY | constants.O_NONBLOCK);
    try {
      const stats = await handle.stat();
      if (!stats.isFile()) throw new Error(`${path} is not a regular file`);
      return new StoredFile(handle, stats.size, path.endsWith('.gz'));
    } catch (error) {
      await handle.close();
      throw error;
    }
  }

  close(): Promise<void> {
    return this.#handle.close();
  }

  /** @returns `undefined` if there is no audit line near the start */
  async firstLine(): Promise<FirstLine | undefined> {
    let [rest, bytes] = ['', 0];
    for await (const piece of this.#text()) {
      const lines = (rest + piece.toString('latin1')).split('\n');
      rest = lines.pop()!;
      for (const line of lines) {
        const position = positionOf(line);
        if (position !== undefined) return { ...position, time: /^\{"time":"([^"]*)"/.exec(line)?.[1] ?? '' };
      }
      bytes += piece.length;
      if (bytes > WINDOW_BYTES) break;
    }
    return undefined;
  }

  async lastLine(): Promise<ChainPosition | undefined> {
    for await (const { lines } of this.backwards()) {
      const line = lines.find((each) => positionOf(each) !== undefined);
      if (line !== undefined) return positionOf(line);
    }
    return undefined;
  }

  /** Reads the lines before an offset, or all. */
  async *backwards(offset: number = Number.POSITIVE_INFINITY): AsyncGenerator<Chunk> {
    let buffer = Buffer.allocUnsafe(CHUNK_BYTES);
    for (let end = Math.min(offset, this.#isCompressed ? await this.#moveWindow(offset) : this.bytes); end > 0;) {
      const start = Math.max(0, end - buffer.length);
      const bytes = await this.#read(buffer, start, end);
      const first = start === 0 ? 0 : bytes.subarray(0, -1).indexOf(NEWLINE) + 1;
      const hasLineStart = start === 0 || first > 0;
      if (!hasLineStart && buffer.length < MAX_LINE_BYTES) {
        buffer = Buffer.allocUnsafe(2 * buffer.length);
        continue;
      }
      end = start + first;
      // Text after the last newline is still being written.
      const lines = hasLineStart ? bytes.toString('utf8', first).split('\n').slice(0, -1).reverse() : [];
      yield { lines, offset: end, bytes: bytes.length };
    }
  }

  async #read(buffer: Buffer, from: number, to: number): Promise<Buffer> {
    if (!this.#isCompressed) return buffer.subarray(0, (await this.#handle.read(buffer, 0, to - from, from)).bytesRead);
    if (from < this.#window[0]!.start) await this.#moveWindow(to);
    else await new Promise((resolve) => setImmediate(resolve));
    const overlapping = this.#window.filter(({ start, piece }) => start < to && start + piece.length > from);
    return Buffer.concat(overlapping.map(({ start, piece }) => piece.subarray(Math.max(0, from - start), to - start)));
  }

  /** @returns where the window ends, which is before `to` only if the text does */
  async #moveWindow(to: number): Promise<number> {
    this.#window = [];
    let end = 0;
    for await (const piece of this.#text()) {
      this.#window.push({ start: end, piece });
      end += piece.length;
      while (end - this.#window[0]!.start > WINDOW_BYTES) this.#window.shift();
      if (end >= to) break;
    }
    return end;
  }

  async *#text(): AsyncGenerator<Buffer> {
    if (!this.#isCompressed) return yield* this.#content();
    try {
      yield* pipeline(this.#content(), createGunzip({ chunkSize: CHUNK_BYTES }), () => undefined);
    } catch (error) {
      // The numbers of the lines show what a damaged archive lacks.
      if (!(error as NodeJS.ErrnoException).code?.startsWith('Z_')) throw error;
    }
  }

  async *#content(): AsyncGenerator<Buffer> {
    for (let at = 0; at < this.bytes;) {
      const { buffer, bytesRead } = await this.#handle.read(Buffer.allocUnsafe(CHUNK_BYTES), 0, CHUNK_BYTES, at);
      if (bytesRead === 0) return;
      at += bytesRead;
      yield buffer.subarray(0, bytesRead);
    }
  }
}
