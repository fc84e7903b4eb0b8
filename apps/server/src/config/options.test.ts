import { describe, expect, it } from 'vitest';
import { message, options, warnings } from '../testing/parse-options.js';

const NO_TLS = {
  certificate: undefined,
  dialCertificate: undefined,
  trustedCaFile: undefined,
  crlFile: undefined,
  allowedNames: undefined,
  identifiesUsers: false,
};
describe('defaults', () => {
  it('are those of etcd', () => {
    expect(options([])).toEqual({
      member: {
        name: 'default',
        dataDirectory: 'default.etcd',
        walDirectory: undefined,
        sync: true,
        heartbeatMs: 100,
        electionMs: 1000,
        initialElectionTickAdvance: true,
        preVote: true,
        snapshotEveryEntries: 10_000,
        snapshotCatchUpEntries: 5000,
        maxWalFiles: 5,
        raftReadTimeoutMs: 5000,
        raftWriteTimeoutMs: 5000,
      },
      listening: {
        peerUrls: [{ kind: 'tcp', scheme: 'http', host: 'localhost', port: 2380, text: 'http://localhost:2380' }],
        clientUrls: [{ kind: 'tcp', scheme: 'http', host: 'localhost', port: 2379, text: 'http://localhost:2379' }],
        clientHttpUrls: [],
        metricsUrls: [],
        reusePort: false,
        corsOrigins: undefined,
        hostWhitelist: undefined,
        pageGuard: { hosts: [] },
        grpcEngine: 'builtin',
        jsonGateway: true,
        console: 'on',
      },
      tls: {
        versions: {
          min: 'TLSv1.2',
          max: 'TLSv1.3',
          ciphers: [
            'TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256',
            'ECDHE-ECDSA-AES128-GCM-SHA256:ECDHE-RSA-AES128-GCM-SHA256',
            'ECDHE-ECDSA-AES256-GCM-SHA384:ECDHE-RSA-AES256-GCM-SHA384',
            'ECDHE-ECDSA-CHACHA20-POLY1305:ECDHE-RSA-CHACHA20-POLY1305',
          ].join(':'),
        },
        client: { ...NO_TLS, checkAddress: false },
        peer: { ...NO_TLS, checkAddress: true },
        skipsMetricsAddressCheck: false,
        selfSignedYears: 1,
        keepsAuthorities: false,
        readableKeys: undefined,
      },
      auth: { bcryptCost: 10, tokenTtlSeconds: 300, jwt: undefined },
      audit: undefined,
      advertise: { peerUrls: ['http://localhost:2380'], clientUrls: ['http://localhost:2379'] },
      clustering: {
        initialCluster: 'default=http://localhost:2380',
        initialClusterState: 'new',
        initialClusterToken: 'etcd-cluster',
        strictReconfigCheck: true,
        maxLearners: 1,
        forceNewCluster: false,
        promoteLearnersAfterMs: 60_000,
        leaderPriority: 1,
        isReadReplica: false,
        recoversFromNoSpace: true,
        promotesAllLearners: false,
        downgradeCheckIntervalMs: 5000,
      },
      logging: { level: 'info', format: 'json', outputs: [{ kind: 'stderr' }], rotation: undefined },
      limits: {
        quotaBackendBytes: 2_147_483_648,
        maxTxnOps: 128,
        maxRequestBytes: 1_572_864,
        maxConcurrentStreams: 4_294_967_295,
        keepsArrivalOrder: false,
        floodPauseMs: 0,
        grpcKeepAlive: { intervalMs: 7_200_000, timeoutMs: 20_000 },
        grpcMinPingIntervalMs: 5000,
        requestTimeoutMs: 7000,
        minLeaseTtlSeconds: 2,
      },
      leases: { checkpoint: false, checkpointPersist: false },
      compaction: { policy: { mode: 'off' }, batchLimit: 1000, pauseMs: 10 },
      tuning: {
        backendBatchIntervalMs: 100,
        backendBatchLimit: 10_000,
        watchProgressNotifyIntervalMs: 600_000,
        warningApplyDurationMs: 100,
        warningUnaryRequestDurationMs: 300,
        bootstrapDefragThresholdMegabytes: 0,
        initialCorruptCheck: false,
        corruptCheckIntervalMs: 0,
        dataCheckIntervalMs: 600_000,
        compactHashCheck: false,
        compactHashCheckIntervalMs: 60_000,
      },
      metrics: { extensive: false },
      profiles: false,
      featureGates: new Map([
        ['AllAlpha', false],
        ['AllBeta', false],
        ['StopGRPCServiceOnDefrag', false],
        ['InitialCorruptCheck', false],
        ['CompactHashCheck', false],
        ['TxnModeWriteWithSharedBuffer', true],
        ['LeaseCheckpoint', false],
        ['LeaseCheckpointPersist', false],
        ['SetMemberLocalAddr', false],
        ['FastLeaseKeepAlive', true],
        ['PriorityRequest', false],
        ['NonBlockingDefrag', true],
        ['FollowerCommit', false],
      ]),
    });
    expect(warnings([])).toEqual([]);
  });

  it("accept OpenShift's feature gates", () => {
    expect(warnings(['--feature-gates=StopGRPCServiceOnDefrag=true,NonBlockingDefrag=true'])).toEqual([]);
  });

  it('derive the data directory from the name', () => {
    const { member, clustering } = options(['--name', 'n1', '--initial-advertise-peer-urls', 'http://10.0.0.1:2380']);
    expect(member.dataDirectory).toBe('n1.etcd');
    expect(clustering.initialCluster).toBe('n1=http://10.0.0.1:2380');
  });
});

describe('a cluster', () => {
  it('has options for membership changes', () => {
    const given = options(['--strict-reconfig-check=false', '--max-learners=0', '--force-new-cluster']);
    expect(given.clustering).toMatchObject({ strictReconfigCheck: false, maxLearners: 0, forceNewCluster: true });
    expect(message(['--max-learners=-1'])).toBe(
      'invalid value "-1" for flag -max-learners: value out of range, expected a whole number of at least 0',
    );
  });

  it('has timeouts of at least five seconds for slow members', () => {
    const given = options(['--raft-read-timeout=1s', '--raft-write-timeout=7s']);
    expect(given.member).toMatchObject({ raftReadTimeoutMs: 5000, raftWriteTimeoutMs: 7000 });
    expect(options(['--raft-read-timeout=6s', '--raft-write-timeout=0s']).member).toMatchObject({
      raftReadTimeoutMs: 6000,
      raftWriteTimeoutMs: 5000,
    });
  });

  it('checks data and checkpoints leases according to the feature gates', () => {
    const gates = 'LeaseCheckpoint=true,LeaseCheckpointPersist=true,InitialCorruptCheck=true,CompactHashCheck=true';
    const { leases, tuning } = options([`--feature-gates=${gates}`]);
    expect(leases).toEqual({ checkpoint: true, checkpointPersist: true });
    expect(tuning).toMatchObject({ initialCorruptCheck: true, compactHashCheck: true });
    const old = options(['--experimental-enable-lease-checkpoint', '--experimental-compact-hash-check-enabled']);
    expect(old.leases).toEqual({ checkpoint: true, checkpointPersist: false });
    expect(old.tuning).toMatchObject({ initialCorruptCheck: false, compactHashCheck: true });
  });
});

describe('values', () => {
  it('mean the default in the same cases as in etcd', () => {
    const zeros = [
      'snapshot-count',
      'bcrypt-cost',
      'auth-token-ttl',
      'compaction-batch-limit',
      'max-concurrent-streams',
    ];
    expect(options(zeros.map((name) => `--${name}=0`))).toEqual(options([]));
    const pauses = ['compaction-sleep-interval', 'watch-progress-notify-interval', 'warning-unary-request-duration'];
    expect(options(pauses.map((name) => `--${name}=0s`))).toEqual(options([]));
    // Scripts pass on variables that may be unset.
    const empty = ['log-level', 'log-format', 'metrics', 'auth-token', 'auto-compaction-retention'];
    expect(options(empty.map((name) => `--${name}=`))).toEqual(options([]));
  });

  it('of the retention are hours, durations or revisions', () => {
    const policy = (...argv: readonly string[]): unknown => options(argv).compaction.policy;
    expect(policy('--auto-compaction-retention=2')).toEqual({ mode: 'periodic', periodMs: 7_200_000 });
    expect(policy('--auto-compaction-retention=90s')).toEqual({ mode: 'periodic', periodMs: 90_000 });
    expect(policy('--auto-compaction-mode=revision', '--auto-compaction-retention=500')).toEqual({
      mode: 'revision',
      revisions: 500,
    });
    expect(policy('--auto-compaction-mode=revision')).toEqual({ mode: 'off' });
  });

  it('of the quota mean 2 GiB if 0, and no limit if negative', () => {
    expect(options(['--quota-backend-bytes=-1']).limits.quotaBackendBytes).toBeUndefined();
    expect(options(['--quota-backend-bytes', '8589934592']).limits.quotaBackendBytes).toBe(8_589_934_592);
    expect(warnings(['--quota-backend-bytes', '8589934593'])[0]?.message).toBe('quota exceeds the maximum value');
  });

  it('of the election timeout determine the request timeout and the minimum TTL', () => {
    const { requestTimeoutMs, minLeaseTtlSeconds } = options(['--election-timeout=5000']).limits;
    expect([requestTimeoutMs, minLeaseTtlSeconds]).toEqual([15_000, 8]);
  });

  it('of the log outputs can be several, without duplicates', () => {
    expect(options(['--log-outputs=stdout,/tmp/x.log,stdout,stderr']).logging.outputs).toEqual([
      { kind: 'stdout' },
      { kind: 'file', path: '/tmp/x.log' },
      { kind: 'stderr' },
    ]);
    expect(
      options(['--enable-log-rotation', '--log-outputs=a', '--log-rotation-config-json={"compress":true}']).logging
        .rotation,
    ).toEqual({
      maxMegabytes: 100,
      maxAgeDays: 0,
      maxBackups: 0,
      localTime: false,
      compress: true,
    });
  });

  it('of URLs can be unix sockets, IPv6 addresses and lists, which are sorted', () => {
    const urls = options([
      '--listen-client-urls=unix:///run/k.sock,http://[::1]:2379,http://127.0.0.1:2379,http://[::1]:2379',
      '--advertise-client-urls=http://k:2379',
    ]).listening.clientUrls;
    expect(urls).toEqual([
      { kind: 'tcp', scheme: 'http', host: '127.0.0.1', port: 2379, text: 'http://127.0.0.1:2379' },
      { kind: 'tcp', scheme: 'http', host: '::1', port: 2379, text: 'http://[::1]:2379' },
      { kind: 'unix', scheme: 'unix', path: '/run/k.sock', text: 'unix:///run/k.sock' },
    ]);
  });

  it('of listen addresses are deduplicated, also in different syntax', () => {
    const { clientUrls } = options([
      '--listen-client-urls=http://[::1]:1,http://[0:0:0:0:0:0:0:1]:1,https://[::1]:1,http://[::1]:0,http://[0::1]:0',
      '--advertise-client-urls=http://k:1',
      '--auto-tls',
    ]).listening;
    expect(clientUrls.map(({ text }) => text)).toEqual([
      'http://[0:0:0:0:0:0:0:1]:1',
      'http://[0::1]:0',
      'http://[::1]:0',
      'https://[::1]:1',
    ]);
    const twice = ['--listen-client-http-urls=http://[::1]:1', '--listen-client-urls=http://[0::1]:1'];
    expect(message([...twice, '--advertise-client-urls=http://k:1'])).toContain('on the same url http://[::1]:1');
  });

  it('of the log outputs include the systemd journal, which means stderr', () => {
    expect(options(['--log-outputs=systemd/journal']).logging.outputs).toEqual([{ kind: 'stderr' }]);
    expect(warnings(['--log-outputs=systemd/journal,x.log'])[0]?.message).toContain('written to stderr');
  });

  it('of loopback addresses cause no warning about plaintext', () => {
    const own = [
      'http://[0:0:0:0:0:0:0:1]:1',
      'http://[::ffff:127.0.0.1]:1',
      'http://localhost:1',
      'http://127.1.2.3:1',
    ];
    expect(warnings(own.map((url) => `--listen-peer-urls=${url}`).slice(0, 1))).toEqual([]);
    expect(warnings([`--listen-peer-urls=${own.join(',')}`])).toEqual([]);
  });

  it('of plaintext addresses that other machines can reach cause a warning', () => {
    const argv = ['--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://k:2379'];
    expect(warnings(argv)[0]?.fields).toEqual({ 'listen-client-urls': ['http://0.0.0.0:2379'] });
  });

  it('of origins and hosts are lists, or * for all', () => {
    expect(options(['--cors=http://a.com:80', '--host-whitelist=a, b']).listening).toMatchObject({
      // Browsers leave out the usual port.
      corsOrigins: ['http://a.com:80', 'http://a.com'],
      hostWhitelist: ['a', 'b'],
    });
    expect(options(['--host-whitelist=']).listening.hostWhitelist).toBeUndefined();
    expect(message(['--cors=a.com'])).toContain('URL scheme must be');
  });
});

it.each(['a,stderr', 'stdout,a,stderr'])('the file among the outputs %s is rotated', (outputs) => {
  const { logging } = options(['--enable-log-rotation', `--log-outputs=${outputs}`]);
  expect(logging.outputs).toHaveLength(outputs.split(',').length);
  expect(logging.rotation).toBeDefined();
});
