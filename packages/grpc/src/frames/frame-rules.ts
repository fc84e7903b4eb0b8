import { ErrorCode, Flag, FrameType } from './frame.js';

/** An error that ends the connection. */
export interface ProtocolViolation {
  readonly code: ErrorCode;
  readonly message: string;
}

/**
 * Checks type, flags, stream id and length of a frame by the rules that apply to both ends. Violations end the
 * connection.
 * @see RFC 9113 §6
 */
export function checkFrameHeader(
  type: number,
  flags: number,
  streamId: number,
  length: number,
): ProtocolViolation | undefined {
  switch (type) {
    case FrameType.RstStream:
      if (length !== 4) return violation(ErrorCode.FrameSizeError, 'RST_STREAM of an invalid length');
      break;
    case FrameType.Settings:
      if (streamId !== 0) return violation(ErrorCode.ProtocolError, 'SETTINGS on a stream');
      if ((flags & Flag.Ack) !== 0 && length !== 0) {
        return violation(ErrorCode.FrameSizeError, 'a SETTINGS acknowledgement with a payload');
      }
      break;
    case FrameType.Ping:
      if (streamId !== 0) return violation(ErrorCode.ProtocolError, 'PING on a stream');
      if (length !== 8) return violation(ErrorCode.FrameSizeError, 'PING of an invalid length');
      break;
    case FrameType.GoAway:
      if (streamId !== 0) return violation(ErrorCode.ProtocolError, 'GOAWAY on a stream');
      if (length < 8) return violation(ErrorCode.FrameSizeError, 'GOAWAY is too short');
      break;
    case FrameType.WindowUpdate:
      if (length !== 4) return violation(ErrorCode.FrameSizeError, 'WINDOW_UPDATE of an invalid length');
      break;
  }
  return undefined;
}

/** @returns the end of a padded payload; less than `start` if there is more padding than payload */
export function endOfUnpadded(bytes: Uint8Array, start: number, end: number): number {
  return start === end ? start - 1 : end - bytes[start]!;
}

function violation(code: ErrorCode, what: string): ProtocolViolation {
  return { code, message: what };
}
