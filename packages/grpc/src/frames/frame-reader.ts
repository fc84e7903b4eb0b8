import { readUint32 } from '@kontiki/std';
import { FRAME_HEADER_BYTES, PREFACE } from './frame.js';

const NOTHING: Buffer = Buffer.alloc(0);

/** Receives frames in order. */
export interface FrameSink {
  /**
   * A complete frame. Its payload is `bytes[start, end)`, which is not changed afterwards.
   * @returns false to stop reading
   */
  frame(type: number, flags: number, streamId: number, bytes: Buffer, start: number, end: number): boolean;
  /** A frame exceeds the allowed length. Nothing is read afterwards. */
  frameTooLong(length: number, type: number, streamId: number): void;
  /** The connection does not start with the HTTP/2 preface. Nothing is read afterwards. */
  badPreface(): void;
}

/** Splits socket chunks into frames. Copies only a frame that spans several chunks, and buffers at most one frame. */
export class FrameReader {
  readonly #sink: FrameSink;
  readonly #maxFrameBytes: number;
  #prefaceLeft: number;
  #stopped = false;
  /** The incomplete frame: its header, followed by room for the payload once its length is known. */
  #held: Buffer = NOTHING;
  #heldBytes = 0;

  /** @param options  `preface`: whether to expect the preface of a client */
  constructor(sink: FrameSink, options: { readonly maxFrameBytes: number; readonly preface: boolean }) {
    this.#sink = sink;
    this.#prefaceLeft = options.preface ? PREFACE.length : 0;
    this.#maxFrameBytes = options.maxFrameBytes;
  }

  /** Whether the whole preface was received. */
  get prefaced(): boolean {
    return this.#prefaceLeft === 0;
  }

  /** Whether a frame is incomplete. */
  get midFrame(): boolean {
    return this.#heldBytes > 0;
  }

  /** @param chunk  must not be changed afterwards */
  read(chunk: Buffer): void {
    if (this.#stopped) return;
    let at = 0;
    if (this.#prefaceLeft > 0) {
      at = this.#preface(chunk);
      if (at < 0) return;
    }
    const end = chunk.length;
    if (this.#heldBytes > 0) {
      at = this.#complete(chunk, at);
      if (at < 0) return;
    }
    while (end - at >= FRAME_HEADER_BYTES) {
      const length = (chunk[at]! << 16) | (chunk[at + 1]! << 8) | chunk[at + 2]!;
      if (length > this.#maxFrameBytes) return this.#tooLong(chunk, at, length);
      const next = at + FRAME_HEADER_BYTES + length;
      if (next > end) break;
      if (!this.#emit(chunk, at, next)) return;
      at = next;
    }
    if (at < end) this.#hold(chunk, at);
  }

  stop(): void {
    this.#stopped = true;
    this.#heldBytes = 0;
    this.#held = NOTHING;
  }

  /** @returns the offset of the first frame, or -1 if there is none yet */
  #preface(chunk: Buffer): number {
    const shared = Math.min(this.#prefaceLeft, chunk.length);
    const from = PREFACE.length - this.#prefaceLeft;
    for (let i = 0; i < shared; i++) {
      if (chunk[i] !== PREFACE[from + i]) {
        this.stop();
        this.#sink.badPreface();
        return -1;
      }
    }
    this.#prefaceLeft -= shared;
    return this.#prefaceLeft === 0 ? shared : -1;
  }

  #emit(bytes: Buffer, at: number, end: number): boolean {
    const streamId = readUint32(bytes, at + 5) & 0x7fff_ffff;
    if (!this.#sink.frame(bytes[at + 3]!, bytes[at + 4]!, streamId, bytes, at + FRAME_HEADER_BYTES, end)) this.stop();
    return !this.#stopped;
  }

  #tooLong(bytes: Buffer, at: number, length: number): void {
    const streamId = readUint32(bytes, at + 5) & 0x7fff_ffff;
    const type = bytes[at + 3]!;
    this.stop();
    this.#sink.frameTooLong(length, type, streamId);
  }

  #hold(chunk: Buffer, at: number): void {
    const left = chunk.length - at;
    const length = left < FRAME_HEADER_BYTES ? 0 : (chunk[at]! << 16) | (chunk[at + 1]! << 8) | chunk[at + 2]!;
    this.#held = Buffer.allocUnsafeSlow(FRAME_HEADER_BYTES + length);
    this.#heldBytes = chunk.copy(this.#held, 0, at);
  }

  /** @returns the offset after the frame, or -1 if it is still incomplete or reading has stopped */
  #complete(chunk: Buffer, from: number): number {
    let at = from;
    if (this.#heldBytes < FRAME_HEADER_BYTES) {
      const taken = chunk.copy(this.#held, this.#heldBytes, at, at + FRAME_HEADER_BYTES - this.#heldBytes);
      this.#heldBytes += taken;
      at += taken;
      if (this.#heldBytes < FRAME_HEADER_BYTES) return -1;
      const header = this.#held;
      const length = (header[0]! << 16) | (header[1]! << 8) | header[2]!;
      if (length > this.#maxFrameBytes) {
        this.#tooLong(header, 0, length);
        return -1;
      }
      this.#held = Buffer.allocUnsafeSlow(FRAME_HEADER_BYTES + length);
      header.copy(this.#held, 0, 0, FRAME_HEADER_BYTES);
    }
    const frame = this.#held;
    const taken = chunk.copy(frame, this.#heldBytes, at, at + frame.length - this.#heldBytes);
    this.#heldBytes += taken;
    if (this.#heldBytes < frame.length) return -1;
    this.#heldBytes = 0;
    this.#held = NOTHING;
    return this.#emit(frame, 0, frame.length) ? at + taken : -1;
  }
}
