import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import LongestFirst from '@kontiki-tools/build/sequencer';
import { defineConfig } from 'vitest/config';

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
const setupFiles = ['@kontiki-tools/build/seed', '@kontiki-tools/build/equal-bytes'];
/** The default of one second is too short for a busy machine. */
const expect = { poll: { timeout: 45_000 } };
/**
 * Test files share the modules of their worker. Loading them anew for each file took half of the CPU time. So a test must
 * restore what it changes outside of itself.
 *
 * Workers are processes. A child that one thread starts holds the sockets of all threads until it has loaded its program,
 * so that a port which another test has closed would still be in use.
 */
const sharedModules = { pool: 'forks', isolate: false, hookTimeout: 120_000 } as const;

/**
 * The only reasons for a second attempt. An end-to-end test names one as a tag: `it('…', { tags: ['name'] }, …)`. The
 * description says what fails at times, and why that is not a fault of Kontiki.
 */
const secondAttempts: readonly { readonly name: string; readonly description: string }[] = [
  {
    name: 'flood-on-a-busy-machine',
    description:
      'Hundreds of TLS handshakes share the process of the legitimate client, which gives up after 10 s. ' +
      'On an overloaded machine that passes before it has had its turn.',
  },
];

/** Real processes: the built server, the real etcd where there is one. */
const endToEnd = {
  expect,
  setupFiles,
  testTimeout: 600_000,
  hookTimeout: 300_000,
  tags: secondAttempts.map((reason) => ({ ...reason, retry: 1 })),
};
/** Files that take minutes and repeat a part of a longer command. They run only with KONTIKI_THOROUGH=1. */
const THOROUGH = [
  'tools/nemesis/test/e2e/{scenarios,rebuilds,backups,trouble}.test.ts',
  'tools/compat/test/compat/planted.test.ts',
];
/** The slowest files, which a first `npm test` should not wait for. They run with KONTIKI_SLOW=1, or if arguments select tests. */
const SLOW = [
  'apps/ctl/test/e2e/{backup,certificates,doctor,emergency-compaction,stopped-member}.test.ts',
  'apps/server/test/e2e/{client-gate,many-clients,memory-budget,restored-differently,small-containers}.test.ts',
  'apps/server/test/compat/{admission,mixed}.test.ts',
  'apps/console/test/e2e/{actions,meanwhile,trouble}.test.ts',
  'tools/acceptance/test/e2e/{acceptance,guides,image,packages,tarballs}.test.ts',
  'tools/sim/test/property/sim.test.ts',
  'tools/nemesis/test/e2e/{cluster,power-cuts}.test.ts',
];
const runsSlow = process.env['KONTIKI_SLOW'] === '1' || process.argv.slice(3).some((each) => !each.startsWith('-'));
const LEFT_OUT = process.env['KONTIKI_THOROUGH'] === '1' ? [] : [...THOROUGH, ...(runsSlow ? [] : SLOW)];
const omitted = LEFT_OUT.includes(SLOW[0]!) ? 'The slowest files run only with KONTIKI_SLOW=1 npm test.' : undefined;
/** These assert that no request fails or times out under load, which holds only if the servers get CPU time. */
const ALONE = [
  'tools/nemesis/test/e2e/connection-flood.test.ts',
  'apps/server/test/e2e/{hand-over,leader-crash}.test.ts',
  'apps/ctl/test/e2e/emergency-compaction.test.ts',
];

export default defineConfig({
  test: {
    // One more than there are cores, since many tests wait for timers and servers.
    maxWorkers: availableParallelism() + 1,
    reporters: ['default', ['@kontiki-tools/build/reporter', { omitted }]],
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        ...shared,
        test: {
          expect,
          name: 'unit',
          // tsx lists its cache at each start. A long list enlarges the heap of a child process that a test measures.
          env: { TSX_DISABLE_CACHE: '1' },
          ...sharedModules,
          setupFiles,
          include: ['{packages,apps,tools}/*/src/**/*.test.ts'],
          testTimeout: 180_000,
        },
      },
      {
        ...shared,
        test: {
          expect,
          name: 'property',
          ...sharedModules,
          setupFiles,
          include: ['{packages,apps,tools,examples}/*/test/**/*.test.ts'],
          exclude: ['**/test/{e2e,compat}/**', '**/node_modules/**', ...LEFT_OUT],
          testTimeout: 300_000,
        },
      },
      {
        ...shared,
        test: {
          ...endToEnd,
          name: 'e2e',
          include: ['{apps,tools}/*/test/{e2e,compat}/**/*.test.ts'],
          exclude: [...ALONE, '**/node_modules/**', ...LEFT_OUT],
          // After everything else, which takes all of the machine.
          sequence: { groupOrder: 1 },
          isolate: false,
        },
      },
      {
        ...shared,
        test: {
          ...endToEnd,
          name: 'alone',
          include: ALONE,
          exclude: LEFT_OUT,
          maxWorkers: 1,
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
});
