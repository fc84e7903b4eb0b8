/**
 * For the programs and tools of this repository, which bundle it or run from sources. Not built, and not published.
 *
 * @packageDocumentation
 */

export { findFileBackend } from './adapters/find-backend.js';
export { META_TABLE, markScheduled, readMarks } from './backend/layout.js';
export type { RowCursor } from './backend/rows.js';
export { HISTORY_TABLE, historyRuns } from './backend/rows.js';
export { decodeKeyValue, encodeKeyValue } from './codec.js';
export { estimateCopyBytes } from './files/copy/copied-files.js';
export { COPY_FORMAT } from './files/copy/format.js';
export { contains, folderOf, isEmpty } from './range.js';
export { decodeRevision, encodeRevision, isTombstone } from './revision.js';
export { NaiveStore } from './testing/model.js';
