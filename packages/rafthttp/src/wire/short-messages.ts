/**
 * A hand-written codec for the messages without entries that members exchange for every commit and every linearizable
 * read. A caller waits for each of them, and the generated code takes several times as long.
 */
import { raft } from '@kontiki/proto';
import type { Message } from '@kontiki/raft';
import { EMPTY } from '@kontiki/std';
import { readVarint, varintSize, writeVarint } from './entry-bytes.js';

const TYPES = raft.MessageType;

const TYPE_TAG = 0x08;
const TO_TAG = 0x10;
const FROM_TAG = 0x18;
const TERM_TAG = 0x20;
const LOG_TERM_TAG = 0x28;
const INDEX_TAG = 0x30;
const COMMIT_TAG = 0x40;
const REJECT_TAG = 0x50;
const REJECT_HINT_TAG = 0x58;
const CONTEXT_TAG = 0x62;
const VOTE_TAG = 0x68;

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
  if (bytes[0] !== TYPE_TAG) return undefined;
  if (type !== TYPES.MsgAppResp && type !== TYPES.MsgHeartbeat && type !== TYPES.MsgHeartbeatResp) return undefined;
  const fields = new FieldReader(bytes, 2);
  const to = fields.id(TO_TAG);
  const from = fields.id(FROM_TAG);
  const term = fields.number(TERM_TAG);
  const hintTerm = fields.number(LOG_TERM_TAG);
  const index = fields.number(INDEX_TAG);
  const commit = fields.number(COMMIT_TAG);
  const reject = fields.number(REJECT_TAG);
  const hintIndex = fields.number(REJECT_HINT_TAG);
  const context = fields.bytes(CONTEXT_TAG);
  fields.number(VOTE_TAG);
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
    const value = this.#bytes[this.#at] === tag ? readVarint(this.#bytes, this.#at + 1) : -1;
    if (value < 0) return this.#fail();
    this.#at += 1 + varintSize(value);
    return value;
  }

  /** An id that this process has encoded before, as those of the sender and the receiver. */
  id(tag: number): bigint {
    if (this.#bytes[this.#at] === tag) {
      for (const [id, varint] of idBytes) {
        if (!startsWith(this.#bytes, this.#at + 1, varint)) continue;
        this.#at += 1 + varint.length;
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
  bytes[at++] = TYPE_TAG;
  bytes[at++] = type;
  at = writeId(bytes, at, TO_TAG, to);
  at = writeId(bytes, at, FROM_TAG, from);
  at = writeNumber(bytes, at, TERM_TAG, term);
  at = writeNumber(bytes, at, LOG_TERM_TAG, logTerm);
  at = writeNumber(bytes, at, INDEX_TAG, index);
  at = writeNumber(bytes, at, COMMIT_TAG, commit);
  at = writeNumber(bytes, at, REJECT_TAG, reject ? 1 : 0);
  at = writeNumber(bytes, at, REJECT_HINT_TAG, rejectHint);
  if (context.length > 0) {
    at = writeNumber(bytes, at, CONTEXT_TAG, context.length);
    bytes.set(context, at);
    at += context.length;
  }
  at = writeNumber(bytes, at, VOTE_TAG, 0);
  return bytes.subarray(0, at);
}

function writeNumber(target: Uint8Array, at: number, tag: number, value: number): number {
  target[at] = tag;
  return writeVarint(target, at + 1, value);
}

function writeId(target: Uint8Array, at: number, tag: number, id: bigint): number {
  let varint = idBytes.get(id);
  if (varint === undefined) {
    varint = varintOf(id);
    if (idBytes.size >= MAX_IDS) idBytes.clear();
    idBytes.set(id, varint);
  }
  target[at] = tag;
  target.set(varint, at + 1);
  return at + 1 + varint.length;
}

function varintOf(id: bigint): Uint8Array {
  const bytes: number[] = [];
  let rest = id;
  for (; rest >= 0x80n; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
  return Uint8Array.of(...bytes, Number(rest));
}
