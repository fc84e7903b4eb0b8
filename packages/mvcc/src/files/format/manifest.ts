/*
 * The complete files of a backend. Every commit has a manifest, so that missing files are detected when the backend is opened:
 *
 *   number of files | for each: first number | last number | rewrites | size | checksum of its footer, 4 bytes      varints
 *
 * An empty manifest repeats the previous one. Releases without manifests skip these frames, and write commits without them.
 */
import { writeVarint } from '@kontiki/std';
import { type Checksum, createFrame, type Frame, MANIFEST } from './frame.js';
import { putUint32, uint32At, VARINT_MAX_BYTES, VarintCursor } from './numbers.js';
import type { SegmentName } from './segment-name.js';

const CHECKSUM_BYTES = 4;
const ENTRY_BYTES_MAX = 4 * VARINT_MAX_BYTES + CHECKSUM_BYTES;

export interface ManifestEntry {
  readonly name: SegmentName;
  readonly sizeBytes: number;
  /** Identifies the file: no two have the same. */
  readonly footerChecksum: number;
}

/** @param files  all complete files, in order; undefined if they are those of the previous manifest */
export function encodeManifest(files: readonly ManifestEntry[] | undefined, checksum: Checksum): Uint8Array {
  if (files === undefined) return createFrame(MANIFEST, new Uint8Array(0), checksum);
  const body = new Uint8Array(VARINT_MAX_BYTES + files.length * ENTRY_BYTES_MAX);
  let at = writeVarint(body, 0, files.length);
  for (const { name, sizeBytes, footerChecksum } of files) {
    for (const number of [name.first, name.last, name.rewrites, sizeBytes]) at = writeVarint(body, at, number);
    putUint32(body, at, footerChecksum);
    at += CHECKSUM_BYTES;
  }
  return createFrame(MANIFEST, body.subarray(0, at), checksum);
}

/** @returns undefined if the files are those of the previous manifest */
export function decodeManifest(bytes: Uint8Array, { start, end }: Frame): readonly ManifestEntry[] | undefined {
  if (start === end) return undefined;
  const reader = new VarintCursor(bytes, start);
  return Array.from({ length: reader.next() }, () => {
    const name = { first: reader.next(), last: reader.next(), rewrites: reader.next() };
    const sizeBytes = reader.next();
    const footerChecksum = uint32At(bytes, reader.at);
    reader.at += CHECKSUM_BYTES;
    return { name, sizeBytes, footerChecksum };
  });
}
