/** Who belongs to a cluster: members, their ids and versions, alarms, bootstrap and rebuild. No I/O. */
export { type AlarmStore, Alarms, CORRUPT, NOSPACE } from './alarms.js';
export {
  ClusterBootstrapError,
  type InitialMembers,
  type JoinPorts,
  type KnownMember,
  type Rejoin,
  rejoinCluster,
  resolveInitialMembers,
} from './bootstrap.js';
export { MIN_PEER_VERSION } from './compatibility.js';
export {
  createIdentity,
  EMPTY_ORIGIN,
  type IdentityReport,
  identityToPropose,
  isRestoredOrigin,
  UNKNOWN_ORIGIN,
} from './identity.js';
export { checkBootstrap, parseInitialCluster, resolveAll } from './initial-cluster.js';
export { decodeMemberChange, describeMember, encodeMemberChange, parseMember } from './member-change.js';
export { clusterId, hexId, memberId, type Sha1 } from './member-id.js';
export {
  type Downgrade,
  isStarted,
  type Member,
  type MemberChange,
  type MemberStore,
  Membership,
  NO_DOWNGRADE,
  type PersistedMembership,
} from './membership.js';
export {
  type HistoryMismatch,
  judgePeer,
  type LocalFacts,
  mayBeWiped,
  PEER_ROLES,
  type PeerProfile,
  type PeerRole,
  type PeerVerdict,
  servesRestoredAlone,
} from './peer-rules.js';
export {
  decodeRebuild,
  encodeRebuild,
  isRunning,
  REBUILD_PHASES,
  type Rebuild,
  type RebuildPlan,
  type RebuildState,
} from './rebuild.js';
export { awaitRebuild, isAddedAnew, type Removal, type ReplacementPorts, removalOf } from './replacement.js';
export {
  CLUSTER_VERSION_UNDECIDED,
  ClusterTooNewError,
  checkClusterVersion,
  compareMinorVersions,
  ETCD_VERSION,
  formatClusterVersion,
  isReadableStorageVersion,
  KONTIKI_VERSION,
  type MinorVersion,
  parseMinorVersion,
  shortVersion,
  storageVersionOf,
} from './version.js';
