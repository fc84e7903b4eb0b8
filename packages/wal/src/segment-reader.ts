import { crc32c, type File, synchronous } from '@kontiki/std';
import { CRC_TYPE, FrameHead, type WalRecord } from './frame.js';

/** Size of the read buffer, unless a record is larger. */
export const WINDOW_BYTES: number = 256 * 1024;

export interface ReadOptions {
  /** Offset at which reading ends. Default: the size of the file. */
  readonly limit?: number;
  /** The chained checksum at the end of the previous segment. If absent, the first record of the file is trusted. */
  readonly chain?: number | undefined;
  /** If false, records are only checked and not returned. */
  readonly collect: boolean;
  /** Records of this type are returned even if `collect` is false. */
  readonly collectType?: number | undefined;
  /** See {@link WalOptions.check}. */
  readonly check?: ((record: WalRecord) => string | undefined) | undefined;
}

/** The end of the valid records, and the reason for it. */
export interface SegmentEnd {
  /** End of the last valid record. */
  readonly offset: number;
  /** The chained checksum at `offset`. */
  readonly chain: number;
  /** Number of records, without the log's own checksum records. */
  readonly records: number;
  /** Offset of the last sync marker, apart from the first record of the file; undefined if there is none. */
  readonly lastMarker: number | undefined;
  /** `zero`: a length field of zero, or the end of the file; `invalid`: an invalid record. */
  readonly kind: 'zero' | 'invalid';
  /** Human-readable; empty if `kind` is `zero`. */
  readonly reason: string;
  /** Whether the record is certainly corrupt: its checksum is correct, so an interrupted write cannot be the reason. */
  readonly certain: boolean;
}

/**
 * Reads the records of one file in batches that fit into the buffer; each record has its own copy of the data. Whether the end
 * is valid depends on whether this is the last segment, and is up to the caller.
 */
export async function* readSegment(
  file: File,
  options: ReadOptions,
): AsyncGenerator<readonly WalRecord[], SegmentEnd, undefined> {
  const limit = options.limit ?? (await file.size());
  const head = new FrameHead();
  let window = new Uint8Array(Math.min(WINDOW_BYTES, Math.max(limit, 1)));
  let base = 0; // file offset of window[0]
  let filled = 0;
  let at = 0; // offset of the next frame in the window
  let chain = options.chain;
  let records = 0;
  let lastMarker: number | undefined;
  const stop = (kind: 'zero' | 'invalid', reason: string, certain = false): SegmentEnd => ({
    offset: base + at,
    chain: chain ?? 0,
    records,
    lastMarker,
    kind,
    reason,
    certain,
  });

  for (;;) {
    const batch: WalRecord[] = [];
    let end: SegmentEnd | undefined;
    let needed = 0;
    while (end === undefined && needed === 0) {
      const state = head.read(window, at, filled);
      if (state === 'short') {
        if (base + filled < limit) needed = filled - at + 1;
        else if (window.subarray(at, filled).every((byte) => byte === 0)) end = stop('zero', '');
        else end = stop('invalid', 'the file ends within a record');
      } else if (state === 'zero') end = stop('zero', '');
      else if (state === 'invalid') end = stop('invalid', head.reason);
      else if (head.end > filled) {
        if (base + head.end > limit) end = stop('invalid', 'the file ends within a record');
        else needed = head.end - at;
      } else {
        end = readRecord(batch);
      }
    }
    if (batch.length > 0) yield batch;
    if (end !== undefined) return end;

    // The remaining bytes move to the front. The window grows for a record that does not fit, and shrinks again after it.
    const rest = filled - at;
    const size = Math.max(needed, Math.min(WINDOW_BYTES, limit - base - at));
    const next = size === window.length ? window : new Uint8Array(size);
    next.set(window.subarray(at, filled));
    window = next;
    base += at;
    at = 0;
    filled = rest + (await file.read(window.subarray(rest, Math.min(size, limit - base)), base + rest));
    if (filled === rest) return stop('invalid', 'the file became shorter while it was read');
  }

  /** Checks the frame at `at` and advances to the next one. @returns the end if the frame is invalid */
  function readRecord(batch: WalRecord[]): SegmentEnd | undefined {
    const first = base + at === 0;
    let hasNonzeroPadding = false;
    for (let i = head.dataEnd; i < head.end; i++) hasNonzeroPadding ||= window[i] !== 0;
    if (head.type === CRC_TYPE) {
      if (chain !== undefined && head.crc !== chain) {
        return stop(
          'invalid',
          first ? 'it does not continue the previous file' : 'a sync marker does not match the checksum of the log',
        );
      }
      if (hasNonzeroPadding) return stop('invalid', NONZERO_PADDING, true);
      chain = head.crc;
      if (!first) lastMarker = base + at;
    } else {
      if (first || chain === undefined) return stop('invalid', 'a file must start with a checksum record');
      const data = window.subarray(head.dataStart, head.dataEnd);
      const crc = crc32c(data, chain);
      if (crc !== head.crc) return stop('invalid', 'the checksum does not match');
      if (hasNonzeroPadding) return stop('invalid', NONZERO_PADDING, true);
      const isCollected = options.collect || head.type === options.collectType;
      if (isCollected || options.check !== undefined) {
        const record = { type: head.type, data: new Uint8Array(data) };
        const problem = synchronous(options.check?.(record), 'check');
        if (problem !== undefined) return stop('invalid', problem, true);
        if (isCollected) batch.push(record);
      }
      chain = crc;
      records++;
    }
    at = head.end;
    return undefined;
  }
}

const NONZERO_PADDING = 'the padding is not zero';
