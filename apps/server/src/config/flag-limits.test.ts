/** Unusual values with which etcd 3.7 starts. */
import { FLAGS } from '@kontiki/daemon/settings';
import { expect, it } from 'vitest';
import { parseCommandLine } from './parse.js';

const MAX_SAFE = Number.MAX_SAFE_INTEGER;
const JWT = '--auth-token=jwt,sign-method=HS256,priv-key=key';
const rotation = (json: string): string =>
  `--enable-log-rotation --log-outputs=etcd.log --log-rotation-config-json=${json}`;

function parse(flags: string, file = '') {
  const outcome = parseCommandLine(flags.split(' ').filter(Boolean), {}, () => file);
  if (outcome.kind !== 'run') throw new Error(JSON.stringify(outcome));
  return outcome;
}

it.each([
  ['--auth-token-ttl=315360000', { auth: { tokenTtlSeconds: 315_360_000 } }],
  ['--self-signed-cert-validity=5000', { tls: { selfSignedYears: 5000 } }],
  ['--listen-metrics-urls=unix:/run/m.sock', { listening: { metricsUrls: [{ kind: 'unix', path: '/run/m.sock' }] } }],
  ['--advertise-client-urls=unix:m.sock', { advertise: { clientUrls: ['unix:m.sock'] } }],
])('%s is used', (flags, options) => {
  expect(parse(flags).options).toMatchObject(options);
});

it.each([
  ...[
    'auth-token-ttl',
    'bootstrap-defrag-threshold-megabytes',
    'max-snapshots',
    'max-txn-ops',
    'max-wals',
    'self-signed-cert-validity',
    'snapshot-catchup-entries',
    'snapshot-count',
  ].map((name) => [`--${name}=18446744073709551615`, `--${name}=${MAX_SAFE}`]),
  ...[
    'auto-compaction-retention',
    'backend-batch-limit',
    'compaction-batch-limit',
    'max-learners',
    'max-request-bytes',
    'quota-backend-bytes',
  ].map((name) => [`--${name}=9223372036854775807`, `--${name}=${MAX_SAFE}`]),
  ['--quota-backend-bytes=-9223372036854775808', '--quota-backend-bytes=-1'],
  ...['backend-batch-limit', 'compaction-batch-limit'].map((name) => [`--${name}=-1`, `--${name}=0`]),
  ...['listen-peer-urls', 'initial-advertise-peer-urls', 'advertise-client-urls'].map((name) => [`--${name}=`, '']),
  ['--listen-client-urls= --advertise-client-urls=', ''],
  ['--log-outputs=default,default', ''],
  [`${JWT},ttl=`, JWT],
  [rotation('{"MaxSize":1,"filename":"other.log"}'), rotation('{"maxsize":1}')],
  [rotation('{"maxsize":-1,"maxage":-1,"maxbackups":null}'), rotation('{}')],
  [rotation('null'), rotation('{}')],
  [
    '--discovery-token=t --discovery-endpoints=127.0.0.1:1 --discovery-dial-timeout=0 --discovery-keepalive-time=-1s',
    '--discovery-token=t --discovery-endpoints=127.0.0.1:1',
  ],
])('%s means the same as "%s"', (flags, usual) => {
  expect(parse(flags).options).toEqual(parse(usual).options);
});

it("each of etcd's intervals reads a negative value as 0", () => {
  const intervals = Object.entries(FLAGS).filter(
    ([name, { type, since }]) => type.label === 'duration' && since !== 'Kontiki' && name !== 'compact-hash-check-time',
  );
  expect(intervals).not.toEqual([]);
  for (const [name] of intervals) expect(parse(`--${name}=-1s`).options, name).toEqual(parse(`--${name}=0`).options);
});

it.each([
  ['--bcrypt-cost=3', ''],
  ['--bcrypt-cost=32', ''],
  ['--bcrypt-cost=5 --bcrypt-cost=0x0', ''],
  ['--metrics=other', ''],
  ['--distributed-tracing-sampling-rate=-1', ''],
  ['--auth-token=simple,ttl=5m', ''],
  [`${JWT},other=1`, JWT],
])('%s means the same as "%s", with a warning', (flags, usual) => {
  const [unusual, expected] = [parse(flags), parse(usual)];
  expect(unusual.options).toEqual(expected.options);
  expect(unusual.warnings).toHaveLength(expected.warnings.length + 1);
});

it('a file accepts such values too', () => {
  const { options } = parse('--config-file=c.yml', 'snapshot-count: 1e18\nauth-token-ttl: 315360000\nbcrypt-cost: 1\n');
  expect(options).toEqual(parse(`--snapshot-count=${MAX_SAFE} --auth-token-ttl=315360000`).options);
});

it.each([
  '--auto-compaction-retention=-1h',
  '--max-request-bytes=0',
  `${JWT},ttl=0`,
  '--advertise-client-urls=http://127.0.0.1:',
  '--bcrypt-cost=ten',
  '--max-wals=18446744073709551616',
])('%s is refused', (flags) => {
  expect(() => parse(flags)).toThrow('fail');
});
