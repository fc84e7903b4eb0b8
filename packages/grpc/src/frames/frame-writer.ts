import { writeUint32 } from '@kontiki/std';
import {
  DEFAULT_MAX_FRAME_BYTES,
  type ErrorCode,
  Flag,
  FRAME_HEADER_BYTES,
  FrameType,
  writeFrameHeader,
} from './frame.js';
import { type BlockPool, Output } from './output.js';

/** Writes the frames of one end of a connection, except messages: those are written by `DataSender`. */
export class FrameWriter {
  readonly output: Output;
  readonly #wake: () => void;
  readonly #wakeLater: () => void;
  #awake = false;
  #wakingLater = false;

  /**
   * @param wake  called when there is output, once until {@link outputTaken}
   * @param wakeLater  called instead if the output can wait a few milliseconds for other output
   */
  constructor(pool: BlockPool, wake: () => void, wakeLater: () => void = wake) {
    this.output = new Output(pool);
    this.#wake = wake;
    this.#wakeLater = wakeLater;
  }

  outputTaken(): void {
    this.#awake = false;
    this.#wakingLater = false;
  }

  /** Must be called after writing into `output` directly. */
  wake(): void {
    if (this.#awake) return;
    this.#awake = true;
    this.#wake();
  }

  /** A frame with a short payload. */
  frame(type: number, flags: number, streamId: number, payload: Uint8Array): void {
    this.#append(type, flags, streamId, payload);
    this.wake();
  }

  /** Acknowledges a PING. A client that pings after each response has sent its next request, too: one write is enough. */
  pingAck(payload: Uint8Array): void {
    this.#append(FrameType.Ping, Flag.Ack, 0, payload);
    if (this.#awake || this.#wakingLater) return;
    this.#wakingLater = true;
    this.#wakeLater();
  }

  #append(type: number, flags: number, streamId: number, payload: Uint8Array): void {
    const at = this.output.reserve(FRAME_HEADER_BYTES + payload.length);
    writeFrameHeader(this.output.block, at, payload.length, type, flags, streamId);
    this.output.block.set(payload, at + FRAME_HEADER_BYTES);
    this.output.at = at + FRAME_HEADER_BYTES + payload.length;
  }

  /** A frame whose payload is one number: RST_STREAM or WINDOW_UPDATE. */
  numberFrame(type: number, streamId: number, value: number): void {
    const at = this.output.reserve(FRAME_HEADER_BYTES + 4);
    const end = writeFrameHeader(this.output.block, at, 4, type, 0, streamId);
    this.output.at = writeUint32(this.output.block, end, value);
    this.wake();
  }

  settings(settings: readonly (readonly [name: number, value: number])[]): void {
    const payload = new Uint8Array(settings.length * 6);
    settings.forEach(([name, value], index) => {
      payload[index * 6] = name >> 8;
      payload[index * 6 + 1] = name;
      writeUint32(payload, index * 6 + 2, value);
    });
    this.frame(FrameType.Settings, 0, 0, payload);
  }

  goAway(lastStreamId: number, code: ErrorCode, debug: string): void {
    const text = Buffer.from(debug, 'utf8');
    const payload = Buffer.alloc(8 + text.length);
    writeUint32(payload, 0, lastStreamId);
    writeUint32(payload, 4, code);
    payload.set(text, 8);
    this.frame(FrameType.GoAway, 0, 0, payload);
  }

  /** A header block, split into HEADERS and CONTINUATION frames. @param last  whether it ends the stream */
  headers(streamId: number, block: Uint8Array, last: boolean, maxBytes: number = DEFAULT_MAX_FRAME_BYTES): void {
    for (
      let at = 0, type: number = FrameType.Headers;
      at < block.length;
      at += maxBytes, type = FrameType.Continuation
    ) {
      const flags =
        (at + maxBytes >= block.length ? Flag.EndHeaders : 0) |
        (last && type === FrameType.Headers ? Flag.EndStream : 0);
      this.frame(type, flags, streamId, block.subarray(at, at + maxBytes));
    }
  }
}
