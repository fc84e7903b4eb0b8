/* Copies a backend to another machine as its own files, without decoding a version. */
import type { Clock, FileSystem } from '@kontiki/std';
import { crc32 as checksum } from '@kontiki/std/node';
import type { CopiedPart, CopyHash } from '../files/copy/format.js';
import { type CopyResult, findParts, receiveCopy } from '../files/copy/receive-copy.js';
import { sendCopy } from '../files/copy/send-copy.js';
import type { ReadView } from '../files/reading/read-view.js';

export interface CopyOptions {
  readonly fileSystem: FileSystem;
  /** Identifies what an interrupted copy has left. Must be the same at both ends, such as SHA-256. */
  createHash(): CopyHash;
}

/**
 * Streams the files of a backend with the content of a view, which must be held until the end. Throws `CORRUPT` for a damaged file.
 * @param options.parts  from {@link findCopiedParts} of the receiver. Those that the files begin with are left out
 * @returns chunks that are valid until the next one is requested. Each takes at most one read; it is empty while parts are compared
 */
export function streamCopy(
  view: ReadView,
  options: CopyOptions & { readonly clock: Clock; readonly parts: readonly CopiedPart[] },
): AsyncGenerator<Uint8Array, void, undefined> {
  return sendCopy(view, options.parts, { ...options, checksum });
}

/** Reads and checks what interrupted calls of {@link storeCopy} have left in a directory, which need not exist. */
export function findCopiedParts(
  directory: string,
  options: CopyOptions & { readonly signal?: AbortSignal },
): Promise<readonly CopiedPart[]> {
  return findParts(directory, { ...options, checksum }, options.signal);
}

/**
 * Checks and stores the chunks of {@link streamCopy}. The directory must be used for nothing else, and is a backend only once the result is
 * `complete`. Throws errors of the file system: then the directory must be removed, because a failed fsync leaves no trace in it.
 * @param options.parts  as they were given to the sender
 */
export function storeCopy(
  chunks: AsyncIterable<Uint8Array>,
  options: { readonly fileSystem: FileSystem; readonly directory: string; readonly parts: readonly CopiedPart[] },
): Promise<CopyResult> {
  return receiveCopy(options.directory, options.parts, chunks, { fileSystem: options.fileSystem, checksum });
}
