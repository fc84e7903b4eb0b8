import { allocateWithMargins, readUint32, writeUint32 } from '@kontiki/std';
import { FrameType, writeFrameHeader } from '../frames/frame.js';
import { type Status, StatusCode } from '../status.js';

/** Before each message: one byte of flags, four bytes of length. */
export const PREFIX_BYTES = 5;
const COMPRESSED = 1;
const EMPTY: Buffer = Buffer.alloc(0);
const FIRST_BODY_BYTES = 16 * 1024;
const GROWTH_FACTOR = 4;
/** Messages that decompress to at most this length are not checked for their ratio: zeros compress very well. */
const RATIO_FREE_BYTES = 256 * 1024;

export interface Inflate {
  /**
   * @returns `undefined` if the input is invalid or incomplete; `'too large'` above `maxBytes`, of which no more is
   * allocated
   */
  gunzip(bytes: Uint8Array, maxBytes: number): Uint8Array | 'too large' | undefined;
}

export interface MessageOptions {
  readonly maxReceiveBytes: number;
  readonly maxInflateRatio: number;
  readonly inflate: Inflate;
  /** Whether memory is allocated for the announced length of a message, which saves copying it as it grows. */
  readonly trustsLengths?: true;
}

/** With the text of gRPC. */
function tooLarge(bytes: number, maxBytes: number): Status {
  return {
    code: StatusCode.ResourceExhausted,
    details: `grpc: received message larger than max (${bytes} vs. ${maxBytes})`,
  };
}

/** @returns the error of an invalid prefix */
function checkPrefix(flags: number, length: number, encoding: string, maxBytes: number): Status | undefined {
  if (flags > COMPRESSED) {
    return { code: StatusCode.Internal, details: `grpc: received unexpected payload format ${flags}` };
  }
  if (length > maxBytes) return tooLarge(length, maxBytes);
  if (flags === 0 || encoding === 'gzip') return undefined;
  return { code: StatusCode.Internal, details: 'grpc: compressed flag set with identity or empty encoding' };
}

/** @returns the decompressed message, or the error */
function inflateMessage(bytes: Uint8Array, options: MessageOptions): Uint8Array | Status {
  const { maxReceiveBytes, maxInflateRatio } = options;
  const maxByRatio =
    maxInflateRatio === Number.POSITIVE_INFINITY
      ? maxInflateRatio
      : Math.max(RATIO_FREE_BYTES, Math.floor(bytes.length * maxInflateRatio));
  const inflated = options.inflate.gunzip(bytes, Math.min(maxReceiveBytes, maxByRatio));
  if (inflated instanceof Uint8Array) return inflated;
  if (inflated === undefined) {
    return { code: StatusCode.Internal, details: 'grpc: failed to decompress the received message' };
  }
  const details =
    maxReceiveBytes <= maxByRatio
      ? `grpc: received message after decompression larger than max ${maxReceiveBytes}`
      : `grpc: received message inflates to more than ${maxInflateRatio} times its size`;
  return { code: StatusCode.ResourceExhausted, details };
}

/**
 * Assembles messages from the payloads of DATA frames. A message within one payload is not copied. By default it allocates
 * memory for received bytes, not for announced ones.
 */
export class MessageReader {
  /** Whether a budget has counted the announced length. */
  isAdmitted = false;
  readonly #encoding: string;
  readonly #options: MessageOptions;
  /** The current prefix: bytes received, flags, and the length so far. */
  #prefixBytes = 0;
  #flag = 0;
  #length = 0;
  #body: Uint8Array = EMPTY;
  #bodyBytes = 0;
  #bytes: Buffer = EMPTY;
  #at = 0;
  #end = 0;
  #wireBytes = 0;

  constructor(encoding: string, options: MessageOptions) {
    this.#encoding = encoding;
    this.#options = options;
  }

  /** Whether a message is incomplete. */
  get midMessage(): boolean {
    return this.#prefixBytes > 0;
  }

  /** Received bytes of the incomplete message. */
  get heldBytes(): number {
    return this.#bodyBytes;
  }

  /** Length of the incomplete message with its prefix; 0 if that is not known. */
  get announcedBytes(): number {
    return this.#prefixBytes === PREFIX_BYTES ? PREFIX_BYTES + this.#length : 0;
  }

  /** Length of all messages that were returned, as received: with prefixes, before decompression. */
  get wireBytes(): number {
    return this.#wireBytes;
  }

  /** Adds a payload. Then call `next` until it returns `undefined`. */
  push(bytes: Buffer, start: number, end: number): void {
    this.#bytes = bytes;
    this.#at = start;
    this.#end = end;
  }

  /**
   * @param inParts  returns what has arrived of a message, unless it is compressed; {@link midMessage} tells if more follows
   * @returns the next complete message; `undefined` if there is none; a status if the message is rejected
   */
  next(inParts = false): Uint8Array | Status | undefined {
    while (this.#prefixBytes < PREFIX_BYTES) {
      if (this.#at === this.#end) {
        // An idle stream must not keep the socket chunk in memory.
        this.#bytes = EMPTY;
        return undefined;
      }
      const byte = this.#bytes[this.#at++]!;
      if (this.#prefixBytes++ === 0) {
        this.#flag = byte;
        this.#length = 0;
      } else this.#length = this.#length * 256 + byte;
      if (this.#prefixBytes === PREFIX_BYTES) {
        const error = checkPrefix(this.#flag, this.#length, this.#encoding, this.#options.maxReceiveBytes);
        if (error !== undefined) return error;
      }
    }
    const left = this.#end - this.#at;
    if (inParts && this.#flag !== COMPRESSED && left < this.#length) return this.#takePart(left);
    if (this.#bodyBytes === 0 && left >= this.#length) {
      const { buffer, byteOffset } = this.#bytes;
      const whole = new Uint8Array(buffer, byteOffset + this.#at, this.#length);
      this.#at += this.#length;
      return this.#finish(whole);
    }
    const taken = Math.min(left, this.#length - this.#bodyBytes);
    this.#ensureCapacity(this.#bodyBytes + taken);
    this.#bytes.copy(this.#body, this.#bodyBytes, this.#at, this.#at + taken);
    this.#bodyBytes += taken;
    this.#at += taken;
    if (this.#bodyBytes < this.#length) {
      this.#bytes = EMPTY;
      this.#at = this.#end = 0;
      return undefined;
    }
    const whole = this.#body;
    this.#body = EMPTY;
    this.#bodyBytes = 0;
    return this.#finish(whole);
  }

  /** What remains of the message is then read like a shorter one. */
  #takePart(length: number): Uint8Array | undefined {
    const part = new Uint8Array(this.#bytes.buffer, this.#bytes.byteOffset + this.#at, length);
    this.#length -= length;
    this.#wireBytes += length;
    this.#bytes = EMPTY;
    this.#at = this.#end = 0;
    return length === 0 ? undefined : part;
  }

  #finish(whole: Uint8Array): Uint8Array | Status {
    this.#prefixBytes = 0;
    this.#wireBytes += PREFIX_BYTES + this.#length;
    return this.#flag === COMPRESSED ? inflateMessage(whole, this.#options) : whole;
  }

  #ensureCapacity(bytes: number): void {
    if (this.#body.length >= bytes) return;
    // Sizes are counted down from the whole length, so that all copies together are at most a third of it.
    const leastBytes =
      this.#options.trustsLengths || this.isAdmitted ? this.#length : Math.max(bytes, FIRST_BODY_BYTES);
    let larger = this.#length;
    while (larger >= GROWTH_FACTOR * leastBytes) larger = Math.ceil(larger / GROWTH_FACTOR);
    const body = allocateWithMargins(larger);
    body.set(this.#body.subarray(0, this.#bodyBytes));
    this.#body = body;
  }
}

/**
 * Writes the header of a DATA frame with one whole message, and the message's prefix. @returns the offset of the
 * message
 */
export function writeMessageHead(into: Buffer, at: number, streamId: number, length: number, flags = 0): number {
  return writePrefix(into, writeFrameHeader(into, at, length + PREFIX_BYTES, FrameType.Data, flags, streamId), length);
}

/** Writes the prefix of an uncompressed message. @returns the offset of the message */
export function writePrefix(into: Uint8Array, at: number, length: number): number {
  into[at] = 0;
  return writeUint32(into, at + 1, length);
}

/** Copies the message if it keeps a much larger buffer in memory. */
export function compact(message: Uint8Array): Uint8Array {
  return message.length * 2 < message.buffer.byteLength ? new Uint8Array(message) : message;
}

/** Whether the payload is exactly one uncompressed message of an allowed length. */
export function isWholeMessage(bytes: Uint8Array, start: number, end: number, maxBytes: number): boolean {
  const length = end - start - PREFIX_BYTES;
  return length >= 0 && bytes[start] === 0 && length <= maxBytes && readUint32(bytes, start + 1) === length;
}
