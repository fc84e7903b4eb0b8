/**
 * A hand-written codec for the messages without entries that members exchange for every commit and every linearizable
 * read. A caller waits for each of them, and the generated code takes several times as long.
 */

import { putFieldHead, raft } from '@kontiki/proto';
import { MessageTag } from '@kontiki/proto/tags';
import type { Message } from '@kontiki/raft';
import { bigVarintSize, EMPTY, VarintReader, varintSize, writeBigVarint } from '@kontiki/std';

const TYPES = raft.MessageType;

const varint = new VarintReader();

/** Maximum size without the context: eleven tags, three ids, five numbers, a type and a boolean. */
const MAX_BYTES = 11 + 3 * 10 + 5 * 8 + 2;
/** More than a cluster has members. */
const MAX_IDS = 64;

/** The varints of member ids, which are random numbers of 64 bits. */
const idBytes = new Map<bigint, Uint8Array>();

/**
 * Encodes a message as raftpb.Message.
 * @param start  number of bytes that stay free at the beginning
 * @returns undefined for messages of other types
 */
export function encodeShortMessage(message: Message, start: number): Uint8Array | undefined {
  switch (message.type) {
    case 'appendReply': {
      const { index, reject, hintIndex, hintTerm } = message;
      return encode(start, TYPES.MsgAppResp, message, hintTerm, index, 0, reject, hintIndex, EMPTY);
    }
    case 'heartbeat':
      return encode(start, TYPES.MsgHeartbeat, message, 0, 0, message.commit, false, 0, message.context);
    case 'heartbeatReply':
      return encode(start, TYPES.MsgHeartbeatResp, message, 0, 0, 0, false, 0, message.context);
    default:
      return undefined;
  }
}

/**
 * Decodes a message of {@link encodeShortMessage}. Its context is a view.
 * @returns undefined if the generated code must decode it: other types, fields, order or large numbers, no term
 */
export function decodeShortMessage(bytes: Uint8Array): Message | undefined {
  const type = bytes[1];
  if (bytes[0] !== MessageTag.type) return undefined;
  if (type !== TYPES.MsgAppResp && type !== TYPES.MsgHeartbeat && type !== TYPES.MsgHeartbeatResp) return undefined;
  const fields = new FieldReader(bytes, 2);
  const to = fields.id(MessageTag.to);
  const from = fields.id(MessageTag.from);
  const term = fields.number(MessageTag.term);
  const hintTerm = fields.number(MessageTag.logTerm);
  const index = fields.number(MessageTag.index);
  const commit = fields.number(MessageTag.commit);
  const reject = fields.number(MessageTag.reject);
  const hintIndex = fields.number(MessageTag.rejectHint);
  const context = fields.bytes(MessageTag.context);
  fields.number(MessageTag.vote);
  if (!fields.isComplete || term === 0 || reject > 1) return undefined;
  if (type === TYPES.MsgHeartbeat) return { type: 'heartbeat', from, to, term, commit, context };
  if (type === TYPES.MsgHeartbeatResp) return { type: 'heartbeatReply', from, to, term, context };
  return { type: 'appendReply', from, to, term, index, reject: reject === 1, hintIndex, hintTerm };
}

/** Reads fields that must follow one another. After the first unexpected byte, `isComplete` stays false. */
class FieldReader {
  readonly #bytes: Uint8Array;
  #at: number;

  constructor(bytes: Uint8Array, start: number) {
    this.#bytes = bytes;
    this.#at = start;
  }

  get isComplete(): boolean {
    return this.#at === this.#bytes.length;
  }

  number(tag: number): number {
    const value = this.#bytes[this.#at] === tag ? varint.read(this.#bytes, this.#at + 1, this.#bytes.length) : -1;
    if (value < 0) return this.#fail();
    this.#at = varint.end;
    return value;
  }

  /** An id that this process has encoded before, as those of the sender and the receiver. */
  id(tag: number): bigint {
    if (this.#bytes[this.#at] === tag) {
      for (const [id, encoded] of idBytes) {
        if (!startsWith(this.#bytes, this.#at + 1, encoded)) continue;
        this.#at += 1 + encoded.length;
        return id;
      }
    }
    this.#fail();
    return 0n;
  }

  /** Empty if the field is absent. */
  bytes(tag: number): Uint8Array {
    if (this.#bytes[this.#at] !== tag) return EMPTY;
    const length = this.number(tag);
    const start = this.#at;
    this.#at += length;
    return this.#bytes.subarray(start, start + length);
  }

  #fail(): number {
    this.#at = Number.NaN;
    return 0;
  }
}

function startsWith(bytes: Uint8Array, start: number, prefix: Uint8Array): boolean {
  for (let i = 0; i < prefix.length; i++) if (bytes[start + i] !== prefix[i]) return false;
  return true;
}

function encode(
  start: number,
  type: raft.MessageType,
  { to, from, term }: Message,
  logTerm: number,
  index: number,
  commit: number,
  reject: boolean,
  rejectHint: number,
  context: Uint8Array,
): Uint8Array {
  const bytes = Buffer.allocUnsafe(start + MAX_BYTES + context.length + varintSize(context.length));
  let at = start;
  bytes[at++] = MessageTag.type;
  bytes[at++] = type;
  at = writeId(bytes, at, MessageTag.to, to);
  at = writeId(bytes, at, MessageTag.from, from);
  at = putFieldHead(bytes, at, MessageTag.term, term);
  at = putFieldHead(bytes, at, MessageTag.logTerm, logTerm);
  at = putFieldHead(bytes, at, MessageTag.index, index);
  at = putFieldHead(bytes, at, MessageTag.commit, commit);
  at = putFieldHead(bytes, at, MessageTag.reject, reject ? 1 : 0);
  at = putFieldHead(bytes, at, MessageTag.rejectHint, rejectHint);
  if (context.length > 0) {
    at = putFieldHead(bytes, at, MessageTag.context, context.length);
    bytes.set(context, at);
    at += context.length;
  }
  at = putFieldHead(bytes, at, MessageTag.vote, 0);
  return bytes.subarray(0, at);
}

function writeId(target: Uint8Array, at: number, tag: number, id: bigint): number {
  let encoded = idBytes.get(id);
  if (encoded === undefined) {
    encoded = new Uint8Array(bigVarintSize(id));
    writeBigVarint(encoded, 0, id);
    if (idBytes.size >= MAX_IDS) idBytes.clear();
    idBytes.set(id, encoded);
  }
  target[at] = tag;
  target.set(encoded, at + 1);
  return at + 1 + encoded.length;
}
