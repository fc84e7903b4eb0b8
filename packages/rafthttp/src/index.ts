/** etcd's protocol for raft messages and snapshots between members. */
export type { OutgoingFiles, PeerEvents, SnapshotFilesPort, SnapshotPort } from './context.js';
export {
  createDialer,
  type Dialer,
  type DialOptions,
  peerUrls,
  plainDialer,
  requestTarget,
  type SecureDialer,
} from './dial.js';
export { PeerError } from './errors.js';
export { NO_FEATURES, type RaftFeatures, withFeatures } from './features.js';
export type { PeerAdmission, RefusalReason } from './headers.js';
export type { PeerMetrics } from './metrics.js';
export { IDENTITY_HEADER } from './profile-headers.js';
export { PeerTransport } from './transport.js';
export type { FilesOffer } from './wire/files-offer.js';
export { MessageDecoder, MessageEncoder } from './wire/message-stream.js';
export { AppendDecoder, AppendEncoder } from './wire/msgappv2.js';
