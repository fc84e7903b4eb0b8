import type { File } from '@kontiki/std';

/** Port for reading a database file, which must not change meanwhile. */
export interface PageSource {
  /** Size of the file. */
  readonly sizeBytes: number;
  /**
   * Must return exactly these bytes, or fewer at the end of the file. Their memory must not be changed afterwards, because records are
   * views of it.
   *
   * @param into  memory of this length that may be used for the result. The reader will reuse it, so it must not be cached
   */
  read(position: number, length: number, into?: Uint8Array): Promise<Uint8Array>;
}

/** Port for writing a database to an empty file. */
export interface PageSink {
  /**
   * Must write all bytes, and keep no reference to them once resolved, because their memory is reused. Calls do not overlap. Each one
   * continues where the previous one ended, except for the last, which writes the first two pages at position 0.
   */
  write(bytes: Uint8Array, position: number): Promise<void>;
}

/** Some records, in order of their keys. Passed by reference: neither side may change them afterwards. */
export type Records = readonly (readonly [key: Uint8Array, value: Uint8Array])[];

/**
 * Cursor over records in order of their keys, without an object per record: after `next` has returned true, `key` and `value` are those of
 * the next record, until the next call.
 */
export interface RecordCursor {
  next(): boolean;
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The length of `key`, if creating that takes time. */
  readonly keyBytes?: number;
  /** The length of `value`, without creating it. */
  readonly valueBytes: number;
}

/** Reads from an open file. The caller closes it. */
export async function fileSource(file: Pick<File, 'size' | 'read'>): Promise<PageSource> {
  return {
    sizeBytes: await file.size(),
    async read(position, length, bytes = new Uint8Array(length)) {
      const filled = await file.read(bytes, position);
      return filled === length ? bytes : bytes.subarray(0, filled);
    },
  };
}

/** Writes to an open, empty file. The caller syncs and closes it. */
export function fileSink(file: Pick<File, 'write'>): PageSink {
  return { write: async (bytes, position) => file.write([bytes], position) };
}
