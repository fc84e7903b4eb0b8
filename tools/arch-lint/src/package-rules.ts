/**
 * The rules of each package: its allowed imports, and the files that may perform I/O. To be changed when a package is added; the
 * reasons are in ARCHITECTURE.md.
 */
export interface PackageRules {
  /** Packages of this repository that its sources may import, by folder name. */
  readonly internal: readonly string[];
  /**
   * Optional peer dependencies among the packages of this repository, each with the files or folders (`…/`) that may import it. The
   * other entry points work without them.
   */
  readonly optional?: Readonly<Record<string, readonly string[]>>;
  /** Further packages of this repository for its tests. */
  readonly internalInTests?: readonly string[];
  /** The folders (`…/`) and files of `src`, from the bottom up. Each may import only from the layers below its own. */
  readonly layers?: readonly (readonly string[])[];
  /**
   * External packages that its sources may import, each with the files or folders (`…/`) that may do so. The list is empty for those that only
   * the packages in its build load.
   */
  readonly external: Readonly<Record<string, readonly string[]>>;
  /** Files and folders (`…/`) under `src` that may perform I/O, read clocks or use randomness. Others use ports. */
  readonly ioAllowed: readonly string[];
  /** Folders (`…/`) under `src` that perform no I/O, not even through the files of the package that they import. */
  readonly pure?: readonly string[];
  /** Whether its build includes the imported packages of this repository, so that they are not installed separately. */
  readonly bundled?: true;
}

const LIBRARY_IO = ['driver/', 'adapters/'];
/** The rules of a package that depends on `std` only. */
const independent = (external: PackageRules['external'] = {}): PackageRules => ({
  internal: ['std'],
  internalInTests: ['sim'],
  external,
  ioAllowed: LIBRARY_IO,
});

export const PACKAGES: Readonly<Record<string, PackageRules>> = {
  std: { internal: [], external: {}, ioAllowed: LIBRARY_IO },
  sim: { internal: ['std'], external: {}, ioAllowed: [] },
  // `@kontiki/raft/node` is a whole member for programs that have no log of their own; the algorithm and its driver know none.
  raft: {
    ...independent({ 'abstract-level': ['level/', 'abstract-level/'] }),
    optional: { wal: ['node/'] },
    ioAllowed: [...LIBRARY_IO, 'node/'],
  },
  wal: independent(),
  lease: independent(),
  auth: independent({ bcryptjs: ['adapters/'], jose: ['adapters/'] }),
  grpc: independent(),
  bbolt: independent(),
  mvcc: independent({ 'abstract-level': ['adapters/'], level: ['adapters/'] }),
  proto: { internal: ['std'], external: { '@grpc/grpc-js': ['adapters/'] }, ioAllowed: LIBRARY_IO },
  rules: { internal: ['std', 'proto', 'mvcc', 'lease', 'auth'], external: {}, ioAllowed: [] },
  client: {
    // The last four are for `./testing`, an in-process etcd.
    internal: ['std', 'proto', 'grpc', 'mvcc', 'lease', 'auth', 'rules'],
    internalInTests: ['sim'],
    external: { '@grpc/grpc-js': ['grpc-js/'] },
    bundled: true,
    // `client.ts` chooses the defaults of the ports.
    ioAllowed: [...LIBRARY_IO, 'grpc-js/', 'warning.ts', 'client.ts'],
  },
  // The private packages: parts of the programs, which bundle them.
  daemon: {
    internal: ['std', 'proto', 'grpc'],
    external: {
      ws: ['http/websocket-gateway.ts', 'http/sliced-websocket.ts'],
      '@grpc/grpc-js': ['grpc-js/'],
      yaml: ['settings/'],
    },
    ioAllowed: [''],
  },
  cluster: { internal: ['std', 'proto', 'raft', 'rules', 'daemon'], external: {}, ioAllowed: [] },
  datadir: {
    internal: ['std', 'proto', 'raft', 'wal', 'mvcc', 'auth', 'rules', 'bbolt', 'daemon', 'cluster'],
    external: {},
    ioAllowed: [
      'layout/file-permissions.ts',
      'snapshot/sha256.ts',
      'snapshot/sha256-thread.ts',
      'etcd/etcd-lock.ts',
      'layout/member-lock.ts',
      'etcd/write-log.ts',
      'offline/',
    ],
  },
  rafthttp: { internal: ['std', 'proto', 'raft', 'daemon', 'cluster'], external: {}, ioAllowed: [''] },
  proxy: { internal: ['std', 'proto', 'grpc', 'auth', 'daemon'], external: {}, ioAllowed: [''] },
  diagnosis: { internal: [], external: {}, ioAllowed: [] },
  transfer: {
    internal: ['std'],
    external: {
      diff: ['differences.ts'],
      'dot-properties': ['read-properties.ts'],
      papaparse: ['read-csv.ts'],
      'smol-toml': ['parse-toml.ts'],
      yaml: ['parse-yaml.ts', 'yaml-documents.ts'],
    },
    ioAllowed: [],
  },
};

export const APPS: Readonly<Record<string, PackageRules>> = {
  server: {
    internal: [
      ...['std', 'proto', 'raft', 'wal', 'mvcc', 'lease', 'auth', 'rules', 'grpc', 'bbolt'],
      ...['daemon', 'cluster', 'datadir', 'rafthttp', 'proxy'],
    ],
    internalInTests: ['sim', 'client'],
    external: { bcryptjs: [], jose: [], ws: [], yaml: [] },
    bundled: true,
    layers: [
      ['config/', 'errors.ts'],
      ['observability/', 'memory/', 'audit/', 'tracing/', 'discovery/'],
      ['storage/', 'apply/'],
      ['consensus/'],
      ['membership/', 'maintenance/'],
      ['recovery/'],
      ['member-parts.ts', 'reads/'],
      ['admission/', 'availability/'],
      ['rpc/', 'autopilot/'],
      ['gateway/', 'http/'],
      ['peers/'],
      ['console/'],
      ['member/'],
      ['server/'],
      ['kubernetes/'],
      ['cli/', 'embed/'],
      ['main.ts', 'snapshot-worker-main.ts', 'index.ts', 'offline.ts', 'internal.ts', 'testing/'],
    ],
    ioAllowed: [
      // Beside the member: what the simulator does not run.
      ...['audit/', 'tracing/main.ts', 'discovery/main.ts', 'discovery/registry-client.ts'],
      ...['console/', 'http/debug-vars.ts', 'http/metrics.ts', 'observability/kontikictl-command.ts'],
      ...['cli/', 'embed/', 'server/supervisor.ts', 'main.ts', 'snapshot-worker-main.ts'],
      ...['api-server', 'pod', 'reconcile', 'surroundings', 'volume', 'wait-for-cluster'].map(
        (name) => `kubernetes/${name}.ts`,
      ),
      // The figures of the process, which only a scrape or the line at the start reads.
      ...['observability/metrics.ts', 'observability/events.ts'],
      // The adapters of `MemberPorts`.
      ...[
        'member/system/system-ports.ts',
        'member/system/process-memory.ts',
        'member/system/tmpfs-usage.ts',
        'member/system/peer-network.ts',
        'member/system/preload.ts',
        'member/system/token-keys.ts',
        'peers/peer-http-client.ts',
        'storage/identify-path.ts',
      ],
      ...['storage/gradual-removal.ts', 'storage/snapshot-worker-pool.ts', 'storage/snapshot-worker.ts'],
      // Listeners.
      ...['server/open-network.ts', 'server/readable-keys.ts', 'server/serve.ts', 'server/server-listeners.ts'],
      ...['server/server.ts', 'server/open-self-report.ts', 'server/server-tls.ts', 'rpc/server.ts'],
      'server/open-service-probe.ts',
      'server/open-client-relay.ts',
    ],
  },
  ctl: {
    internal: ['std', 'proto', 'client', 'daemon', 'datadir', 'diagnosis', 'transfer'],
    internalInTests: ['bbolt', 'sim'],
    layers: [
      ['formats/', 'files/'],
      ['process/', 'certificates/'],
      ['command-line/', 'cluster-folder/'],
      ['session/'],
      ['backup/'],
      ['printers/', 'snapshot/', 'keys/', 'administration/'],
      ['deploy/', 'doctor/'],
      ['commands/'],
      ['program.ts'],
      ['run-process.ts'],
      ['main.ts', 'internal.ts'],
    ],
    external: {
      '@aws-sdk/client-s3': ['backup/storage/s3-client.ts', 'backup/storage/s3-storage.ts'],
      '@peculiar/x509': ['certificates/signing.ts'],
      // Its peer dependencies, which Yarn does not install by itself.
      '@peculiar/asn1-schema': [],
      asn1js: ['certificates/pkcs12.ts', 'certificates/signing.ts'],
      pkijs: ['certificates/pkcs12.ts'],
      '@smithy/core': ['backup/storage/s3-client.ts'],
      'age-encryption': ['backup/storage/age.ts'],
      'agent-base': ['backup/storage/s3-proxy.ts'],
      'cli-progress': ['process/progress.ts'],
      'cross-spawn': ['process/child-program.ts'],
      'cli-table3': ['printers/table.ts'],
      'http-proxy-agent': ['backup/storage/s3-proxy.ts'],
      'https-proxy-agent': ['backup/storage/s3-proxy.ts'],
      diff: [],
      'dot-properties': [],
      papaparse: [],
      'smol-toml': [],
      'reflect-metadata': ['certificates/signing.ts'],
      yaml: ['cluster-folder/settings-text.ts', 'administration/cert-check/check-files.ts'],
    },
    ioAllowed: [
      'run-process.ts',
      'process/',
      'files/',
      'session/',
      'certificates/',
      'cluster-folder/',
      'administration/',
      'snapshot/',
      'doctor/',
      'deploy/',
      'backup/hashes.ts',
      'backup/write/metrics.ts',
      'backup/storage/age-program.ts',
      'backup/storage/compression.ts',
      'backup/storage/s3-client.ts',
      'backup/storage/s3-proxy.ts',
      'backup/storage/s3-storage.ts',
      'backup/write/cluster-source.ts',
      'backup/write/run-on-cluster.ts',
      'backup/into-cluster.ts',
      'backup/snapshot-keys.ts',
      'backup/locations/open.ts',
      'backup/locations/snapshot-object.ts',
      'keys/writers.ts',
      'keys/edit-key.ts',
      'keys/import-source.ts',
    ],
    pure: ['deploy/plan/'],
    bundled: true,
  },
  console: {
    internal: ['diagnosis', 'transfer'],
    internalInTests: ['client'],
    // Built into the files of the page; nothing of it is installed with the server.
    external: {
      '@tanstack/table-core': ['ui/data-table.tsx'],
      '@tanstack/virtual-core': ['ui/virtual-rows.ts'],
      '@codemirror/commands': ['pages/keys/edit/code-editor.ts'],
      '@codemirror/lang-json': ['pages/keys/edit/code-editor.ts'],
      '@codemirror/lang-yaml': ['pages/keys/edit/code-editor.ts'],
      '@codemirror/language': ['pages/keys/edit/code-editor.ts'],
      '@codemirror/search': ['pages/keys/edit/code-editor.ts'],
      '@codemirror/state': ['pages/keys/edit/code-editor.ts'],
      '@codemirror/view': ['pages/keys/edit/code-editor.ts'],
      '@lezer/highlight': ['pages/keys/edit/code-editor.ts'],
      '@preact/signals': [''],
      // For build.mjs.
      esbuild: [],
      'node-diff3': ['values/merge.ts'],
      preact: [''],
      yaml: ['worker/jobs.ts', 'kubernetes/object.ts'],
    },
    ioAllowed: [''],
  },
};

/** Whether a path below `src` is one of the files, or in one of the folders. The folder `''` contains all files. */
export function isIn(path: string, entries: readonly string[]): boolean {
  return entries.some((entry) => path === entry || ((entry === '' || entry.endsWith('/')) && path.startsWith(entry)));
}
