import { type Parsed, parseBoolean, type ValueType } from '../flags/index.js';

export type FeatureGate =
  | 'StopGRPCServiceOnDefrag'
  | 'InitialCorruptCheck'
  | 'CompactHashCheck'
  | 'TxnModeWriteWithSharedBuffer'
  | 'LeaseCheckpoint'
  | 'LeaseCheckpointPersist'
  | 'SetMemberLocalAddr'
  | 'FastLeaseKeepAlive'
  | 'PriorityRequest'
  | 'NonBlockingDefrag'
  | 'FollowerCommit';

/** Sets all gates of a stage. */
export type StageGate = 'AllAlpha' | 'AllBeta';

export interface FeatureGateSpec {
  readonly stage: 'ALPHA' | 'BETA';
  readonly defaultValue: boolean;
  readonly meaning: string;
  /** Set if both settings have the same effect: why. */
  readonly withoutEffect?: string;
  /** The gate of its stage does not set it, so that settings written for etcd keep their meaning. */
  readonly isOnlyByName?: boolean;
}

export const FEATURE_GATES: ReadonlyMap<FeatureGate, FeatureGateSpec> = new Map<FeatureGate, FeatureGateSpec>([
  [
    'StopGRPCServiceOnDefrag',
    {
      stage: 'ALPHA',
      defaultValue: false,
      meaning: 'report NOT_SERVING to gRPC health checks while the database is defragmented; requests are still served',
    },
  ],
  [
    'InitialCorruptCheck',
    {
      stage: 'ALPHA',
      defaultValue: false,
      meaning: 'compare data with the other members before serving, and refuse to start if it differs',
    },
  ],
  [
    'CompactHashCheck',
    {
      stage: 'ALPHA',
      defaultValue: false,
      meaning: 'the leader compares the hashes of compactions between members; a difference raises the CORRUPT alarm',
    },
  ],
  [
    'TxnModeWriteWithSharedBuffer',
    {
      stage: 'BETA',
      defaultValue: true,
      meaning: 'how the reads inside a writing transaction are buffered',
      withoutEffect: 'no such buffer is needed',
    },
  ],
  [
    'LeaseCheckpoint',
    {
      stage: 'ALPHA',
      defaultValue: false,
      meaning:
        'also record the remaining TTL of leases in the form that etcd members use; enable it on all members or on none',
    },
  ],
  [
    'LeaseCheckpointPersist',
    {
      stage: 'ALPHA',
      defaultValue: false,
      meaning: 'keep these checkpoints across restarts; requires LeaseCheckpoint',
    },
  ],
  [
    'SetMemberLocalAddr',
    {
      stage: 'ALPHA',
      defaultValue: false,
      meaning: 'connect to other members from the first address of --initial-advertise-peer-urls that is not loopback',
    },
  ],
  [
    'FastLeaseKeepAlive',
    {
      stage: 'BETA',
      defaultValue: true,
      meaning: 'renew a lease without waiting until everything committed is applied',
      withoutEffect: 'what is committed is applied at once',
    },
  ],
  [
    'PriorityRequest',
    {
      stage: 'ALPHA',
      defaultValue: false,
      meaning: 'under overload, keep accepting lease revocations for longer than other requests',
    },
  ],
  [
    'NonBlockingDefrag',
    {
      stage: 'BETA',
      defaultValue: true,
      meaning: 'serve requests while the database is defragmented, as etcd 3.8 does',
      withoutEffect: 'a defragmentation never blocks requests',
    },
  ],
  [
    'FollowerCommit',
    {
      stage: 'ALPHA',
      defaultValue: false,
      meaning:
        'with three voters, a write at a follower takes one round trip; reads wait while no follower can write. AllAlpha does not set it',
      isOnlyByName: true,
    },
  ],
]);

/** The parsed `--feature-gates`: `Name=true,Name2=false`. `AllAlpha` and `AllBeta` set all gates of a stage. */
export type FeatureGateSettings = ReadonlyMap<string, boolean>;

const STAGE_GATES: ReadonlyMap<string, FeatureGateSpec['stage']> = new Map<StageGate, FeatureGateSpec['stage']>([
  ['AllAlpha', 'ALPHA'],
  ['AllBeta', 'BETA'],
]);

export function stageOf(gate: FeatureGate | StageGate): FeatureGateSpec['stage'] {
  return STAGE_GATES.get(gate) ?? FEATURE_GATES.get(gate as FeatureGate)!.stage;
}

function parseFeatureGates(text: string): Parsed<FeatureGateSettings> {
  const settings = new Map<string, boolean>();
  for (const part of text.split(',').map((piece) => piece.trim())) {
    if (part === '') continue;
    const [name = '', value] = part.split('=', 2).map((piece) => piece.trim());
    if (!STAGE_GATES.has(name) && !FEATURE_GATES.has(name as FeatureGate)) {
      const names = [...FEATURE_GATES.keys(), ...STAGE_GATES.keys()].join(', ');
      return { problem: `unrecognized feature gate: ${name}, expected one of ${names}` };
    }
    if (value === undefined)
      return { problem: `missing bool value for ${name}, expected ${name}=true or ${name}=false` };
    const on = parseBoolean(value);
    if (on === undefined) return { problem: `invalid value of ${name}: ${value}, expected true or false` };
    settings.set(name, on);
  }
  return { value: settings };
}

/**
 * Resolves the setting of every gate: its own, else that of its stage, else the default.
 */
export function resolveFeatureGates(
  settings: FeatureGateSettings,
): Parsed<ReadonlyMap<FeatureGate | StageGate, boolean>> {
  const wanted = new Map<FeatureGate | StageGate, boolean>();
  for (const gate of STAGE_GATES.keys()) wanted.set(gate as StageGate, settings.get(gate) ?? false);
  for (const [gate, spec] of FEATURE_GATES) {
    const ofStage = spec.isOnlyByName ? undefined : settings.get(stageGateOf(spec));
    wanted.set(gate, settings.get(gate) ?? ofStage ?? spec.defaultValue);
  }
  if (wanted.get('LeaseCheckpointPersist') === true && wanted.get('LeaseCheckpoint') !== true) {
    return { problem: 'enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint' };
  }
  return { value: wanted };
}

function stageGateOf(spec: FeatureGateSpec): string {
  return [...STAGE_GATES].find(([, stage]) => stage === spec.stage)![0];
}

export const gates: ValueType<FeatureGateSettings> = {
  label: 'gates',
  parse: parseFeatureGates,
  format: (value) => [...value].map(([gate, on]) => `${gate}=${on}`).join(','),
};
