/**
 * Import, export and the other actions on many keys, for the console and `kontikictl`. It runs in browsers and in Node,
 * and performs no I/O.
 *
 * @packageDocumentation
 */

export { type Change, type ComparedPlan, countsOf, planImport } from './actions/compare.js';
export { type DeletePlan, planDelete } from './actions/delete.js';
export { JoinError, JoinedHistory } from './actions/joined-history.js';
export { type Move, planMove } from './actions/move.js';
export type { ActionOptions, Phase, Plan, Step } from './actions/plan.js';
export { REQUEST_OVERHEAD_BYTES, readLimits, sizeOf } from './actions/plan.js';
export {
  type Comparison,
  compareRestore,
  type LeaseChoices,
  type LeftOut,
  planRestore,
  type Restore,
  type RestorePlan,
  type SavedKey,
} from './actions/restore.js';
export type { ChangedKey } from './actions/review.js';
export { type Report, resumePlan, runPlan } from './actions/run.js';
export { pagesOf, rangeOf, type Selected, selectedStore } from './actions/selection.js';
export { planUndo, readWrites, type UndoPlan, type Write, writesOf } from './actions/undo.js';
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
export type { Archive, Version } from './history/archive.js';
export {
  type AuditLine,
  type ConsoleFiles,
  continueSearch,
  GAPS,
  LOGIN_METHOD,
  type MemberSearch,
  readAuthors,
  startSearches,
} from './history/audit.js';
export {
  type ChangedRevision,
  readHistory,
} from './history/changes.js';
export { CompactedError, currentRevision, type History, type RevisionSpan, replay } from './history/replay.js';
export { type Revisions, revisionAt, timeOf } from './history/revisions.js';
export { MAX_FILE_BYTES, MAX_KEYS, MAX_TEXT_BYTES, MAX_YAML_BYTES } from './limits.js';
export { MESSAGES, type MessageId, messageText, TransferError } from './messages.js';
export {
  checkFileSize,
  type ImportFile,
  type ReadOptions,
  readImportFile,
} from './read-file.js';
export { isRefusal, isServerError } from './refusals.js';
export { type Permission, Rights } from './rights.js';
export { containsSecret, isSecretName } from './secrets.js';
export type {
  KeyChange,
  KeyRange,
  PrefixQuota,
  ReadKeysOptions,
  Store,
  StoredKey,
  StoredPage,
  StoreLimits,
  Transaction,
  Watched,
  WrittenTime,
} from './store.js';
