/**
 * For the programs and tools of this repository, which bundle it or run from sources. Not built, and not published.
 *
 * @packageDocumentation
 */

export { jsonValues } from './json/parse.js';
export { methodsByHttpPath } from './json/routes.js';
export { messagesOf } from './json/schema.js';
export { entrySize, writeEntry, writeEntryHead } from './preencoded/entry.js';
export { KeepAliveResponseFields } from './preencoded/keep-alive-response.js';
export type { EncodedOperation, Proposer } from './preencoded/operation.js';
export { maxEntryBytes, writeOperation } from './preencoded/operation.js';
export { SucceededPutFields } from './preencoded/txn-response.js';
export { OperationView } from './views/operation-view.js';
