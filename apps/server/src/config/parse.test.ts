import { describe, expect, it } from 'vitest';
import { message, options, parse, warnings } from '../testing/parse-options.js';
import type { CommandLineOutcome, Environment } from './parse.js';

describe('the command line', () => {
  it('accepts one or two dashes, and a value after = or as the next argument', () => {
    for (const argv of [['-name=a'], ['--name=a'], ['-name', 'a'], ['--name', 'a'], ['--name', 'b', '--name', 'a']]) {
      expect(options(argv).member.name).toBe('a');
    }
    expect(options(['--name', '--data-dir']).member.name).toBe('--data-dir');
    expect(options(['--name=a=b']).member.name).toBe('a=b');
    expect(options(['--name=']).member.name).toBe('');
  });

  it('accepts the value of a boolean only after =', () => {
    expect(options(['--pre-vote=f']).member.preVote).toBe(false);
    expect(options(['--unsafe-no-fsync']).member.sync).toBe(false);
    expect(message(['--pre-vote', 'false'])).toBe(
      "'false' is not a valid flag: a boolean takes its value behind =, as in --pre-vote=false",
    );
  });

  it.each([
    [['5'], "'5' is not a valid flag"],
    [['--name', 'a', '--', 'x'], "'x' is not a valid flag"],
    [['-'], "'-' is not a valid flag"],
    [
      ['gateway', 'start'],
      "'gateway' is not a valid flag: the name of a proxy comes first, as in kontikid gateway start",
    ],
    [['---name'], 'bad flag syntax: ---name'],
    [['--=x'], 'bad flag syntax: --=x'],
    [['--name'], 'flag needs an argument: -name'],
    [['--data-dri', 'x'], 'flag provided but not defined: -data-dri (did you mean --data-dir?)'],
    [['--zzzzzz'], 'flag provided but not defined: -zzzzzz (see --help)'],
    [['--enable-v2'], 'flag provided but not defined: -enable-v2 (etcd removed it in 3.6: there is no API v2)'],
    [
      ['--snapshot-count', 'abc'],
      'invalid value "abc" for flag -snapshot-count: expected a whole number of at least 0',
    ],
    [
      ['--max-concurrent-streams', '4294967296'],
      'invalid value "4294967296" for flag -max-concurrent-streams: value out of range, expected a whole number from 0 to 4294967295',
    ],
    [['--pre-vote=maybe'], 'invalid value "maybe" for flag -pre-vote: expected true or false'],
    [
      ['--grpc-keepalive-interval', '5'],
      'invalid value "5" for flag -grpc-keepalive-interval: expected a duration with a unit, such as 300ms, 5s or 1h30m',
    ],
    [
      ['--initial-cluster-state', 'old'],
      'invalid value "old" for flag -initial-cluster-state: expected new or existing',
    ],
    [
      ['--listen-client-urls', '127.0.0.1:2379'],
      'invalid value "127.0.0.1:2379" for flag -listen-client-urls: URL scheme must be http, https, unix, or unixs: 127.0.0.1:2379',
    ],
    [
      ['--listen-client-urls', 'http://127.0.0.1'],
      'invalid value "http://127.0.0.1" for flag -listen-client-urls: URL address does not have the form "host:port": http://127.0.0.1',
    ],
    [
      ['--listen-client-urls', 'http://127.0.0.1:65536'],
      'invalid value "http://127.0.0.1:65536" for flag -listen-client-urls: URL address does not have the form "host:port": http://127.0.0.1:65536',
    ],
    [
      ['--listen-client-urls', 'http://127.0.0.1:1/x'],
      'invalid value "http://127.0.0.1:1/x" for flag -listen-client-urls: URL must not contain a path: http://127.0.0.1:1/x',
    ],
    [
      ['--log-level', 'loud'],
      'invalid value "loud" for flag -log-level: expected debug or info or warn or error or panic or fatal',
    ],
    [
      ['--name', 'a\nb', '--max-txn-ops', 'x\ny'],
      'invalid value "x\\ny" for flag -max-txn-ops: expected a whole number of at least 0',
    ],
  ])('rejects %j with one line', (argv, expected) => {
    expect(message(argv)).toBe(expected);
  });

  it('prints help and version without validating other arguments', () => {
    for (const argv of [['--help'], ['-h'], ['--name', 'x', '-help', '--nonsense']]) {
      expect(parse(argv).kind).toBe('print');
    }
    expect(parse(['--version', '--heartbeat-interval=0'])).toEqual({
      kind: 'print',
      text: expect.stringMatching(
        /^etcd Version: 3\.7\.5\nGit SHA: .*\nGo Version: .*v20\.0\.0\)\nGo OS\/Arch: linux\/amd64\nKontiki Version: \d+\.\d+\.\d+\nKontiki Build: \w+\n$/,
      ),
    });
    expect(options(['--version=false']).member.name).toBe('default');
  });

  it('lists every flag in the help', () => {
    const help = parse(['--help']);
    expect(help).toMatchObject({ text: expect.stringContaining("  --snapshot-count '10000'\n") });
    expect(help).toMatchObject({ text: expect.stringContaining(' --discovery') });
  });

  it('ignores the same flags as etcd, with a warning', () => {
    expect(warnings(['--snapshot=5', '--vv'])).toEqual([
      { message: 'flag is no longer supported, ignoring it', fields: { flag: 'snapshot' } },
      { message: 'flag is no longer supported, ignoring it', fields: { flag: 'vv' } },
    ]);
  });
});

describe('a flag without effect', () => {
  it('changes nothing', () => {
    const argv = ['--discovery=', '--memory-mlock=F', '--discovery-dial-timeout=2000ms'];
    expect(options(argv)).toEqual(options([]));
  });
});

it('lets other processes share its ports', () => {
  expect(options(['--socket-reuse-port'])).toMatchObject({ listening: { reusePort: true } });
});

describe('tracing, discovery and floods', () => {
  it.each([
    [['--enable-distributed-tracing', '--distributed-tracing-address=http://a:1'], '"http://a:1" must be host:port'],
    [['--discovery-srv=a.example', '--initial-cluster=a=http://a:1'], 'multiple discovery or bootstrap flags are set.'],
    ...['--flood-pause=3ms', '--request-order=fair', '--grpc-keepalive-min-time=5s'].map((flag): [string[], string] => [
      ['--grpc-engine=grpc-js', flag],
      `${flag.replace(/=\d.*/, '')} cannot work with --grpc-engine=grpc-js, which`,
    ]),
    [['--flood-pause=1s'], '--flood-pause must be from 0 to 100ms'],
    [['--discovery-token=t'], 'both --discovery-token and --discovery-endpoints must be set'],
    [['--discovery-srv=a', '--discovery-fallback=proxy'], 'v2 proxy is deprecated, and --discovery-fallback can'],
    [['--discovery-token=t', '--discovery-endpoints=nowhere'], 'expected host:port or a URL instead of nowhere'],
    [
      ['--discovery-token=t', '--discovery-endpoints=a:1', '--initial-cluster-state=existing'],
      'set --initial-cluster to join an existing one',
    ],
    [['--discovery-token=t', '--discovery-endpoints=a:1', '--discovery-user=u'], '--discovery-user needs a password'],
  ])('%j is refused', (argv, expected) => {
    expect(message(argv)).toContain(expected);
  });
});

describe('the feature gate SetMemberLocalAddr', () => {
  it('takes the first advertised address that is not loopback', () => {
    const urls = 'http://127.0.0.1:1,http://0.0.0.0:2,http://a.example:3,http://10.0.0.7:4';
    const argv = [`--initial-advertise-peer-urls=${urls}`];
    expect(options([...argv, '--feature-gates=AllAlpha=true']).member.dialFrom).toBe('10.0.0.7');
    expect(options(argv).member.dialFrom).toBeUndefined();
  });
});

describe('the environment', () => {
  it('sets flags that the command line does not set, with either prefix', () => {
    expect(options([], { ETCD_SNAPSHOT_COUNT: '5' }).member.snapshotEveryEntries).toBe(5);
    expect(options([], { KONTIKI_SNAPSHOT_COUNT: '5' }).member.snapshotEveryEntries).toBe(5);
    expect(options([], { ETCD_NAME: 'a', KONTIKI_NAME: 'a' }).member.name).toBe('a');
    expect(options([], { ETCD_NAME: '' }).member.name).toBe('default');
  });

  it('must not conflict with the command line or itself', () => {
    const conflict =
      'conflicting environment variable ETCD_NAME is shadowed by corresponding command-line flag --name (either unset environment variable or disable flag)';
    expect(message(['--name=a'], { ETCD_NAME: 'a' })).toBe(conflict);
    expect(message(['--name=a'], { KONTIKI_NAME: 'b' })).toBe(conflict.replace('ETCD', 'KONTIKI'));
    expect(message([], { ETCD_NAME: 'a', KONTIKI_NAME: 'b' })).toBe(
      'ETCD_NAME and KONTIKI_NAME are both set and differ: unset one of them',
    );
    expect(message([], { ETCD_PRE_VOTE: 'maybe' })).toBe(
      'invalid value "maybe" for ETCD_PRE_VOTE: expected true or false',
    );
  });

  it('causes warnings about unknown variables, without their values', () => {
    expect(warnings([], { ETCD_SECRET: 'x', KONTIKI_SNAPSHOT_CUONT: '1', ETCDCTL_API: '3', HOME: '/' })).toEqual([
      { message: 'unrecognized environment variable', fields: { 'environment-variable': 'ETCD_SECRET' } },
      {
        message: 'unrecognized environment variable',
        fields: { 'environment-variable': 'KONTIKI_SNAPSHOT_CUONT', 'did-you-mean': 'KONTIKI_SNAPSHOT_COUNT' },
      },
    ]);
  });
});

describe('old names', () => {
  it('set the current flag, with a warning', () => {
    const argv = ['--experimental-watch-progress-notify-interval=5s', '--experimental-initial-corrupt-check=true'];
    expect(options(argv).tuning.watchProgressNotifyIntervalMs).toBe(5000);
    expect(options(argv).featureGates.get('InitialCorruptCheck')).toBe(true);
    expect(warnings(argv).map(({ message: text }) => text)).toEqual([
      "--experimental-watch-progress-notify-interval is deprecated in v3.6 and will be decommissioned in v3.7. Use '--watch-progress-notify-interval' instead.",
      "--experimental-initial-corrupt-check is deprecated in v3.6 and will be decommissioned in v3.7. Use '--feature-gates=InitialCorruptCheck=true' instead.",
    ]);
  });

  it('must not be combined with the current name, from any source', () => {
    const expected =
      'cannot set --experimental-warning-apply-duration and --warning-apply-duration at the same time, please use --warning-apply-duration only';
    expect(message(['--experimental-warning-apply-duration=1s', '--warning-apply-duration=1s'])).toBe(expected);
    expect(message(['--warning-apply-duration=1s'], { ETCD_EXPERIMENTAL_WARNING_APPLY_DURATION: '1s' })).toBe(expected);
    expect(message(['--experimental-initial-corrupt-check', '--feature-gates=InitialCorruptCheck=true'])).toBe(
      'cannot set --experimental-initial-corrupt-check and --feature-gates=InitialCorruptCheck at the same time, please use --feature-gates=InitialCorruptCheck only',
    );
  });
});

describe('conflicting flags', () => {
  it.each([
    [['--heartbeat-interval=0'], '--heartbeat-interval must be >0 (set to 0ms)'],
    [
      ['--heartbeat-interval=201'],
      '--election-timeout[1000ms] should be at least as 5 times as --heartbeat-interval[201ms]',
    ],
    [['--election-timeout=0'], '--election-timeout must be >0 (set to 0ms)'],
    [
      ['--election-timeout=200'],
      '--election-timeout[200ms] should be at least as 5 times as --heartbeat-interval[100ms]',
    ],
    [['--election-timeout=60000'], '--election-timeout[60000ms] is too long, and should be set less than 50000ms'],
    [
      ['--listen-client-urls=http://127.0.0.1:1'],
      '--advertise-client-urls is required when --listen-client-urls is set explicitly',
    ],
    [
      ['--listen-client-urls=http://a.b:1', '--advertise-client-urls=http://a:1'],
      'expected IP in URL for binding (http://a.b:1)',
    ],
    [['--listen-peer-urls=http://:1'], 'expected IP in URL for binding (http://:1)'],
    [
      ['--advertise-client-urls=http://:1'],
      '--advertise-client-urls "http://:1" must be "host:port" (unexpected empty host (http://:1))',
    ],
    [
      ['--listen-client-http-urls=http://localhost:2379'],
      'cannot bind both --listen-client-urls and --listen-client-http-urls on the same url http://localhost:2379',
    ],
    [
      ['--auto-compaction-mode=revision', '--auto-compaction-retention=many'],
      'invalid value "many" for --auto-compaction-retention: expected a number of revisions in revision mode',
    ],
    [
      ['--auto-compaction-retention=xx'],
      'invalid value "xx" for --auto-compaction-retention: expected hours, or a duration such as 30m',
    ],
    [['--compact-hash-check-time=0s'], '--compact-hash-check-time must be >0 (set to 0s)'],
    [
      ['--feature-gates=LeaseCheckpointPersist=true'],
      'enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint',
    ],
    [['--log-outputs=default,stdout'], 'multi logoutput for "default" is not supported yet: name stderr instead'],
    [['--log-outputs='], '--log-outputs needs at least one output'],
    [['--enable-log-rotation'], '--enable-log-rotation needs exactly one file path in --log-outputs'],
    [
      ['--enable-log-rotation', '--log-outputs=a,b'],
      '--enable-log-rotation needs exactly one file path in --log-outputs',
    ],
    [
      ['--enable-log-rotation', '--log-outputs=a', '--log-rotation-config-json={'],
      'improperly formatted log rotation config: { is not JSON',
    ],
    [
      ['--enable-log-rotation', '--log-outputs=a', '--log-rotation-config-json={"maxsize":"x"}'],
      'invalid log rotation config: maxsize must be a whole number',
    ],
    [['--data-check-interval=-1s'], '--data-check-interval must not be negative (set to -1s)'],
  ])('%j is refused', (argv, expected) => {
    expect(message(argv)).toBe(expected);
  });
});

describe('a configuration file', () => {
  const file = (content: string, argv: readonly string[] = [], env: Environment = {}): CommandLineOutcome =>
    parse(['--config-file', 'c.yml', ...argv], env, { 'c.yml': content });

  it('replaces flags and environment, with a warning', () => {
    const outcome = file('name: 007\nlog-outputs: [stdout, x.log]\n', ['--snapshot-count=7'], { ETCD_MAX_WALS: '9' });
    expect(outcome).toMatchObject({
      kind: 'run',
      options: {
        member: { name: '007', snapshotEveryEntries: 10_000, maxWalFiles: 5 },
        logging: { outputs: [{ kind: 'stdout' }, { kind: 'file', path: 'x.log' }] },
      },
      warnings: [{ fields: { path: 'c.yml', ignored: ['--snapshot-count', 'ETCD_MAX_WALS'] } }],
    });
  });

  it('can be named by the environment', () => {
    expect(options([], { KONTIKI_CONFIG_FILE: 'k.yml' }, { 'k.yml': 'name: k' }).member.name).toBe('k');
    expect(message([], { ETCD_CONFIG_FILE: 'none.yml' })).toBe(
      'cannot read the configuration file: open none.yml: no such file or directory',
    );
  });

  it('contains durations in nanoseconds or with a unit, and blocks', () => {
    const content = [
      'warning-apply-duration: 250000000',
      'warning-unary-request-duration: 2s',
      'auto-compaction-retention: 1',
      'wal-dir:',
      'client-transport-security:',
      'peer-transport-security: { cert-file: "", client-cert-auth: false }',
      'socket-options: { reuse-address: true }',
    ].join('\n');
    expect(file(content)).toMatchObject({
      kind: 'run',
      options: {
        tuning: { warningApplyDurationMs: 250, warningUnaryRequestDurationMs: 2000 },
        compaction: { policy: { mode: 'periodic', periodMs: 3_600_000 } },
        member: { walDirectory: undefined },
      },
    });
  });

  it('can have the registry of the members, in blocks as in etcd', () => {
    const content = [
      'discovery-config:\n  token: blue\n  client:\n    endpoints: [https://a:1, b:2]\n    dial-timeout: 3000000000',
      '    secure: {insecure-transport: true, cacert: ca.pem}\n    auth: {username: u, password: p}',
    ].join('\n');
    expect(file(content)).toMatchObject({
      kind: 'run',
      options: {
        clustering: {
          discovery: {
            token: 'blue',
            endpoints: [
              { address: 'a:1', secure: true },
              { address: 'b:2', secure: true },
            ],
            dialTimeoutMs: 3000,
            tls: { caFile: 'ca.pem', verify: true },
            user: { name: 'u', password: 'p' },
          },
        },
      },
    });
  });

  it.each([
    ['nmae: x', 'c.yml:1: unknown key "nmae" (did you mean name?)'],
    ['name: a\nNAME: b', 'c.yml:2: name is "b" here and "a" in c.yml:1'],
    ['name: [a', 'c.yml:1: '],
    ['- a', 'c.yml: expected keys and values'],
    [
      'name: a\n\nsnapshot-count: {x: 1}',
      'invalid value for "snapshot-count" in c.yml:3: expected one value or a list of values',
    ],
    [
      'max-wals: -1',
      'invalid value "-1" for "max-wals" in c.yml:1: value out of range, expected a whole number of at least 0',
    ],
    ['client-transport-security: {key-fiel: x}', 'c.yml:1: unknown key "key-fiel" (did you mean key-file?)'],
    ['socket-options: 5', 'c.yml:1: expected keys and values under socket-options'],
    ['discovery-config:\n  client: {dial-timeout: 5 apples}', '"discovery-config.dial-timeout" in c.yml:2'],
  ])('%j is refused with its line', (content, expected) => {
    expect(file(content)).toEqual({ kind: 'fail', message: expect.stringContaining(expected) });
  });

  it('can be empty', () => {
    const warnings = [{ message: 'the configuration file is empty', fields: { path: 'c.yml' } }];
    expect(file('')).toEqual({ kind: 'run', options: options([]), warnings, hasDefaultLog: true });
  });
});
