import { FLAGS, OLD_GATE_FLAGS, OLD_NAMES } from '@kontiki/daemon/settings';
import { describe, expect, it } from 'vitest';
import { type CommandLineOutcome, parseCommandLine } from './parse.js';

/**
 * The flags that etcd had from 3.3 to 3.7 and that ask for nothing here, each with its default and another value that
 * people give it. Those of today are in `FLAGS`.
 */
const OTHERS: readonly (readonly [name: string, defaultValue: string, harmless: string])[] = [
  ['backend-bbolt-freelist-type', 'map', 'array'],
  ['ca-file', '', ''],
  ['debug', 'false', 'False'],
  ['discovery', '', ''],
  ['discovery-proxy', '', 'http://127.0.0.1:8080'],
  ['enable-v2', 'false', 'false'],
  ['experimental-enable-v2v3', '', ''],
  ['log-output', 'default', 'stderr'],
  ['log-package-levels', '', ''],
  ['memory-mlock', 'false', 'true'],
  ['next-cluster-version-compatible', 'false', 'false'],
  ['peer-ca-file', '', ''],
  ['proxy', 'off', 'OFF'],
  ['proxy-dial-timeout', '1000', '2000'],
  ['proxy-failure-wait', '5000', '6000'],
  ['proxy-read-timeout', '0', '1'],
  ['proxy-refresh-interval', '30000', '1'],
  ['proxy-write-timeout', '5000', '1'],
];

const own = Object.entries(FLAGS)
  .filter(([name]) => !['config-file', 'version', 'help', 'listen-client-urls'].includes(name))
  .map(([name, { defaultValue }]) => [name, defaultValue, defaultValue] as const);
const renamed = [...OLD_NAMES]
  .map(([old, name]) => [old, ...[...own, ...OTHERS].find((each) => each[0] === name)!.slice(1)])
  .map(([old, defaultValue, harmless]) => [old!, defaultValue!, harmless!] as const);
const gates = [...OLD_GATE_FLAGS.keys()]
  // One of them needs another.
  .filter((name) => !name.endsWith('persist'))
  .map((name) => [name, 'false', 'true'] as const);

function kinds(name: string, value: string): readonly string[] {
  const read = (argv: readonly string[], env = {}, content = ''): CommandLineOutcome =>
    parseCommandLine(argv, env, () => content);
  const outcomes = [
    read([`--${name}=${value}`]),
    read([], { [`ETCD_${name.toUpperCase().replaceAll('-', '_')}`]: value }),
    read(['--config-file=c'], {}, `${name}: ${JSON.stringify(value)}`),
  ];
  return outcomes.map((outcome) => (outcome.kind === 'fail' ? outcome.message : outcome.kind));
}

describe('a flag of any etcd since 3.3', () => {
  it.each([...own, ...OTHERS, ...renamed, ...gates])('starts a server with --%s=%s, and with %s', (...row) => {
    const [name, ...values] = row;
    for (const value of values) expect(kinds(name, value)).toEqual(['run', 'run', 'run']);
  });

  it('--listen-client-urls needs --advertise-client-urls, except in a configuration file', () => {
    const refusal = expect.stringContaining('--advertise-client-urls is required');
    expect(kinds('listen-client-urls', 'http://localhost:2379')).toEqual([refusal, refusal, 'run']);
  });
});

const warningsOf = (content: string): readonly string[] => {
  const outcome = parseCommandLine(['--config-file=c.yml'], {}, () => content);
  if (outcome.kind !== 'run') throw new Error(JSON.stringify(outcome));
  return outcome.warnings.map(({ message }) => message);
};

describe('a flag without effect', () => {
  it('causes a warning, with the text of etcd if it is deprecated', () => {
    expect(warningsOf('memory-mlock: true\nmax-snapshots: 5\ndiscovery-fallback: proxy\nproxy: off\n')).toEqual([
      '--proxy has no effect: etcd removed it in 3.6: there is no proxy of API v2',
      '--memory-mlock has no effect: the database is not mapped into memory, so there is nothing to lock; turn swap off instead',
      '--max-snapshots is deprecated in 3.6 and will be decommissioned in 3.8.',
    ]);
    expect(warningsOf('foo-bar: 1\nversion: 3\nx-common: &x {a: 1}\n')).toEqual(
      Array.from({ length: 3 }, () => 'unknown key in the configuration file, ignoring it'),
    );
    expect(warningsOf('feature-gates: FastLeaseKeepAlive=false')).toEqual([
      '--feature-gates=FastLeaseKeepAlive=false has no effect: what is committed is applied at once',
    ]);
    expect(warningsOf('foo-bar:\nenable-pprof: false\ndiscovery:\n')).toEqual([]);
  });

  it('is rejected if ignoring it would start a different server', () => {
    const problem = (content: string): unknown => parseCommandLine(['--config-file=c.yml'], {}, () => content);
    expect(problem('proxy: on')).toEqual({
      kind: 'fail',
      message: 'invalid value "on" for "proxy" in c.yml:1: etcd removed --proxy in 3.6: there is no proxy of API v2',
    });
    expect(problem('client-transport-security:\n  ca-file: ca.pem')).toMatchObject({
      message: expect.stringMatching(/"client-transport-security.ca-file" in c.yml:2: .* use --trusted-ca-file$/),
    });
    expect(problem('discovery-config:\n  client:\n    endpoints: [http://a:1]')).toMatchObject({ kind: 'fail' });
    expect(problem('discovery-config:\n  client:\n    dial-timeout: 5\n    endpoints: []')).toMatchObject({
      kind: 'run',
    });
  });
});

describe('a sample configuration', () => {
  it('of etcd 3.3 starts a server', () => {
    const options = [
      'name: default\ndata-dir:\nwal-dir:\nsnapshot-count: 10000\nheartbeat-interval: 100\nelection-timeout: 1000',
      'quota-backend-bytes: 0\nlisten-peer-urls: http://localhost:2380\nlisten-client-urls: http://localhost:2379',
      'max-snapshots: 5\nmax-wals: 5\ncors:\ninitial-advertise-peer-urls: http://localhost:2380',
      'advertise-client-urls: http://localhost:2379\ndiscovery:\ndiscovery-fallback: proxy\ndiscovery-proxy:',
      'discovery-srv:\ninitial-cluster:\ninitial-cluster-token: etcd-cluster\ninitial-cluster-state: new',
      'strict-reconfig-check: false\nenable-v2: true\nenable-pprof: true\nproxy: off\nproxy-failure-wait: 5000',
      'proxy-refresh-interval: 30000\nproxy-dial-timeout: 1000\nproxy-write-timeout: 5000\nproxy-read-timeout: 0',
      'client-transport-security:\n  ca-file:\n  cert-file:\n  client-cert-auth: false\n  auto-tls: false',
      'peer-transport-security:\n  ca-file:\n  key-file:\n  peer-client-cert-auth: false\n  auto-tls: false',
      'debug: false\nlog-package-levels:\nlog-output: default\nforce-new-cluster: false',
    ];
    expect(warningsOf(options.join('\n')).length).toBeGreaterThan(5);
  });

  it('of etcd 3.7 starts a server', () => {
    const options = [
      'name: default\nmax-snapshots: 5\ndiscovery-fallback: proxy\nenable-pprof: true\nproxy: off\nlogger: zap',
      'peer-transport-security:\n  client-cert-auth: false\n  allowed-cn:\n  allowed-hostname:\n  auto-tls: false',
      'self-signed-cert-validity: 1\nlog-level: debug\nlog-outputs: [stderr]\nauto-compaction-mode: periodic',
      'auto-compaction-retention: "1"\ntls-min-version: TLS1.2\ntls-max-version: TLS1.3',
      'cipher-suites: [\n  TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,\n  TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384\n]',
    ];
    expect(warningsOf(options.join('\n')).length).toBeGreaterThan(1);
  });

  it('can have a flag in its block or in another one', () => {
    const read = (content: string) => parseCommandLine(['--config-file=c.yml'], {}, () => content);
    const peer = 'peer-transport-security:\n  cert-file: c\n  key-file: k\n  trusted-ca-file: ca\n';
    expect(read(`${peer}  peer-client-cert-auth: true\n  tls-min-version: TLS1.3`)).toMatchObject({
      options: { tls: { peer: { trustedCaFile: 'ca' }, versions: { min: 'TLSv1.3' } } },
    });
  });
});
