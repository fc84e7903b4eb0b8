/**
 * Between members of Kontiki, a snapshot is the files of the database. Each attempt takes two requests:
 *
 * ```
 * POST /raft/snapshot/offer    no body; the offer in a header     200 with the parts that the receiver has, as JSON
 * POST /raft/snapshot/files    as in snapshot-stream.ts           204
 * ```
 *
 * etcd and earlier releases know neither path. So they answer the offer with 404, and cannot take the files for a file of etcd, even if one of
 * them has replaced the receiver between the two requests.
 */
import type { IncomingHttpHeaders } from 'node:http';
import { PeerError } from '../errors.js';

export interface FilesOffer {
  /** Version of the contents. */
  readonly format: number;
  /** Approximate. */
  readonly sizeBytes: number;
}

/** The beginning of a file. */
export interface FilePart {
  readonly name: string;
  readonly bytes: number;
  readonly hash: string;
}

export const OFFER_PATH = '/raft/snapshot/offer';
export const FILES_PATH = '/raft/snapshot/files';
/** Enough for the parts of tens of thousands of files. */
export const MAX_PARTS_BYTES: number = 4 * 2 ** 20;

const OFFER_HEADER = 'X-Kontiki-Snapshot-Offer';

export function offerHeaders({ format, sizeBytes }: FilesOffer): Record<string, string> {
  return { [OFFER_HEADER]: `format=${format}, bytes=${sizeBytes}` };
}

/** @returns undefined if the header is missing, or has another form */
export function parseOffer(headers: IncomingHttpHeaders): FilesOffer | undefined {
  const match = /^format=(\d{1,9}), bytes=(\d{1,15})$/.exec(String(headers[OFFER_HEADER.toLowerCase()]));
  return match === null ? undefined : { format: Number(match[1]), sizeBytes: Number(match[2]) };
}

export function encodeParts(parts: readonly FilePart[]): string {
  return JSON.stringify({ parts });
}

/** @throws PeerError MALFORMED_FRAME */
export function parseParts(body: string): readonly FilePart[] {
  try {
    const { parts } = JSON.parse(body) as { readonly parts: readonly FilePart[] };
    const isValid = ({ name, bytes, hash }: FilePart): boolean =>
      typeof name === 'string' && Number.isSafeInteger(bytes) && bytes >= 0 && typeof hash === 'string';
    if (parts.every(isValid)) return parts;
  } catch {
    // Reported below.
  }
  throw new PeerError('MALFORMED_FRAME', 'the response to the offer of a snapshot is invalid');
}
