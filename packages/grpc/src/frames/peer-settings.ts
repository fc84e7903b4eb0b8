import { readUint32 } from '@kontiki/std';
import {
  DEFAULT_MAX_FRAME_BYTES,
  DEFAULT_WINDOW_BYTES,
  ErrorCode,
  LARGEST_MAX_FRAME_BYTES,
  LARGEST_WINDOW_BYTES,
  Setting,
} from './frame.js';

/** The peer's SETTINGS, with their defaults. @see RFC 9113 §6.5.2 */
export class PeerSettings {
  headerTableBytes = 4096;
  /** Sent by servers. */
  maxConcurrentStreams: number = Number.POSITIVE_INFINITY;
  initialWindowBytes: number = DEFAULT_WINDOW_BYTES;
  maxFrameBytes: number = DEFAULT_MAX_FRAME_BYTES;
  readonly #skipsUnusable: boolean;

  /** @param options  `skipsUnusable`: whether an invalid ENABLE_PUSH or MAX_FRAME_SIZE is ignored instead of an error */
  constructor({ skipsUnusable = false }: { readonly skipsUnusable?: boolean } = {}) {
    this.#skipsUnusable = skipsUnusable;
  }

  /** @returns the error code of an invalid SETTINGS payload */
  apply(bytes: Uint8Array, start: number, end: number): ErrorCode | undefined {
    if ((end - start) % 6 !== 0) return ErrorCode.FrameSizeError;
    for (let at = start; at < end; at += 6) {
      const value = readUint32(bytes, at + 2);
      switch ((bytes[at]! << 8) | bytes[at + 1]!) {
        case Setting.HeaderTableSize:
          this.headerTableBytes = value;
          break;
        case Setting.EnablePush:
          if (value > 1 && !this.#skipsUnusable) return ErrorCode.ProtocolError;
          break;
        case Setting.MaxConcurrentStreams:
          this.maxConcurrentStreams = value;
          break;
        case Setting.InitialWindowSize:
          if (value > LARGEST_WINDOW_BYTES) return ErrorCode.FlowControlError;
          this.initialWindowBytes = value;
          break;
        case Setting.MaxFrameSize:
          if (value >= DEFAULT_MAX_FRAME_BYTES && value <= LARGEST_MAX_FRAME_BYTES) this.maxFrameBytes = value;
          else if (!this.#skipsUnusable) return ErrorCode.ProtocolError;
          break;
        // Other settings are advisory or unknown.
      }
    }
    return undefined;
  }
}
