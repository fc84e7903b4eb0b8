import type { FlagName } from '@kontiki/daemon/settings';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse } from '../testing/parse-options.js';
import { type CommandLineOutcome, parseCommandLine } from './parse.js';

/** A valid way to write every flag: the compiler asks for a new one with every new flag. */
const valid: Record<Exclude<FlagName, 'config-file' | 'version' | 'help'>, fc.Arbitrary<string>> = (() => {
  const int = (min: number, max = 2 ** 40): fc.Arbitrary<string> => fc.integer({ min, max }).map(String);
  const bool = fc.constantFrom('true', 'false', 'T', '0', '1');
  const word = fc.stringMatching(/^[a-z0-9#:&*'" {}[\]-]{1,20}$/).filter((text) => text.trim() !== '');
  const ms = fc.integer({ min: 1, max: 1e9 });
  const duration = fc.oneof(
    ms.map((value) => `${value}ms`),
    fc.tuple(fc.nat(99), fc.nat(59)).map(([h, m]) => `${h}h${m}m1s`),
  );
  const port = fc.integer({ min: 1, max: 65_535 });
  const url = fc.oneof(
    fc.tuple(fc.ipV4(), port).map(([ip, p]) => `http://${ip}:${p}`),
    fc.tuple(fc.ipV6(), port).map(([ip, p]) => `http://[${ip}]:${p}`),
    port.map((p) => `http://localhost:${p}`),
    fc.stringMatching(/^[a-z]{1,8}$/).map((name) => `unix:///run/${name}`),
  );
  const urls = fc.array(url, { minLength: 1, maxLength: 3 }).map((list) => list.join(','));
  const elsewhere = urls.filter((text) => !text.includes(':2379'));
  return {
    name: word,
    'data-dir': word,
    console: fc.constantFrom('auto', 'on', 'read-only', 'OFF'),
    'wal-dir': word,
    'snapshot-count': int(1),
    'heartbeat-interval': int(1, 200),
    'election-timeout': int(1000, 50_000),
    'initial-election-tick-advance': bool,
    'listen-peer-urls': urls,
    'listen-client-urls': urls,
    'listen-client-http-urls': elsewhere,
    'request-order': fc.constantFrom('fair', 'arrival'),
    'flood-pause': fc.constantFrom('0s', '2ms', '100ms'),
    // The other engine refuses some values of other flags.
    'grpc-engine': fc.constant('builtin'),
    'memory-budget': fc.constantFrom('0', '192MiB', '1.5Gi', '2GB', '1000000000'),
    'max-snapshots': int(0),
    'max-wals': int(0),
    'quota-backend-bytes': int(-5),
    'backend-batch-interval': duration,
    'backend-batch-limit': int(0),
    'max-txn-ops': int(0),
    'max-request-bytes': int(1),
    'max-concurrent-streams': int(1, 2 ** 32 - 1),
    'grpc-keepalive-min-time': duration,
    'grpc-keepalive-interval': duration,
    'grpc-keepalive-timeout': duration,
    'raft-read-timeout': duration,
    'raft-write-timeout': duration,
    'initial-advertise-peer-urls': urls,
    'initial-cluster': word,
    'initial-cluster-state': fc.constantFrom('new', 'existing'),
    'initial-cluster-token': word,
    'advertise-client-urls': urls,
    'discovery-srv': word,
    'discovery-srv-name': word,
    'discovery-token': word,
    'discovery-endpoints': fc.constantFrom('127.0.0.1:2379', 'https://a:1, b:2'),
    'discovery-dial-timeout': duration,
    'discovery-request-timeout': duration,
    'discovery-keepalive-time': duration,
    'discovery-keepalive-timeout': duration,
    'discovery-insecure-transport': bool,
    'discovery-insecure-skip-tls-verify': bool,
    'discovery-cert': word,
    'discovery-key': word,
    'discovery-cacert': word,
    'discovery-user': word,
    'discovery-password': word,
    'discovery-fallback': fc.constantFrom('exit', 'proxy'),
    'pre-vote': bool,
    'strict-reconfig-check': bool,
    'max-learners': int(0),
    'promote-learners-after': duration,
    'leader-priority': int(0, 1000),
    'read-replica': bool,
    'emergency-compaction-retention': int(0),
    'nospace-recovery': bool,
    rejoin: bool,
    statefulset: fc.constantFrom('default/kontiki', 'store/main'),
    'data-check-interval': duration,
    'force-new-cluster': bool,
    'force-new-cluster-bump-amount': int(0, 1e9),
    'downgrade-check-time': duration,
    'auto-compaction-retention': fc.oneof(duration, int(0)),
    'auto-compaction-min-bytes': fc.constantFrom('0', '64MiB'),
    'auto-compaction-mode': fc.constantFrom('periodic', 'revision'),
    'v2-deprecation': fc.constantFrom('write-only', 'gone'),
    metrics: fc.constantFrom('basic', 'extensive'),
    'listen-metrics-urls': urls,
    'enable-distributed-tracing': bool,
    'distributed-tracing-address': fc.constantFrom('localhost:4317', '[::1]:1'),
    'distributed-tracing-service-name': word,
    'distributed-tracing-instance-id': word,
    'distributed-tracing-sampling-rate': int(0, 1_000_000),
    cors: fc.oneof(fc.constant('*'), urls),
    'host-whitelist': fc.constantFrom('*', 'a', 'a,b.c'),
    logger: fc.constant('zap'),
    'log-outputs': fc.constantFrom('default', 'stdout', 'stderr,a.log', 'a.log,b.log'),
    'cert-file': word,
    'key-file': word,
    'trusted-ca-file': word,
    'client-crl-file': word,
    'client-cert-file': word,
    'client-key-file': word,
    'peer-cert-file': word,
    'peer-key-file': word,
    'peer-trusted-ca-file': word,
    'peer-crl-file': word,
    'peer-client-cert-file': word,
    'peer-client-key-file': word,
    'client-cert-auth': bool,
    'auto-tls': bool,
    'peer-client-cert-auth': bool,
    'peer-skip-client-san-verification': bool,
    'skip-client-san-verification': bool,
    'peer-auto-tls': bool,
    'allow-readable-key-files': bool,
    'reload-trusted-ca': bool,
    'auth-token': fc.constantFrom(
      'simple',
      'jwt,sign-method=ES256,pub-key=a',
      'jwt,priv-key=b,sign-method=HS512,ttl=1m',
    ),
    'bcrypt-cost': int(4, 31),
    'auth-token-ttl': int(1, 31_536_000),
    'initial-root-password-file': word,
    'audit-log': word,
    'audit-log-keys': fc.constantFrom('plain', 'hashed', 'off'),
    'audit-log-max-bytes': fc.constantFrom('0', '4MiB', '2GB'),
    'audit-log-reads': bool,
    'audit-log-max-size': int(1, 1_000_000),
    'client-cert-allowed-cn': fc.constantFrom('a', 'a, b'),
    'client-cert-allowed-hostname': fc.constantFrom('a', 'a, b'),
    'peer-cert-allowed-cn': fc.constantFrom('a', 'a, b'),
    'peer-cert-allowed-hostname': fc.constantFrom('a', 'a, b'),
    'self-signed-cert-validity': int(0, 1000),
    'cipher-suites': fc.constantFrom('TLS_AES_256_GCM_SHA384', 'TLS_RSA_WITH_AES_128_CBC_SHA,TLS_AES_128_GCM_SHA256'),
    'tls-min-version': fc.constantFrom('TLS1.2', 'TLS1.3'),
    'tls-max-version': fc.constantFrom('TLS1.3'),
    'log-level': fc.constantFrom('debug', 'info', 'warn', 'error', 'panic', 'fatal'),
    'log-format': fc.constantFrom('json', 'console'),
    'enable-log-rotation': fc.constantFrom('false', '0'),
    'log-rotation-config-json': fc.json(),
    'warning-unary-request-duration': duration,
    'feature-gates': fc.constantFrom(
      'LeaseCheckpoint=true,LeaseCheckpointPersist=true,CompactHashCheck=true',
      'InitialCorruptCheck=true',
      'AllBeta=false',
      'AllAlpha=false,CompactHashCheck=true',
    ),
    'snapshot-catchup-entries': int(0),
    'compaction-batch-limit': int(1),
    'compaction-sleep-interval': duration,
    'watch-progress-notify-interval': duration,
    'warning-apply-duration': duration,
    'bootstrap-defrag-threshold-megabytes': int(0),
    'corrupt-check-time': duration,
    'compact-hash-check-time': duration,
    'enable-pprof': bool,
    'socket-reuse-port': fc.constantFrom('false', 'F'),
    'socket-reuse-address': bool,
    'enable-grpc-gateway': bool,
    'unsafe-no-fsync': bool,
  };
})();

/** The environment is read in the order of the flags, the others in the order given; only that order may differ. */
function sortWarnings(outcome: CommandLineOutcome): CommandLineOutcome {
  if (outcome.kind !== 'run') return outcome;
  return { ...outcome, warnings: outcome.warnings.toSorted((a, b) => (a.message < b.message ? -1 : 1)) };
}

describe('every source', () => {
  const settings = fc
    .uniqueArray(fc.constantFrom(...(Object.keys(valid) as (keyof typeof valid)[])), { minLength: 1, maxLength: 6 })
    .chain((names) => fc.tuple(...names.map((name) => valid[name].map((value) => [name, value] as const))))
    .map((pairs) =>
      pairs.some(([name]) => name === 'listen-client-urls') && !pairs.some(([name]) => name === 'advertise-client-urls')
        ? [...pairs, ['advertise-client-urls', 'http://k:1'] as const]
        : pairs,
    );

  it('results in the same options for every flag', async () => {
    await fc.assert(
      fc.property(settings, (pairs) => {
        const fromFlags = parse(pairs.map(([name, value]) => `--${name}=${value}`));
        const variable = (name: string, i: number): string =>
          `${i % 2 === 0 ? 'ETCD' : 'KONTIKI'}_${name.toUpperCase().replaceAll('-', '_')}`;
        const fromEnv = parse([], Object.fromEntries(pairs.map(([name, value], i) => [variable(name, i), value])));
        const quoted = pairs.map(([name, value]) => `${name}: ${JSON.stringify(value)}\n`).join('');
        const fromYaml = parse(['--config-file=c'], {}, { c: quoted });
        expect(sortWarnings(fromEnv)).toEqual(sortWarnings(fromFlags));
        expect(sortWarnings(fromYaml)).toEqual(sortWarnings(fromFlags));
        // A pair of values may contradict each other; then all three say so alike.
        if (fromFlags.kind === 'fail')
          expect(fromFlags.message).toMatch(
            /same url|revisions in revision mode|[Ff]ile must|[Ff]iles? must|exclusive|greater than 0|cipher suites|discovery|uses TLS/,
          );
      }),
      { numRuns: 200 },
    );
  });

  it('never throws and fails with a single line for any input', async () => {
    const piece = fc.oneof(
      fc.string({ maxLength: 12 }),
      fc.constantFrom(...Object.keys(valid), 'config-file', 'cert-file', 'experimental-memory-mlock', 'version'),
    );
    const arg = fc
      .tuple(fc.constantFrom('', '-', '--', '---'), piece, fc.constantFrom('', '='), piece)
      .map((p) => p.join(''));
    const env = fc.dictionary(
      fc
        .tuple(fc.constantFrom('ETCD_', 'KONTIKI_', ''), piece)
        .map(([p, n]) => p + n.toUpperCase().replaceAll('-', '_')),
      fc.string({ maxLength: 12 }),
    );
    const yaml = fc.oneof(
      fc.string({ maxLength: 40 }),
      fc.array(fc.tuple(piece, piece)).map((kv) => kv.map((p) => p.join(': ')).join('\n')),
    );
    await fc.assert(
      fc.property(fc.array(arg, { maxLength: 4 }), env, yaml, (argv, variables, content) => {
        for (const args of [argv, ['--config-file=c']]) {
          const outcome = parseCommandLine(args, variables, () => content);
          if (outcome.kind === 'fail') expect(outcome.message).not.toMatch(/\n|undefined|\[object/);
        }
      }),
      { numRuns: 1000 },
    );
  });
});
