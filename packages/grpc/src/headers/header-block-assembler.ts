import { ErrorCode, Flag } from '../frames/frame.js';
import type { ProtocolViolation } from '../frames/frame-rules.js';
import type { GrpcLimits } from '../limits/limits.js';

/** A complete header block. */
export interface HeaderBlock {
  readonly streamId: number;
  readonly endStream: boolean;
  readonly bytes: Buffer;
  readonly start: number;
  readonly end: number;
}

/** A violation of HTTP/2, or an exceeded limit. With `streamId`, resetting that stream can replace closing the connection. */
export type HeaderBlockError = (ProtocolViolation & { readonly streamId?: number }) | { readonly limit: BlockLimit };
type BlockLimit = 'maxHeaderBlockBytes' | 'maxContinuations';

const PRIORITY_BYTES = 5;

/** Assembles header blocks from HEADERS and CONTINUATION frames. @see RFC 9113 §6.2, §6.10 */
export class HeaderBlockAssembler {
  readonly #limits: Pick<GrpcLimits, BlockLimit>;
  /** Of the incomplete block; 0 if there is none. */
  #streamId = 0;
  #endStream = false;
  #fragments: Buffer[] = [];
  #bytes = 0;

  constructor(limits: Pick<GrpcLimits, BlockLimit>) {
    this.#limits = limits;
  }

  /** 0 if there is none. Frames of other streams are not allowed until the block is complete. */
  get incompleteStreamId(): number {
    return this.#streamId;
  }

  /** Length of the incomplete block. */
  get heldBytes(): number {
    return this.#streamId === 0 ? 0 : this.#bytes;
  }

  /** @returns `undefined` if CONTINUATION frames must follow */
  headers(
    flags: number,
    id: number,
    bytes: Buffer,
    start: number,
    end: number,
  ): HeaderBlock | HeaderBlockError | undefined {
    if (id % 2 === 0) return { code: ErrorCode.ProtocolError, message: 'HEADERS on an even stream id' };
    const padded = (flags & Flag.Padded) !== 0;
    const prioritised = (flags & Flag.Priority) !== 0;
    const from = start + (padded ? 1 : 0) + (prioritised ? PRIORITY_BYTES : 0);
    if (from > end) return { code: ErrorCode.FrameSizeError, message: 'HEADERS is too short' };
    const to = padded ? end - bytes[start]! : end;
    if (to < from)
      return { code: ErrorCode.ProtocolError, message: 'more padding than there is payload', streamId: id };
    const last = (flags & Flag.EndStream) !== 0;
    if ((flags & Flag.EndHeaders) !== 0) return { streamId: id, endStream: last, bytes, start: from, end: to };
    this.#streamId = id;
    this.#endStream = last;
    this.#fragments = [Buffer.from(bytes.subarray(from, to))];
    this.#bytes = to - from;
    return undefined;
  }

  /** @returns `undefined` if more CONTINUATION frames must follow */
  continuation(flags: number, bytes: Buffer, start: number, end: number): HeaderBlock | HeaderBlockError | undefined {
    if (this.#streamId === 0) return { code: ErrorCode.ProtocolError, message: 'CONTINUATION without HEADERS' };
    this.#bytes += end - start;
    if (this.#bytes > this.#limits.maxHeaderBlockBytes) return { limit: 'maxHeaderBlockBytes' };
    if (this.#fragments.length > this.#limits.maxContinuations) return { limit: 'maxContinuations' };
    this.#fragments.push(Buffer.from(bytes.subarray(start, end)));
    if ((flags & Flag.EndHeaders) === 0) return undefined;
    const whole = Buffer.concat(this.#fragments);
    const streamId = this.#streamId;
    this.clear();
    return {
      streamId,
      endStream: this.#endStream,
      bytes: whole,
      start: 0,
      end: whole.length,
    };
  }

  clear(): void {
    this.#streamId = 0;
    this.#fragments = [];
    this.#bytes = 0;
  }
}
