import type { SpanContext } from './span.js';

/*
 * Members exchange raft messages in etcd's format, which has no place for a trace. So the request itself takes its position along: as field 1000 at
 * its end, which members that do not know it ignore, as protobuf demands. Only sampled requests have it.
 */

/** Tag, length, and a text that tells the field from the end of a value. */
const MARKER = Buffer.from([0xc2, 0x3e, 28, ...Buffer.from('span')]);
const TRACE_ID_BYTES = 16;
const SPAN_ID_BYTES = 8;
export const CONTEXT_BYTES: number = MARKER.length + TRACE_ID_BYTES + SPAN_ID_BYTES;
/** The header of the entry follows the request, with the name of the user. */
const MAX_HEADER_BYTES = 512;

/** @returns the encoded field, to be appended to an encoded request */
export function contextField({ traceId, spanId }: SpanContext): Uint8Array {
  return Buffer.concat([MARKER, traceId, spanId]);
}

/** The position in the log entry of a traced request. */
export function contextOf({ buffer, byteOffset, length }: Uint8Array): SpanContext | undefined {
  const skipped = Math.max(0, length - CONTEXT_BYTES - MAX_HEADER_BYTES);
  const end = Buffer.from(buffer, byteOffset + skipped, length - skipped);
  const start = end.lastIndexOf(MARKER);
  if (start < 0 || end.length < start + CONTEXT_BYTES) return undefined;
  const at = start + MARKER.length;
  // Copied, because the entry may be long.
  return {
    traceId: new Uint8Array(end.subarray(at, at + TRACE_ID_BYTES)),
    spanId: new Uint8Array(end.subarray(at + TRACE_ID_BYTES, at + TRACE_ID_BYTES + SPAN_ID_BYTES)),
  };
}
