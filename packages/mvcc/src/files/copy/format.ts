/*
 * A copy of a backend, as one stream of bytes:
 *
 *   list frame                        the names of all files
 *   for each file: start frame        what the receiver has of it already, and its size
 *                  the other bytes    frames, as in the file
 *
 * The bodies of both frames are JSON. So every byte of the stream is covered by the checksum of a frame.
 */
import type { FileSystem } from '@kontiki/std';
import { createFrame } from '../format/frame.js';
import type { RunningChecksum } from './frame-checker.js';

/** Must change with this stream, and whenever a release writes files that the one before cannot read. */
export const COPY_FORMAT = 1;

export const LIST = 64;
export const START = 65;

/** Size of one read of a file. */
export const READ_BYTES: number = 512 * 1024;

/** The beginning of a file that the receiver has from an interrupted copy. It ends with a whole frame. */
export interface CopiedPart {
  readonly name: string;
  readonly bytes: number;
  /** Hexadecimal. Files of different backends have the same names, so only their content identifies them. */
  readonly hash: string;
}

/** The body of a start frame. */
export interface FileStart {
  readonly sizeBytes: number;
  /** Absent if the whole file follows. */
  readonly kept?: CopiedPart;
}

/** An incremental cryptographic hash. Both ends of a copy must use the same kind. */
export interface CopyHash {
  update(bytes: Uint8Array): void;
  digest(): Uint8Array;
}

export interface CopyDependencies {
  readonly fileSystem: FileSystem;
  readonly checksum: RunningChecksum;
  createHash(): CopyHash;
}

export function encodeRecord(kind: number, body: unknown, checksum: RunningChecksum): Uint8Array {
  return createFrame(kind, new TextEncoder().encode(JSON.stringify(body)), checksum);
}

export function hexDigest(hash: CopyHash): string {
  return hash.digest().toHex();
}
