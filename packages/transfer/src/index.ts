/**
 * Import and export of keys, for the console and `kontikictl`. It runs in browsers and in Node, and performs no I/O.
 *
 * @packageDocumentation
 */

export {
  decodeText,
  encodeText,
  endOfPrefix,
  fromBytes,
  fromUtf8,
  type Key,
  parseKey,
  showKey,
  toBytes,
} from './bytes.js';
export type { Entry, Note } from './entries.js';
export { type ExportChunk, type ExportOptions, exportKeys } from './export.js';
export { type FormatOptions, formatKeys, type Pair } from './format-keys.js';
export { EXPORT_EXTENSIONS, EXPORT_FORMATS, type ExportFormat, FILE_FORMATS, type FileFormat } from './formats.js';
export {
  applyImport,
  type Change,
  type ImportOptions,
  type ImportOutcome,
  type ImportPlan,
  planImport,
} from './import.js';
export { MAX_FILE_BYTES, MAX_KEYS, MAX_TEXT_BYTES, MAX_YAML_BYTES } from './limits.js';
export { MESSAGES, type MessageId, messageText, TransferError } from './messages.js';
export {
  checkFileSize,
  type ImportFile,
  type ReadOptions,
  readImportFile,
} from './read-file.js';
export type { Put, Store, StoredKey, StoredPage, StoreLimits } from './store.js';
