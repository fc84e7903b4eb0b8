import { type File, messageOf } from '@kontiki/std';
import { FRAME_HEADER_BYTES, frameAt } from '../format/frame.js';
import { uint32At } from '../format/numbers.js';
import { parseSegmentName } from '../format/segment-name.js';
import {
  type CopiedPart,
  type CopyDependencies,
  type FileStart,
  hexDigest,
  LIST,
  READ_BYTES,
  START,
} from './format.js';
import { FrameChecker, type RunningChecksum } from './frame-checker.js';
import { SyncedWriter } from './synced-writer.js';

export type CopyResult =
  /** All files and their names are durable. `keptBytes` of them did not have to be sent. */
  | { readonly kind: 'complete'; readonly sizeBytes: number; readonly keptBytes: number }
  /** The stream has failed, or was damaged. What has arrived can be used by the next attempt. */
  | { readonly kind: 'interrupted'; readonly reason: string };

/** Enough for the names of a hundred thousand files. */
const MAX_RECORD_BYTES = 4 * 2 ** 20;

/** A fault of the stream, not of the disk. */
class Interruption extends Error {}

/** See `findCopiedParts`. */
export async function findParts(
  directory: string,
  { fileSystem, checksum, createHash }: CopyDependencies,
  signal?: AbortSignal,
): Promise<readonly CopiedPart[]> {
  if (!(await fileSystem.exists(directory))) return [];
  const buffer = new Uint8Array(READ_BYTES);
  async function* chunksOf(file: File, end: number): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < end; at += READ_BYTES) {
      signal?.throwIfAborted();
      yield buffer.subarray(0, await file.read(buffer.subarray(0, Math.min(READ_BYTES, end - at)), at));
    }
  }
  const parts: CopiedPart[] = [];
  for (const name of await fileSystem.list(directory)) {
    const file = await fileSystem.open(`${directory}/${name}`, 'read');
    try {
      const frames = new FrameChecker(checksum);
      for await (const chunk of chunksOf(file, await file.size())) if (!frames.add(chunk)) break;
      const hash = createHash();
      for await (const chunk of chunksOf(file, frames.validBytes)) hash.update(chunk);
      if (frames.validBytes > 0) parts.push({ name, bytes: frames.validBytes, hash: hexDigest(hash) });
    } finally {
      await file.close();
    }
  }
  return parts;
}

/** See `storeCopy`. */
export async function receiveCopy(
  directory: string,
  parts: readonly CopiedPart[],
  chunks: AsyncIterable<Uint8Array>,
  { fileSystem, checksum }: Omit<CopyDependencies, 'createHash'>,
): Promise<CopyResult> {
  const stream = new CopyStream(chunks, checksum);
  const writer = new SyncedWriter();
  const total = { sizeBytes: 0, keptBytes: 0 };
  try {
    const names = await stream.record(LIST);
    if (!isFileList(names)) throw new Interruption('the list of files is invalid');
    await fileSystem.makeDirectory(directory);
    const present = new Set(await fileSystem.list(directory));
    for (const name of present) if (!names.includes(name)) await fileSystem.remove(`${directory}/${name}`);
    for (const name of names) {
      const { sizeBytes, kept } = (await stream.record(START)) as FileStart;
      const part = parts.find((each) => each.name === name);
      if (kept !== undefined && (kept.bytes !== part?.bytes || kept.hash !== part.hash)) {
        throw new Interruption(`the sender continues ${name} behind bytes that are not here`);
      }
      const frames = new FrameChecker(checksum, kept?.bytes);
      total.sizeBytes += sizeBytes;
      total.keptBytes += frames.validBytes;
      const file = await fileSystem.open(`${directory}/${name}`, present.has(name) ? 'write' : 'create');
      writer.start(file, frames.validBytes);
      try {
        if (present.has(name)) await file.truncate(frames.validBytes);
        for (let left = sizeBytes - frames.validBytes, isSound = true; left > 0 && isSound;) {
          const chunk = await stream.next(left);
          isSound = frames.add(chunk);
          left -= chunk.length;
          await writer.add(chunk);
        }
        if (frames.validBytes !== sizeBytes) {
          throw new Interruption(`${name} was damaged in transit at byte ${frames.validBytes}`);
        }
      } finally {
        // Also after an interruption. A failure of the disk replaces that error.
        await writer.flush().finally(() => file.close());
      }
    }
    await stream.end();
    await fileSystem.syncDirectory(directory);
    return { kind: 'complete', ...total };
  } catch (error) {
    if (error instanceof Interruption) return { kind: 'interrupted', reason: error.message };
    throw error;
  } finally {
    stream.close();
  }
}

function isFileList(names: unknown): names is readonly string[] {
  const isSegment = (name: unknown): boolean => typeof name === 'string' && parseSegmentName(name) !== undefined;
  return Array.isArray(names) && names.length > 0 && names.every(isSegment) && new Set(names).size === names.length;
}

/** Reads the stream of a copy. Its methods throw only {@link Interruption}. */
class CopyStream {
  readonly #chunks: AsyncIterator<Uint8Array>;
  readonly #checksum: RunningChecksum;
  #rest: Uint8Array = new Uint8Array(0);

  constructor(chunks: AsyncIterable<Uint8Array>, checksum: RunningChecksum) {
    this.#chunks = chunks[Symbol.asyncIterator]();
    this.#checksum = checksum;
  }

  /** @returns at least one byte, valid until the next call */
  async next(maxBytes: number): Promise<Uint8Array> {
    if (!(await this.#hasMore())) throw new Interruption('the files are incomplete');
    const chunk = this.#rest.subarray(0, maxBytes);
    this.#rest = this.#rest.subarray(chunk.length);
    return chunk;
  }

  async record(kind: number): Promise<unknown> {
    const header = await this.#fill(new Uint8Array(FRAME_HEADER_BYTES), 0);
    const bytes = new Uint8Array(FRAME_HEADER_BYTES + Math.min(uint32At(header, 4), MAX_RECORD_BYTES));
    bytes.set(header);
    const frame = frameAt(await this.#fill(bytes, FRAME_HEADER_BYTES), 0, this.#checksum);
    if (frame?.kind !== kind) throw new Interruption('the description of a file was damaged in transit');
    return JSON.parse(new TextDecoder().decode(bytes.subarray(frame.start)));
  }

  async end(): Promise<void> {
    if (await this.#hasMore()) throw new Interruption('bytes follow the last file');
  }

  close(): void {
    // Not awaited: the stream may hang.
    this.#chunks.return?.().catch(() => {});
  }

  async #fill(bytes: Uint8Array, from: number): Promise<Uint8Array> {
    for (let at = from; at < bytes.length;) {
      const chunk = await this.next(bytes.length - at);
      bytes.set(chunk, at);
      at += chunk.length;
    }
    return bytes;
  }

  async #hasMore(): Promise<boolean> {
    while (this.#rest.length === 0) {
      const { done, value } = await this.#chunks.next().catch((error: unknown) => {
        throw new Interruption(messageOf(error), { cause: error });
      });
      if (done === true) return false;
      this.#rest = value;
    }
    return true;
  }
}
