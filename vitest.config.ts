import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';

/** Packages resolve to each other's sources, so a test never runs against a stale build. */
const conditions = ['@kontiki/source', 'node'];
/** With KONTIKI_CLIENT_TRANSPORT=grpc-js, every client that a test creates in its own process goes through grpc-js. */
const overGrpcJs = {
  find: './adapters/grpc.js',
  replacement: fileURLToPath(new URL('packages/client/test/support/over-grpc-js.ts', import.meta.url)),
};
const shared = {
  resolve: { conditions, alias: process.env['KONTIKI_CLIENT_TRANSPORT'] === 'grpc-js' ? [overGrpcJs] : [] },
  // No `import` among them: Node would apply it to `require` too and hand modules of the wrong kind to CommonJS.
  ssr: { resolve: { conditions, externalConditions: conditions } },
} as const;

/** The path of a test file decides its project. See docs/testing.md. */
const named = (suffix: string): string => `{apps,examples,packages,tools}/*/{src,test}/**/*${suffix}.test.ts`;
const PRODUCT = '{apps,packages}/*/{src,test}/**/*.test.ts';
const END_TO_END = '{apps,examples,packages,tools}/*/test/{e2e,compat}/**/*.test.ts';
const SUFFIXED = named('.{slow,serial,thorough}');
/** Slow tests without a real deadline, which can use the CPU time that waiting clusters leave. */
const COMPUTING = [
  '{apps,packages}/*/test/property/**/*.slow.test.ts',
  'packages/{bbolt,mvcc,proto,rules,sim}/src/**/*.slow.test.ts',
  'packages/raft/test/driver/*.slow.test.ts',
  'packages/{bbolt/test/damage,wal/test/torn}.slow.test.ts',
  'apps/ctl/test/backup/model.slow.test.ts',
  'tools/arch-lint/test/*.test.ts',
  'tools/sim/test/property/*.test.ts',
];

function project(test: NonNullable<TestProjectInlineConfiguration['test']>): TestProjectInlineConfiguration {
  return {
    ...shared,
    test: {
      setupFiles: ['@kontiki-tools/build/seed', '@kontiki-tools/build/equal-bytes'],
      // A child that one thread starts holds the sockets of all threads until it has loaded its program, so a port that
      // another test has closed would still be in use.
      pool: 'forks',
      // Loading the modules anew for each file would double the CPU time. So a test must restore what it changes.
      isolate: false,
      maxConcurrency: 1,
      // Many tests cause the libraries' warnings on purpose.
      execArgv: ['--expose-gc', '--no-warnings'],
      // The time limits only end tests that hang.
      expect: { poll: { timeout: 45_000 } },
      testTimeout: 600_000,
      hookTimeout: 300_000,
      ...test,
      // Node parses extra CA certificates at every start, and only package managers need them: see `registryEnvironment`.
      env: {
        NODE_EXTRA_CA_CERTS: '',
        KONTIKI_REGISTRY_CA_CERTS: process.env['NODE_EXTRA_CA_CERTS'] ?? '',
        ...test.env,
      },
      exclude: ['**/node_modules/**', ...(test.exclude ?? [])],
    },
  };
}

export default defineConfig({
  test: {
    maxWorkers: availableParallelism(),
    reporters: ['minimal', '@kontiki-tools/build/reporter'],
    projects: [
      project({
        name: 'quick',
        include: [PRODUCT, named('.smoke')],
        exclude: [END_TO_END, SUFFIXED],
        env: { KONTIKI_SEED: process.env['KONTIKI_SEED'] ?? '1' },
        testTimeout: 180_000,
      }),
      // Projects start in alphabetical order, so the longest files do not come last.
      project({ name: 'e2e', include: [END_TO_END], exclude: [SUFFIXED] }),
      project({
        name: 'slow',
        include: [named('.slow'), '{examples,tools}/*/{src,test}/**/*.test.ts'],
        exclude: [END_TO_END, named('.{smoke,serial,thorough}'), ...COMPUTING],
      }),
      project({ name: 'models', include: COMPUTING, exclude: [named('.{smoke,serial,thorough}')] }),
      project({
        name: 'serial',
        include: [named('.serial')],
        maxWorkers: 1,
        isolate: true,
        sequence: { groupOrder: 1 },
      }),
      ...(process.env['KONTIKI_THOROUGH'] === '1'
        ? [project({ name: 'thorough', include: [named('.thorough')] })]
        : []),
    ],
  },
});
