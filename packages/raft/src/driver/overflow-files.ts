import type { File, FileSystem, Logger } from '@kontiki/std';
import { RaftError } from '../errors.js';
import { limitBytes } from '../log/log-reader.js';
import { type Entry, entryBytes, type LogIndex, type Term } from '../types.js';
import { type Chunk, createChunk, decodeChunk, encodeChunk } from './overflow-chunk.js';
import type { ReleasableOverflow } from './ports.js';

/** Entries are read so many bytes at a time. A read blocks the thread. */
const CHUNK_BYTES = 256 * 1024;
/** The limit is divided into this many files. */
const FILES = 64;
/** The part of the limit that is kept although no follower is known to need it. */
const SPARE_FRACTION = 1 / 8;
/** An entry is also written to the log and to the state machine. */
const COPIES_ON_DISK = 3;

interface Segment {
  readonly path: string;
  readonly chunks: Chunk[];
  bytes: number;
  /** Written since the last fsync was requested. */
  unsyncedBytes: number;
  file?: File;
}

export interface OverflowFilesOptions {
  /** Its writes must fail on a full disk, and not wait. */
  readonly fileSystem: FileSystem;
  /** Must exist. The caller must remove the files that a crash has left in it. */
  readonly directory: string;
  /** The name of each file. Default: its number. */
  readonly nameOf?: (number: number) => string;
  /** The limit of all files at this moment. Beyond it, the oldest entries are dropped. */
  readonly maxBytes: () => number;
  /** If more than this waits in memory for the disk, all entries are given up. Default 32 MiB. */
  readonly maxUnwrittenBytes?: number;
  /** If set, the files take at most half of the space that would be free without them, after deducting this. */
  readonly reserveBytes?: number;
  /** If set, a file is synced after so many bytes, so that the system does not write gigabytes at once. */
  readonly syncBytes?: number;
  readonly logger: Logger;
}

/**
 * Applied entries in temporary files. A failed write costs these entries, and nothing else.
 *
 * Invariants: the chunks of the segments are the entries `[first, last]`; one write runs at a time, and none waits for
 * an fsync or a removal.
 */
export class OverflowFiles implements ReleasableOverflow {
  first: LogIndex = 1;
  last: LogIndex = 0;
  readonly #options: OverflowFilesOptions;
  readonly #segments: Segment[] = [];
  readonly #queues = { writes: Promise.resolve(), background: Promise.resolve() };
  #termBefore: Term = 0;
  #bytes = 0;
  #unwrittenBytes = 0;
  #created = 0;
  #hasWarned = false;

  /** Creates a directory that is for these files alone, or empties it. */
  static async open(options: OverflowFilesOptions): Promise<OverflowFiles> {
    const { fileSystem, directory } = options;
    await fileSystem.makeDirectory(directory);
    const left = await fileSystem.list(directory);
    const files = new OverflowFiles(options);
    // The start does not wait for that.
    for (const name of left) files.#enqueue('writes', () => fileSystem.remove(`${directory}/${name}`));
    return files;
  }

  /** Does not touch the disk before entries are added. */
  constructor(options: OverflowFilesOptions) {
    this.#options = options;
  }

  term(index: LogIndex): Term | undefined {
    return index === this.first - 1 ? this.#termBefore : this.#find(index)?.chunk.term;
  }

  /** Returns entries of one chunk only. Throws RaftError STORAGE_FAILED. */
  entries(start: LogIndex, end: LogIndex, maxBytes: number): readonly Entry[] {
    if (start >= end) return [];
    const { segment, chunk } = this.#find(start)!;
    const entries = chunk.unwritten ?? this.#read(segment, chunk);
    return limitBytes(entries.slice(start - chunk.first, end - chunk.first), maxBytes, entryBytes);
  }

  add(entries: readonly Entry[], termBefore: Term, needed: LogIndex): void {
    const { maxUnwrittenBytes = 32 * 1024 * 1024 } = this.#options;
    const maxBytes = this.#options.maxBytes();
    const { index } = entries[0]!;
    const isDiskBehind = this.#unwrittenBytes > maxUnwrittenBytes;
    if (index !== this.last + 1 || isDiskBehind) {
      this.#clear();
      [this.first, this.last, this.#termBefore] = [index, index - 1, termBefore];
    }
    if (isDiskBehind) return this.#warn('the disk is too slow');
    for (let at = 0; at < entries.length;) {
      const start = at;
      const { term } = entries[at]!;
      for (let bytes = 0; entries[at]?.term === term && bytes < CHUNK_BYTES; at++) bytes += entryBytes(entries[at]!);
      this.#addChunk(entries.slice(start, at), maxBytes / FILES);
    }
    this.#trim(needed, maxBytes * SPARE_FRACTION, maxBytes);
  }

  release(needed: LogIndex): void {
    this.#trim(needed, 0, this.#options.maxBytes());
  }

  /** Removes the files. */
  async close(): Promise<void> {
    this.#clear();
    await this.#queues.writes;
    await this.#queues.background;
  }

  #find(index: LogIndex): { readonly segment: Segment; readonly chunk: Chunk } | undefined {
    if (index < this.first || index > this.last) return undefined;
    const segment = this.#segments.find(({ chunks }) => chunks.at(-1)!.last >= index)!;
    return { segment, chunk: segment.chunks.find(({ last }) => last >= index)! };
  }

  #read({ path, file }: Segment, chunk: Chunk): readonly Entry[] {
    try {
      const bytes = new Uint8Array(chunk.length);
      file!.readNow(bytes, chunk.position);
      return decodeChunk(chunk, bytes);
    } catch (cause) {
      throw new RaftError('STORAGE_FAILED', `cannot read ${path}`, { cause });
    }
  }

  #addChunk(entries: readonly Entry[], fileBytes: number): void {
    const { directory, nameOf = String } = this.#options;
    if ((this.#segments.at(-1)?.bytes ?? fileBytes) >= fileBytes) {
      this.#segments.push({ path: `${directory}/${nameOf(++this.#created)}`, chunks: [], bytes: 0, unsyncedBytes: 0 });
    }
    const segment = this.#segments.at(-1)!;
    const chunk = createChunk(entries, segment.bytes);
    segment.chunks.push(chunk);
    segment.bytes += chunk.length;
    this.#bytes += chunk.length;
    this.#unwrittenBytes += chunk.length;
    this.last = chunk.last;
    this.#enqueue('writes', async () => {
      try {
        if (chunk.unwritten !== undefined && this.#segments.includes(segment)) await this.#write(segment, fileBytes);
      } finally {
        this.#unwrittenBytes -= chunk.length;
      }
    });
  }

  /** Writes all chunks that wait: one for each event-loop iteration would be slower than entries are applied. */
  async #write(segment: Segment, fileBytes: number): Promise<void> {
    const { fileSystem, syncBytes = Number.POSITIVE_INFINITY } = this.#options;
    if (segment.file === undefined) await this.#checkSpace(fileBytes);
    const file = (segment.file ??= await fileSystem.open(segment.path, 'create'));
    const chunks = segment.chunks.filter(({ unwritten }) => unwritten !== undefined);
    await file.write(chunks.flatMap(encodeChunk), chunks[0]!.position);
    for (const chunk of chunks) {
      chunk.unwritten = undefined;
      segment.unsyncedBytes += chunk.length;
    }
    if (segment.unsyncedBytes < syncBytes) return;
    segment.unsyncedBytes = 0;
    this.#enqueue('background', async () => (this.#segments.includes(segment) ? file.datasync() : undefined));
  }

  /** @throws Error if another file of this size would take too much */
  async #checkSpace(fileBytes: number): Promise<void> {
    const { fileSystem, directory, reserveBytes } = this.#options;
    if (reserveBytes === undefined) return;
    const availableBytes = (await fileSystem.availableBytes?.(directory)) ?? Number.POSITIVE_INFINITY;
    if (this.#bytes + fileBytes <= availableBytes - COPIES_ON_DISK * fileBytes - reserveBytes) return;
    throw new Error(`they take ${this.#bytes} bytes, and the disk has only ${availableBytes} bytes left`);
  }

  /** Drops the oldest files: beyond `spareBytes` those that end before `needed`, and beyond `maxBytes` any. */
  #trim(needed: LogIndex, spareBytes: number, maxBytes: number): void {
    const isSpare = (): boolean => this.#bytes > spareBytes && this.#segments[0]!.chunks.at(-1)!.last < needed;
    while (this.#bytes > maxBytes || isSpare()) this.#dropFirst();
  }

  #dropFirst(): void {
    const segment = this.#segments.shift()!;
    const { last, term } = segment.chunks.at(-1)!;
    [this.first, this.#termBefore] = [last + 1, term];
    this.#bytes -= segment.bytes;
    const remove = async (): Promise<void> =>
      segment.file?.close().finally(() => this.#options.fileSystem.remove(segment.path));
    // After a write to it that is in progress.
    this.#enqueue('writes', async () => this.#enqueue('background', remove));
  }

  #clear(): void {
    while (this.#segments.length > 0) this.#dropFirst();
  }

  #enqueue(queue: 'writes' | 'background', operation: () => Promise<void>): void {
    this.#queues[queue] = this.#queues[queue].then(operation).catch((error: unknown) => {
      this.#clear();
      this.#warn(String(error));
    });
  }

  #warn(error: string): void {
    if (this.#hasWarned) return;
    this.#hasWarned = true;
    this.#options.logger.warn('cannot keep entries for members that are behind', { error });
  }
}
