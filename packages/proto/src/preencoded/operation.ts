/**
 * Log entries of puts, deletes and transactions, encoded without copying the request into a message. The
 * bytes are those of an `InternalRaftRequest` with one operation, as the caller encoded it, and a header with an id
 * and, if authentication is enabled, the proposer.
 *
 * ```text
 * 22 | 2a | 32   <length> <put, deleteRange or txn>     a2 06   <length> 08 <id> [12 <length> <user>] [18 <auth revision>]
 * ```
 */
import { MAX_VARINT_BYTES, varint64Size, writeVarint, writeVarint64 } from '@kontiki/std';
import { InternalRaftRequestTag, RequestHeaderTag } from '../gen/tags.js';
import { utf8Length, writeUtf8 } from '../wire/utf8.js';
import { bytesFieldBytes, numberFieldBytes, putFieldHead, putNumberField } from './fields.js';

export type EncodedOperation = 'put' | 'deleteRange' | 'txn';

/** The authenticated user who has made a request, and the auth revision at which it was authenticated. */
export interface Proposer {
  readonly user: string;
  readonly revision: number;
}

const TAGS = {
  put: InternalRaftRequestTag.put,
  deleteRange: InternalRaftRequestTag.deleteRange,
  txn: InternalRaftRequestTag.txn,
} as const;

/** Tag and length of the request, tag and length of the header, and the tag of the id with its value. */
const MAX_OVERHEAD_BYTES = 1 + 5 + 2 + 5 + 1 + MAX_VARINT_BYTES;
/** Tag and length of the user, and the tag of the auth revision with its value. */
const MAX_PROPOSER_OVERHEAD_BYTES = 1 + 5 + 1 + MAX_VARINT_BYTES;

/** The room that {@link writeOperation} needs at most. */
export function maxEntryBytes(bodyBytes: number, by?: Proposer): number {
  return MAX_OVERHEAD_BYTES + bodyBytes + (by === undefined ? 0 : MAX_PROPOSER_OVERHEAD_BYTES + 3 * by.user.length);
}

/**
 * Writes an entry to `target`.
 * @param body   the encoded request
 * @param idLow  lower 32 bits of the id, unsigned; `idHigh` has the upper ones
 * @returns the end offset
 */
export function writeOperation(
  target: Uint8Array,
  start: number,
  operation: EncodedOperation,
  body: Uint8Array,
  idLow: number,
  idHigh: number,
  by?: Proposer,
): number {
  const userBytes = by === undefined ? 0 : utf8Length(by.user);
  const revision = by?.revision ?? 0;
  const headerBytes =
    1 + varint64Size(idLow, idHigh) + (userBytes === 0 ? 0 : bytesFieldBytes(userBytes)) + numberFieldBytes(revision);
  let at = putFieldHead(target, start, TAGS[operation], body.length);
  if (target.buffer !== body.buffer || target.byteOffset + at !== body.byteOffset) target.set(body, at);
  at = writeVarint(target, at + body.length, InternalRaftRequestTag.header);
  at = writeVarint(target, at, headerBytes);
  target[at] = RequestHeaderTag.ID;
  at = writeVarint64(target, at + 1, idLow, idHigh);
  if (userBytes > 0) {
    at = putFieldHead(target, at, RequestHeaderTag.username, userBytes);
    at += writeUtf8(by!.user, target, at);
  }
  return putNumberField(target, at, RequestHeaderTag.authRevision, revision);
}
