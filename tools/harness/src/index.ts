/**
 * Shared by the tools that run real servers: finds the binaries, runs them, and sends requests to them.
 *
 * @packageDocumentation
 */
export { integerArgument, serverKindArgument } from './arguments.js';
export { Authority, type CertificateOptions, type Identity } from './authority.js';
export {
  type EtcdRelease,
  findEarlierKontiki,
  findEtcd,
  findEtcdctl,
  findEtcdOf,
  findHelm,
  findKontiki,
  findKubernetes,
  formerlyExperimental,
  type Program,
  type ProgramOptions,
  programOf,
  releaseOf,
  repositoryRoot,
  type ServerKind,
} from './binaries.js';
export { type Chromium, findChromium } from './chromium.js';
export { type Calls, Client, ok, type Reply } from './client.js';
export { ADMINISTRATOR, Certificates, USER } from './cluster/certificates.js';
export { Cluster, type MemberSettings, statusOf } from './cluster/cluster.js';
export { Links } from './cluster/link.js';
export type { ClusterMember } from './cluster/member.js';
export { PeerProxy } from './cluster/proxy.js';
export { Container } from './container.js';
export { damageLevelFile, runDamageSeeds } from './damage-level.js';
export { freePorts } from './free-ports.js';
export { publishedLibraries } from './libraries.js';
export { localEnvironment, registryEnvironment } from './local-environment.js';
export { nodeBinary } from './node-binary.js';
export { type ClientTls, type RawAnswer, type RawCallOptions, RawClient, type RawStream } from './raw-client.js';
export { type DelayedLink, openDelayedLink } from './rig/delayed-link.js';
export { enterNamespaces } from './rig/namespaces.js';
export { Volume, type VolumeFileSystem, type VolumeSpeed, type VolumeWrites } from './rig/volume.js';
export { runtimeBinary } from './runtime-binary.js';
export { findBackupProgram, type S3Fault, S3Server } from './s3-server.js';
export { type Exit, type MemberOptions, type ServerOptions, ServerProcess, type ServerTls } from './server-process.js';
export { SmallDisk, type SmallDiskKind } from './small-disk.js';
export { IS_THOROUGH } from './tier.js';
export { poll, until } from './wait.js';
