import { valueTypes as type } from '../flags/index.js';
import type { FeatureGate } from './feature-gates.js';
import { type Flag, type FlagTable, flag } from './flag.js';
import { type AuthFlags, authFlags } from './flags/auth.js';
import { type ClusteringFlags, clusteringFlags } from './flags/clustering.js';
import { type DiscoveryFlags, discoveryFlags } from './flags/discovery.js';
import { type MemberFlags, memberFlags } from './flags/member.js';
import { type ObservingFlags, observingFlags } from './flags/observing.js';
import { REMOVED_FLAGS, type RemovedFlag } from './flags/removed.js';
import { type SecurityFlags, securityFlags } from './flags/security.js';
import { type TuningFlags, tuningFlags } from './flags/tuning.js';
import { flagsWithoutEffect } from './flags/without-effect.js';

export interface ProcessFlags {
  readonly 'config-file': string;
  readonly version: boolean;
  readonly help: boolean;
}

const processFlags: FlagTable<ProcessFlags> = {
  'config-file': flag(
    'Process',
    type.text,
    '',
    '3.4',
    'YAML configuration file. If set, other flags and environment variables are ignored',
  ),
  version: flag('Process', type.boolean, 'false', '3.4', 'Print the version and exit'),
  help: flag('Process', type.boolean, 'false', '3.4', 'Print this text and exit'),
};

/** Every flag with an effect, with the type of its value. */
export type FlagValues = MemberFlags &
  ClusteringFlags &
  DiscoveryFlags &
  ObservingFlags &
  SecurityFlags &
  AuthFlags &
  TuningFlags &
  ProcessFlags;
export type FlagName = keyof FlagValues;

export const FLAGS: FlagTable<FlagValues> = {
  ...memberFlags,
  ...clusteringFlags,
  ...discoveryFlags,
  ...observingFlags,
  ...securityFlags,
  ...authFlags,
  ...tuningFlags,
  ...processFlags,
};

/** Old names of flags to current ones. etcd 3.7 has removed them; here they stay valid. */
export const OLD_NAMES: ReadonlyMap<string, string> = new Map([
  ...[
    'compact-hash-check-time',
    'corrupt-check-time',
    'compaction-batch-limit',
    'watch-progress-notify-interval',
    'warning-apply-duration',
    'bootstrap-defrag-threshold-megabytes',
    'memory-mlock',
    'snapshot-catchup-entries',
    'compaction-sleep-interval',
    'downgrade-check-time',
    'peer-skip-client-san-verification',
    'enable-distributed-tracing',
    'distributed-tracing-address',
    'distributed-tracing-service-name',
    'distributed-tracing-instance-id',
    'distributed-tracing-sampling-rate',
    'warning-unary-request-duration',
    'backend-bbolt-freelist-type',
  ].map((name): [string, string] => [`experimental-${name}`, name]),
  // The name in etcd's configuration file.
  ['experimental-snapshot-catch-up-entries', 'snapshot-catchup-entries'],
]);

/** Old flags that have become feature gates. */
export const OLD_GATE_FLAGS: ReadonlyMap<string, FeatureGate> = new Map<string, FeatureGate>([
  ['experimental-stop-grpc-service-on-defrag', 'StopGRPCServiceOnDefrag'],
  ['experimental-initial-corrupt-check', 'InitialCorruptCheck'],
  ['experimental-compact-hash-check-enabled', 'CompactHashCheck'],
  ['experimental-txn-mode-write-with-shared-buffer', 'TxnModeWriteWithSharedBuffer'],
  ['experimental-enable-lease-checkpoint', 'LeaseCheckpoint'],
  ['experimental-enable-lease-checkpoint-persist', 'LeaseCheckpointPersist'],
]);

/** Flags of the oldest versions, which etcd itself accepts with any value and ignores. */
export const IGNORED_FLAGS: ReadonlySet<string> = new Set([
  'cluster-active-size',
  'cluster-remove-delay',
  'cluster-sync-interval',
  'config',
  'force',
  'max-result-buffer',
  'max-retry-attempts',
  'peer-heartbeat-interval',
  'peer-election-timeout',
  'retry-interval',
  'snapshot',
  'v',
  'vv',
  'test.coverprofile',
  'test.outputdir',
]);

export type KnownFlag =
  | { readonly kind: 'flag'; readonly name: string; readonly flag: Flag<unknown> }
  | { readonly kind: 'gate'; readonly gate: FeatureGate; readonly flag: Flag<unknown> }
  | { readonly kind: 'removed'; readonly removed: RemovedFlag }
  | { readonly kind: 'ignored' };

const gateFlag: Flag<unknown> = flag('Tuning', type.boolean, 'false', '3.5', '') as Flag<unknown>;

/** @param name  without dashes; old names are found, too */
export function findFlag(name: string): KnownFlag | undefined {
  const current = OLD_NAMES.get(name) ?? name;
  const flag = Object.hasOwn(FLAGS, current) ? FLAGS[current as FlagName] : flagsWithoutEffect.get(current);
  if (flag !== undefined) return { kind: 'flag', name: current, flag: flag as Flag<unknown> };
  const gate = OLD_GATE_FLAGS.get(name);
  if (gate !== undefined) return { kind: 'gate', gate, flag: gateFlag };
  const removed = REMOVED_FLAGS.get(name);
  if (removed !== undefined) return { kind: 'removed', removed };
  return IGNORED_FLAGS.has(name) ? { kind: 'ignored' } : undefined;
}

/** The value of a flag that is given without one; `undefined` if it requires one. */
export function impliedValue(known: KnownFlag): string | undefined {
  if (known.kind === 'ignored') return '';
  if (known.kind === 'removed') return known.removed.isBoolean ? 'true' : undefined;
  return known.flag.type.implicitValue;
}

/** Every accepted name, current ones first. */
export function flagNames(): readonly string[] {
  return [
    ...Object.keys(FLAGS),
    ...flagsWithoutEffect.keys(),
    ...OLD_NAMES.keys(),
    ...OLD_GATE_FLAGS.keys(),
    ...REMOVED_FLAGS.keys(),
    ...IGNORED_FLAGS,
  ];
}

export function envName(prefix: 'ETCD' | 'KONTIKI', name: string): string {
  return `${prefix}_${name.toUpperCase().replaceAll('-', '_')}`;
}
