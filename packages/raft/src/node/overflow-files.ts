import type { File, FileSystem, Logger } from '@kontiki/std';
import type { LogOverflow } from '../driver/ports.js';
import { RaftError } from '../errors.js';
import { limitBytes } from '../log/log-reader.js';
import { type Entry, entryBytes, type LogIndex, type Term } from '../types.js';
import { ByteReader, ByteWriter } from './bytes.js';
import { readEntry, writeEntry } from './encode-types.js';
import { FrameReader, frame } from './frames.js';

/** Entries are written and read so many bytes at a time. A read blocks the thread. */
const CHUNK_BYTES = 256 * 1024;
/** If more than this waits for the disk, all entries are given up. */
const MAX_UNWRITTEN_BYTES = 32 * 1024 * 1024;
/** The limit is divided into this many files. */
const FILES = 64;
/** The part of the limit that is kept although no follower is known to need it. */
const SPARE_FRACTION = 1 / 8;

/** One frame with entries of one term. */
interface Chunk {
  readonly first: LogIndex;
  readonly last: LogIndex;
  readonly term: Term;
  readonly position: number;
  readonly length: number;
  /** Until it is in the file. */
  unwritten: Uint8Array | undefined;
}

interface Segment {
  readonly path: string;
  readonly chunks: Chunk[];
  bytes: number;
  file?: File;
}

export interface OverflowFilesOptions {
  readonly fileSystem: FileSystem;
  /** For these files alone. */
  readonly directory: string;
  readonly maxBytes: number;
  readonly logger: Logger;
}

/**
 * Applied entries in temporary files, which are never synced, and removed at the end and at the next start.
 *
 * Invariants: the chunks of the segments are the entries `[first, last]`; one operation on the files runs at a time.
 */
export class OverflowFiles implements LogOverflow {
  first: LogIndex = 1;
  last: LogIndex = 0;
  readonly #options: OverflowFilesOptions;
  readonly #segments: Segment[] = [];
  #termBefore: Term = 0;
  #bytes = 0;
  #unwrittenBytes = 0;
  #created = 0;
  #working: Promise<void> = Promise.resolve();
  #hasWarned = false;

  static async open(options: OverflowFilesOptions): Promise<OverflowFiles> {
    const { fileSystem, directory } = options;
    await fileSystem.makeDirectory(directory);
    const left = await fileSystem.list(directory);
    const files = new OverflowFiles(options);
    // The start does not wait for that.
    for (const name of left) files.#enqueue(() => fileSystem.remove(`${directory}/${name}`));
    return files;
  }

  private constructor(options: OverflowFilesOptions) {
    this.#options = options;
  }

  term(index: LogIndex): Term | undefined {
    return index === this.first - 1 ? this.#termBefore : this.#find(index)?.chunk.term;
  }

  /** Returns entries of one chunk only. Throws RaftError STORAGE_FAILED. */
  entries(start: LogIndex, end: LogIndex, maxBytes: number): readonly Entry[] {
    if (start >= end) return [];
    const { segment, chunk } = this.#find(start)!;
    try {
      const bytes = chunk.unwritten ?? new Uint8Array(chunk.length);
      if (chunk.unwritten === undefined) segment.file!.readNow(bytes, chunk.position);
      const [content] = new FrameReader(chunk.length).read(bytes);
      const from = new ByteReader(content!);
      const entries = Array.from({ length: Math.min(chunk.last + 1, end) - chunk.first }, () => readEntry(from));
      return limitBytes(entries.slice(start - chunk.first), maxBytes, entryBytes);
    } catch (cause) {
      throw new RaftError('STORAGE_FAILED', `cannot read ${segment.path}`, { cause });
    }
  }

  add(entries: readonly Entry[], termBefore: Term, needed: LogIndex): void {
    const { maxBytes } = this.#options;
    const { index } = entries[0]!;
    if (index !== this.last + 1 || this.#unwrittenBytes > MAX_UNWRITTEN_BYTES) {
      this.#clear();
      [this.first, this.last, this.#termBefore] = [index, index - 1, termBefore];
      if (this.#unwrittenBytes > MAX_UNWRITTEN_BYTES) return;
    }
    for (let at = 0; at < entries.length; ) {
      const { index: first, term } = entries[at]!;
      const to = new ByteWriter();
      for (let bytes = 0; entries[at]?.term === term && bytes < CHUNK_BYTES; at++) {
        writeEntry(to, entries[at]!);
        bytes += entryBytes(entries[at]!);
      }
      this.#addChunk({ first, last: entries[at - 1]!.index, term }, frame(to.finish()));
    }
    const isSpare = (): boolean =>
      this.#bytes > maxBytes * SPARE_FRACTION && this.#segments[0]!.chunks.at(-1)!.last < needed;
    while (this.#bytes > maxBytes || isSpare()) this.#dropFirst();
  }

  async close(): Promise<void> {
    this.#clear();
    await this.#working;
  }

  #find(index: LogIndex): { readonly segment: Segment; readonly chunk: Chunk } | undefined {
    if (index < this.first || index > this.last) return undefined;
    const segment = this.#segments.find(({ chunks }) => chunks.at(-1)!.last >= index)!;
    return { segment, chunk: segment.chunks.find(({ last }) => last >= index)! };
  }

  #addChunk(range: Pick<Chunk, 'first' | 'last' | 'term'>, bytes: Uint8Array): void {
    const { fileSystem, directory, maxBytes } = this.#options;
    if ((this.#segments.at(-1)?.bytes ?? maxBytes) >= maxBytes / FILES) {
      this.#segments.push({ path: `${directory}/${++this.#created}`, chunks: [], bytes: 0 });
    }
    const segment = this.#segments.at(-1)!;
    const chunk: Chunk = { ...range, position: segment.bytes, length: bytes.length, unwritten: bytes };
    segment.chunks.push(chunk);
    segment.bytes += chunk.length;
    this.#bytes += chunk.length;
    this.#unwrittenBytes += chunk.length;
    this.last = chunk.last;
    this.#enqueue(async () => {
      try {
        if (!this.#segments.includes(segment)) return;
        segment.file ??= await fileSystem.open(segment.path, 'create');
        await segment.file.write([chunk.unwritten!], chunk.position);
        chunk.unwritten = undefined;
      } finally {
        this.#unwrittenBytes -= chunk.length;
      }
    });
  }

  #dropFirst(): void {
    const segment = this.#segments.shift()!;
    const { last, term } = segment.chunks.at(-1)!;
    [this.first, this.#termBefore] = [last + 1, term];
    this.#bytes -= segment.bytes;
    this.#enqueue(async () => {
      if (segment.file === undefined) return;
      await segment.file.close();
      await this.#options.fileSystem.remove(segment.path);
    });
  }

  #clear(): void {
    while (this.#segments.length > 0) this.#dropFirst();
  }

  /** A failure costs the entries, and nothing else. */
  #enqueue(operation: () => Promise<void>): void {
    this.#working = this.#working.then(operation).catch((error: unknown) => {
      this.#clear();
      if (this.#hasWarned) return;
      this.#hasWarned = true;
      this.#options.logger.warn('cannot keep entries for members that are behind', { error: String(error) });
    });
  }
}
