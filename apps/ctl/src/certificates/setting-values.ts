/*
 * The settings that members can share, and the values with which a member starts. kontikictl cannot import the server,
 * so tools/sim/test/shared-settings.test.ts compares these rules with its parser.
 */
import {
  type Parsed,
  parseBoolean,
  parseLongDuration,
  valueTypes as type,
  type ValueType,
} from '@kontiki/daemon/flags';
import { logLevel } from '@kontiki/daemon/log';
import { tlsVersions } from '@kontiki/daemon/tls';
import { parseDuration } from '@kontiki/std';
import { parseSettings, spellingOf, unquoted } from './settings-text.js';

const count = type.integer(0);
const interval = restricted(type.duration, (ms) => ms >= 0, 'a duration that is not negative');

/** None of them is about one member's role or machine, is meant for a single start, or names a file to read. */
const TYPES = {
  'auto-compaction-mode': type.choice('periodic', 'revision'),
  'auto-compaction-retention': type.textOrInteger,
  'emergency-compaction-retention': count,
  'quota-backend-bytes': type.integer(),
  'nospace-recovery': type.boolean,
  'max-request-bytes': type.integer(1),
  'max-txn-ops': count,
  'heartbeat-interval': type.integer(1),
  'election-timeout': type.integer(1, 50_000),
  'pre-vote': type.boolean,
  'snapshot-count': count,
  'snapshot-catchup-entries': count,
  'max-learners': count,
  'promote-learners-after': interval,
  'watch-progress-notify-interval': interval,
  'data-check-interval': interval,
  'corrupt-check-time': interval,
  'compact-hash-check-time': restricted(type.duration, (ms) => ms > 0, 'a duration above 0'),
  'audit-log': type.text,
  'audit-log-keys': type.choice('plain', 'hashed', 'off'),
  'audit-log-reads': type.boolean,
  'audit-log-max-size': type.integer(1, 1_000_000),
  'audit-log-max-bytes': restricted(type.size, (bytes) => bytes === 0 || bytes >= 1e6, 'at least 1MB, such as 1GiB'),
  'auth-token-ttl': type.integer(0, 31_536_000),
  'bcrypt-cost': type.integerOrZero(4, 31),
  'tls-min-version': type.text,
  'tls-max-version': type.text,
  'cipher-suites': type.list,
  'feature-gates': type.list,
  metrics: type.choice('basic', 'extensive'),
  'log-level': logLevel,
  'log-format': type.choice('json', 'console'),
};
type Values = { readonly [Key in keyof typeof TYPES]?: (typeof TYPES)[Key] extends ValueType<infer T> ? T : never };

export const SHARED_KEYS: readonly string[] = Object.keys(TYPES);

const GATES = [
  ...['StopGRPCServiceOnDefrag', 'InitialCorruptCheck', 'CompactHashCheck', 'TxnModeWriteWithSharedBuffer'],
  ...['LeaseCheckpoint', 'LeaseCheckpointPersist', 'SetMemberLocalAddr', 'FastLeaseKeepAlive', 'PriorityRequest'],
  ...['FollowerCommit', 'AllAlpha', 'AllBeta'],
];
const NO_VALUE = /^(?:~|null|Null|NULL|\[\])$/;
/** A member reads these as plain spaces. */
const FOREIGN_SPACES = /[\u00a0\u2000-\u200b\u202f\u2060\u3000\ufeff]/g;

/** Why a member would refuse this config.yml. Only the shared keys are checked. */
export function settingsProblem(config: string): string | undefined {
  const settings = parseSettings(config.replace(/^\ufeff/, '').replace(FOREIGN_SPACES, ' '));
  const given = new Map([...settings].map(([key, value]) => [spellingOf(key), value]));
  const values: Record<string, unknown> = {};
  for (const [key, valueType] of Object.entries<ValueType<unknown>>(TYPES)) {
    const yaml = given.get(spellingOf(key));
    if (yaml === undefined || NO_VALUE.test(yaml)) continue;
    const parsed = parseValue(valueType, yaml);
    if ('problem' in parsed) {
      const size = type.size.parse(unquoted(yaml));
      const isSize = key.endsWith('-bytes') && 'value' in size && 'value' in valueType.parse(String(size.value));
      return `${key} cannot be ${yaml}: ${isSize ? `it takes no unit, so write ${size.value}` : parsed.problem}`;
    }
    if (parsed.value !== undefined) values[key] = parsed.value;
  }
  const hasOldCheckpointFlag = given.has(spellingOf('experimental-enable-lease-checkpoint'));
  return (
    timingProblem(values) ??
    retentionProblem(values) ??
    tlsProblem(values) ??
    gatesProblem(values, hasOldCheckpointFlag)
  );
}

function parseValue(valueType: ValueType<unknown>, yaml: string): Parsed<unknown> {
  const items: readonly unknown[] = yaml.startsWith('[') ? (JSON.parse(yaml) as unknown[]) : [unquoted(yaml)];
  if (!items.every((item) => typeof item === 'string')) return { problem: 'expected one value or a list of values' };
  const text = items.map((item) => valueType.fromYaml?.(item) ?? item).join();
  if (text.trim() === '' && valueType.emptyIsDefault) return { value: undefined };
  return valueType.parse(valueType.label === 'text' ? text : text.trim());
}

function restricted(base: ValueType<number>, allows: (value: number) => boolean, expected: string): ValueType<number> {
  return {
    ...base,
    parse(text) {
      const parsed = base.parse(text);
      return 'problem' in parsed || allows(parsed.value) ? parsed : { problem: `expected ${expected}` };
    },
  };
}

function timingProblem(values: Values): string | undefined {
  const { 'heartbeat-interval': heartbeatMs = 100, 'election-timeout': electionMs = 1000 } = values;
  if (electionMs >= 5 * heartbeatMs) return undefined;
  return `election-timeout (${electionMs}) must be at least 5 times heartbeat-interval (${heartbeatMs})`;
}

function retentionProblem(values: Values): string | undefined {
  const { 'auto-compaction-mode': mode, 'auto-compaction-retention': retention = '0' } = values;
  // A leading zero does not make this number octal.
  if ('value' in count.parse(retention.replace(/^([+-]?)0+(?=\d+$)/, '$1'))) return undefined;
  const periodMs = mode === 'revision' ? parseDuration(retention) : parseLongDuration(retention);
  if (periodMs !== undefined && periodMs >= 0) return undefined;
  const expected = mode === 'revision' ? 'a number of revisions' : 'hours, or a duration such as 30m';
  return `auto-compaction-retention cannot be ${retention}: expected ${expected}`;
}

function tlsProblem(values: Values): string | undefined {
  const defaults = { 'tls-min-version': '', 'tls-max-version': '', 'cipher-suites': [] };
  const parsed = tlsVersions({ ...defaults, ...values });
  const keys = Object.keys(defaults).filter((key) => key in values);
  return 'problem' in parsed ? `${keys.join(', ')}: ${parsed.problem}` : undefined;
}

function gatesProblem(values: Values, hasOldCheckpointFlag: boolean): string | undefined {
  const gates = new Map<string, boolean>();
  for (const part of values['feature-gates'] ?? []) {
    const [name = '', text = ''] = part.split('=').map((piece) => piece.trim());
    const value = parseBoolean(text);
    if (!GATES.includes(name) || value === undefined)
      return `feature-gates cannot have ${part}: expected NAME=true or NAME=false, with one of ${GATES.join(', ')}`;
    gates.set(name, value);
  }
  const isOn = (name: string): boolean => gates.get(name) ?? gates.get('AllAlpha') ?? false;
  return isOn('LeaseCheckpointPersist') && !isOn('LeaseCheckpoint') && !hasOldCheckpointFlag
    ? 'in feature-gates, LeaseCheckpointPersist needs LeaseCheckpoint=true'
    : undefined;
}
