/**
 * For the simulator and the fuzzer of this repository: the member without its process, and its parsers. Not built, and
 * not published.
 *
 * @packageDocumentation
 */

export {
  AppendDecoder,
  AppendEncoder,
  MessageDecoder,
  MessageEncoder,
  NO_FEATURES,
  PeerError,
  type RaftFeatures,
  withFeatures,
} from '@kontiki/rafthttp';
export type { ServerOptions } from './config/options.js';
export { parseCommandLine } from './config/parse.js';
export { parseRequests } from './gateway/parse-requests.js';
export type { MemberLimits, MemberPorts, PeerOptions, PeerTransportPort } from './member/context/dependencies.js';
export type { LocalMember } from './member/local-member.js';
export { createMetrics } from './observability/metrics.js';
export { PeerClient } from './peers/peer-client.js';
export type { PeerHttpPort, PeerHttpRequest, PeerHttpResponse } from './peers/peer-http-client.js';
export { PeerRequestError } from './peers/peer-request-error.js';
export { LargeResponse } from './reads/large-response.js';
export { InProcessStreamCall, InProcessUnaryCall } from './rpc/calls/in-process-call.js';
export { type ServingMember, startServingMember } from './server/serving-member.js';
export { streamSnapshot } from './storage/snapshot-stream.js';
