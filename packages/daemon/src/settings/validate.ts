import { formatDuration, parseDuration } from '@kontiki/std';
import { bindProblem, isSameAddress, type Parsed, parseInteger, parseLongDuration } from '../flags/index.js';
import { needsBuiltinEngine } from '../grpc/index.js';
import type { LogOutput, LogRotationOptions } from '../log/index.js';
import { tlsVersions } from '../tls/index.js';
import { resolveFeatureGates } from './feature-gates.js';
import type { FlagValues } from './flags.js';
import type { Merged } from './merge.js';
import type { Warning } from './settings.js';

/** An output that etcd supports. */
export const JOURNAL = 'systemd/journal';
const HOUR_MS = 3_600_000;
const MAX_ELECTION_MS = 50_000;
const MAX_FLOOD_PAUSE_MS = 100;

const MIN_BUDGET_MEBIBYTES = 128;

/**
 * Checks flags against each other. The server also checks those of discovery, certificates and tokens.
 *
 * @returns the first problem, with etcd's text if it has one
 */
export function valuesProblem({ values, given }: Merged): string | undefined {
  return (
    urlProblem(values) ??
    timeProblem(values) ??
    tracingProblem(values) ??
    floodPauseProblem(values) ??
    engineProblem(values, given) ??
    memoryProblem(values) ??
    auditProblem(values) ??
    problemOf(tlsVersions(values)) ??
    problemOf(resolveFeatureGates(values['feature-gates'])) ??
    problemOf(compactionPolicy(values['auto-compaction-mode'], values['auto-compaction-retention'])) ??
    problemOf(logOutputs(values['log-outputs'])) ??
    problemOf(logRotation(values))
  );
}

/** Whether a member with explicit listen addresses would advertise the default one. */
export function lacksAdvertisedUrls({ given }: Merged): boolean {
  return given.has('listen-client-urls') && !given.has('advertise-client-urls');
}

function problemOf(parsed: Parsed<unknown>): string | undefined {
  return 'problem' in parsed ? parsed.problem : undefined;
}

function tracingProblem(values: FlagValues): string | undefined {
  const address = values['distributed-tracing-address'];
  return !values['enable-distributed-tracing'] || /^(\[[\da-f:.]+\]|[^\s:/]+):\d+$/i.test(address)
    ? undefined
    : `--distributed-tracing-address "${address}" must be host:port`;
}

function floodPauseProblem({ 'flood-pause': pauseMs }: FlagValues): string | undefined {
  return pauseMs >= 0 && pauseMs <= MAX_FLOOD_PAUSE_MS
    ? undefined
    : `--flood-pause must be from 0 to ${MAX_FLOOD_PAUSE_MS}ms`;
}

/** A value that turns a measure off is accepted, because grpc-js follows it. */
function engineProblem(values: FlagValues, given: Merged['given']): string | undefined {
  if (values['grpc-engine'] !== 'grpc-js') return undefined;
  if (given.has('flood-pause') && values['flood-pause'] > 0) {
    return needsBuiltinEngine('--flood-pause', 'does not pace floods');
  }
  if (given.has('request-order') && values['request-order'] === 'fair') {
    return needsBuiltinEngine('--request-order=fair', 'serves requests as they arrive');
  }
  if (given.has('grpc-keepalive-min-time') && values['grpc-keepalive-min-time'] > 0) {
    return needsBuiltinEngine('--grpc-keepalive-min-time', 'does not limit the pings of clients');
  }
  return undefined;
}

function auditProblem({ 'audit-log-max-bytes': bytes }: FlagValues): string | undefined {
  return bytes === 0 || bytes >= 1_000_000
    ? undefined
    : `--audit-log-max-bytes must be at least 1MB; it is ${bytes} bytes. Give a size with a unit, such as 1GiB`;
}

function memoryProblem({ 'memory-budget': bytes }: FlagValues): string | undefined {
  return bytes === 0 || bytes >= MIN_BUDGET_MEBIBYTES * 2 ** 20
    ? undefined
    : `--memory-budget must be at least ${MIN_BUDGET_MEBIBYTES}MiB, a third of which Node.js takes; it is ${bytes} bytes`;
}

function urlProblem(values: FlagValues): string | undefined {
  const bound = ['listen-peer-urls', 'listen-client-urls', 'listen-client-http-urls', 'listen-metrics-urls'] as const;
  for (const name of bound) {
    const problem = bindProblem(values[name]);
    if (problem !== undefined) return problem;
  }
  for (const name of ['initial-advertise-peer-urls', 'advertise-client-urls'] as const) {
    const empty = values[name].find((url) => url.kind === 'tcp' && url.host === '');
    if (empty !== undefined) {
      return `--${name} "${values[name].map((url) => url.text).join(',')}" must be "host:port" (unexpected empty host (${empty.text}))`;
    }
  }
  const duplicate = values['listen-client-http-urls'].find((url) =>
    values['listen-client-urls'].some((other) => isSameAddress(url, other)),
  );
  return duplicate === undefined
    ? undefined
    : `cannot bind both --listen-client-urls and --listen-client-http-urls on the same url ${duplicate.text}`;
}

function timeProblem(values: FlagValues): string | undefined {
  const heartbeatMs = values['heartbeat-interval'];
  const electionMs = values['election-timeout'];
  if (heartbeatMs === 0) return '--heartbeat-interval must be >0 (set to 0ms)';
  if (electionMs === 0) return '--election-timeout must be >0 (set to 0ms)';
  if (5 * heartbeatMs > electionMs) {
    return `--election-timeout[${electionMs}ms] should be at least as 5 times as --heartbeat-interval[${heartbeatMs}ms]`;
  }
  if (electionMs > MAX_ELECTION_MS) {
    return `--election-timeout[${electionMs}ms] is too long, and should be set less than ${MAX_ELECTION_MS}ms`;
  }
  const hashCheckMs = values['compact-hash-check-time'];
  if (hashCheckMs <= 0) return `--compact-hash-check-time must be >0 (set to ${formatDuration(hashCheckMs)})`;
  for (const name of ['data-check-interval', 'promote-learners-after'] as const) {
    if (values[name] < 0) return `--${name} must not be negative (set to ${formatDuration(values[name])})`;
  }
  return undefined;
}

export type CompactionPolicy =
  | { readonly mode: 'off' }
  | { readonly mode: 'periodic'; readonly periodMs: number }
  | { readonly mode: 'revision'; readonly revisions: number };

/**
 * A bare number counts hours in periodic mode and revisions in revision mode. As in etcd, it is decimal also with a leading zero,
 * and a duration in revision mode stands for as many revisions as it has nanoseconds.
 */
export function compactionPolicy(
  mode: FlagValues['auto-compaction-mode'],
  retention: string,
): Parsed<CompactionPolicy> {
  const number = parseInteger(retention.replace(/^([+-]?)0+(?=\d+$)/, '$1'), { min: 0, max: Number.MAX_SAFE_INTEGER });
  if ('value' in number) {
    if (number.value === 0) return { value: { mode: 'off' } };
    return mode === 'revision'
      ? { value: { mode, revisions: number.value } }
      : { value: { mode, periodMs: number.value * HOUR_MS } };
  }
  const periodMs = mode === 'revision' ? parseDuration(retention) : parseLongDuration(retention);
  if (periodMs === undefined || periodMs < 0) {
    const expected =
      mode === 'revision' ? 'a number of revisions in revision mode' : 'hours, or a duration such as 30m';
    return { problem: `invalid value "${retention}" for --auto-compaction-retention: expected ${expected}` };
  }
  const nanoseconds = Math.min(Math.round(periodMs * 1e6), Number.MAX_SAFE_INTEGER);
  if (nanoseconds === 0) return { value: { mode: 'off' } };
  return { value: mode === 'revision' ? { mode, revisions: nanoseconds } : { mode, periodMs } };
}

/** Warns of a retention that looks like a time, but does not compact for a very long one, and of a missing one. */
export function retentionWarnings(values: FlagValues): readonly Warning[] {
  const { 'auto-compaction-mode': mode, 'auto-compaction-retention': retention } = values;
  const { 'auto-compaction-min-bytes': minBytes } = values;
  const policy = compactionPolicy(mode, retention);
  if (minBytes > 0 && 'value' in policy && policy.value.mode === 'off') {
    const message =
      '--auto-compaction-min-bytes has no effect without automatic compaction; set --auto-compaction-retention';
    return [{ message, fields: { 'auto-compaction-min-bytes': minBytes } }];
  }
  if (mode !== 'revision' || !parseDuration(retention)) return [];
  const message =
    'in revision mode, a duration keeps one revision for each of its nanoseconds; use --auto-compaction-mode=periodic';
  return [{ message, fields: { 'auto-compaction-retention': retention } }];
}

/** Names for stderr. systemd forwards it to the journal. */
const STDERR: ReadonlySet<string> = new Set(['default', 'stderr', JOURNAL]);

export function logOutputs(names: readonly string[]): Parsed<readonly LogOutput[]> {
  if (names.length === 0) return { problem: '--log-outputs needs at least one output' };
  const outputs = new Map<string, LogOutput>();
  for (const name of names) {
    if (name === 'default' && new Set(names).size > 1) {
      return { problem: 'multi logoutput for "default" is not supported yet: name stderr instead' };
    }
    if (name === 'stdout') outputs.set(name, { kind: 'stdout' });
    else if (STDERR.has(name)) outputs.set('stderr', { kind: 'stderr' });
    else outputs.set(name, { kind: 'file', path: name });
  }
  return { value: [...outputs.values()] };
}

/** The value is `undefined` if rotation is disabled. */
export function logRotation(values: FlagValues): Parsed<LogRotationOptions | undefined> {
  if (!values['enable-log-rotation']) return { value: undefined };
  const outputs = logOutputs(values['log-outputs']);
  if ('problem' in outputs) return outputs;
  const files = outputs.value.filter(({ kind }) => kind === 'file').length;
  // etcd also starts with several outputs of which none is a file.
  if (files > 1 || (files === 0 && values['log-outputs'].length === 1)) {
    return { problem: '--enable-log-rotation needs exactly one file path in --log-outputs' };
  }
  const text = values['log-rotation-config-json'];
  let config: unknown;
  try {
    config = JSON.parse(text);
  } catch {
    return { problem: `improperly formatted log rotation config: ${text} is not JSON` };
  }
  if (typeof config !== 'object' || Array.isArray(config)) {
    return { problem: 'invalid log rotation config: expected a JSON object' };
  }
  const numbers = { maxsize: 100, maxage: 0, maxbackups: 0 };
  const switches = { localtime: false, compress: false };
  // As in Go, keys match in any case, and unknown keys and null are ignored.
  for (const [name, value] of Object.entries(config ?? {})) {
    const key = name.toLowerCase();
    if (value === null) continue;
    if (Object.hasOwn(numbers, key)) {
      if (!Number.isInteger(value)) return { problem: `invalid log rotation config: ${key} must be a whole number` };
      numbers[key as keyof typeof numbers] = Math.min(Math.max(0, value as number), Number.MAX_SAFE_INTEGER);
    } else if (Object.hasOwn(switches, key)) {
      if (typeof value !== 'boolean') return { problem: `invalid log rotation config: ${key} must be true or false` };
      switches[key as keyof typeof switches] = value;
    }
  }
  return {
    value: {
      // 0 means the default, as in etcd's library.
      maxMegabytes: numbers.maxsize === 0 ? 100 : numbers.maxsize,
      maxAgeDays: numbers.maxage,
      maxBackups: numbers.maxbackups,
      localTime: switches.localtime,
      compress: switches.compress,
    },
  };
}
