/**
 * The semantics of etcd's requests: validation, authorization, and their effects on keys, leases and users. Shared by all programs
 * that serve etcd's clients.
 *
 * @packageDocumentation
 */

export { type AccessRule, checkRule, ruleOf } from './access-rules.js';
export { applyRequest } from './apply-request.js';
export { checkPut, checkRange, checkTxn } from './checks.js';
export { EncodedParts } from './encoded-parts.js';
export { clusterHeader, HeaderField, type HeaderSource, header } from './header.js';
export { applyWrite, type WriteReply } from './kv.js';
export { type Caller, CallerPermissions, checkRequestPermission, type PermissionState } from './permissions.js';
export { type Condition, RequestError, statusOf } from './request-error.js';
export { type KvOutcome, type KvResponseOptions, measureResponse } from './response/kv-response.js';
export { PlannedMessage, type WholeMessage } from './response/planned-message.js';
export type { LeaseStore, Reply, Request, State, TokenStore } from './state.js';
export { fromProtoTxn, toProtoTxnResponse, toRangeOptions } from './txn-conversion.js';
export {
  checkConditionalPutViewPermission,
  checkGetViewPermission,
  checkPutViewPermission,
} from './view-permissions.js';
export type { PlannedResponses } from './watch/planned-responses.js';
export type { EventPacing, WatchSendSeconds, WatchSource, WatchStream } from './watch/watch-ports.js';
export { WatchStreams, type WatchStreamsOptions } from './watch/watch-streams.js';
