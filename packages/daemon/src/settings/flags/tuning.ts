import { valueTypes as type } from '../../flags/index.js';
import type { FeatureGateSettings } from '../feature-gates.js';
import { gates } from '../feature-gates.js';
import { type FlagTable, flag, flagOrDefault } from '../flag.js';

export interface TuningFlags {
  readonly 'feature-gates': FeatureGateSettings;
  readonly 'snapshot-catchup-entries': number;
  readonly 'compaction-batch-limit': number;
  readonly 'compaction-sleep-interval': number;
  readonly 'watch-progress-notify-interval': number;
  readonly 'warning-apply-duration': number;
  readonly 'bootstrap-defrag-threshold-megabytes': number;
  readonly 'corrupt-check-time': number;
  readonly 'compact-hash-check-time': number;
  readonly 'socket-reuse-port': boolean;
  readonly 'socket-reuse-address': boolean;
  readonly 'enable-grpc-gateway': boolean;
  readonly 'unsafe-no-fsync': boolean;
}

export const tuningFlags: FlagTable<TuningFlags> = {
  'feature-gates': flag('Tuning', gates, '', '3.6', 'Features to enable or disable: Name=true,Other=false'),
  'snapshot-catchup-entries': flag(
    'Tuning',
    type.integer(0),
    '5000',
    '3.6',
    'Number of log entries to keep after taking a snapshot, so that slow followers can catch up',
  ),
  'compaction-batch-limit': flagOrDefault(
    'Tuning',
    type.negativeAsZero(type.integer()),
    '1000',
    '3.6',
    'Maximum number of revisions removed in one compaction batch',
  ),
  'compaction-sleep-interval': flagOrDefault(
    'Tuning',
    type.durationFromZero,
    '10ms',
    '3.6',
    'Pause between two compaction batches, unless a client or a later compaction waits',
  ),
  'watch-progress-notify-interval': flagOrDefault(
    'Tuning',
    type.durationFromZero,
    '10m',
    '3.6',
    'Interval of progress notifications for idle watchers that requested them',
  ),
  'warning-apply-duration': flag(
    'Tuning',
    type.durationFromZero,
    '100ms',
    '3.6',
    'Log a warning for requests that take longer than this to apply',
  ),
  'bootstrap-defrag-threshold-megabytes': flag(
    'Tuning',
    type.integer(0),
    '0',
    '3.6',
    'Defragment at startup if that frees at least this many megabytes; 0 disables it',
  ),
  'corrupt-check-time': flag(
    'Tuning',
    type.durationFromZero,
    '0s',
    '3.6',
    'Interval at which the leader compares the data of all members and raises the CORRUPT alarm if a voter differs, as in etcd. With 0, --data-check-interval applies instead',
  ),
  'compact-hash-check-time': flag(
    'Tuning',
    type.duration,
    '1m',
    '3.6',
    'Interval at which the leader compares the compaction hashes of all members; requires the feature gate CompactHashCheck',
  ),
  'socket-reuse-port': flag(
    'Tuning',
    type.boolean,
    'false',
    '3.5',
    'Let other processes listen on the same TCP addresses (SO_REUSEPORT)',
  ),
  'socket-reuse-address': flag(
    'Tuning',
    type.boolean,
    'false',
    '3.5',
    'Without effect: addresses in TIME_WAIT can always be bound',
  ),
  'enable-grpc-gateway': flag('Tuning', type.boolean, 'true', '3.4', 'Serve the JSON gateway at /v3/'),
  'unsafe-no-fsync': flag(
    'Unsafe',
    type.boolean,
    'false',
    '3.4',
    'Never call fsync. A crash can lose acknowledged writes',
  ),
};
