/**
 * For the programs and tools of this repository, which bundle it or run from sources. Not built, and not published.
 *
 * @packageDocumentation
 */

export { checkDelete, checkRangeStream } from './checks.js';
export { fromProtoPermission, toProtoPermission } from './permission-conversion.js';
export { checkKeepAlivePermission, checkRangePermission } from './permissions.js';
export type { CompactionReply } from './state.js';
export { fromRangeResult, revisionHeader } from './txn-conversion.js';
export { measuredRange } from './usage.js';
