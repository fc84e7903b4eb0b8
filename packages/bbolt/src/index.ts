/**
 * Reads, checks and writes bbolt database files, without interpreting their buckets and records.
 *
 * @packageDocumentation
 */

export { BboltError, type BboltErrorCode, type BboltErrorOptions } from './errors.js';
export { fileSink, fileSource, type PageSink, type PageSource, type RecordCursor, type Records } from './ports.js';
export { type BucketPath, DatabaseReader, type RecordsOptions } from './reader.js';
export { type Bucket, type DatabaseStream, streamDatabase } from './stream.js';
export { DatabaseWriter, type RecordChunks, type WriterOptions } from './writer.js';
