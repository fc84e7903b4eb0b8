// An executable has no files next to its code. This lists each place where a module looks for one, and what it gets.
import { createRequire } from 'node:module';
import { join, relative } from 'node:path';
import { root } from '../workspace.mjs';
import { EMBEDDED_ROOT } from './runtime/embedded-root.js';

/** How the bundler replaces an expression that depends on the location of its module. */
export interface FileLoad {
  readonly expression: string;
  readonly replacement: string;
  /** A file or folder to embed, from the root of the repository. The module can read it with `runtime/fs.ts`. */
  readonly embeds?: string;
}

const REQUIRE = "process.getBuiltinModule('node:module').createRequire(import.meta.url)";
const requireInAuth = createRequire(join(root, 'packages/auth/package.json'));
const BCRYPT = relative(root, requireInAuth.resolve('bcryptjs'));

/** By module. */
export const FILE_LOADS: Readonly<Record<string, FileLoad>> = {
  'apps/server/src/console/files.ts': embedded("new URL('console/', import.meta.url)", 'apps/server/dist/console'),
  'apps/server/src/storage/snapshot-worker-pool.ts': embedded(
    "new URL('./snapshot-worker-main.cjs', import.meta.url)",
    'apps/server/dist/snapshot-worker-main.cjs',
  ),
  'packages/auth/src/adapters/bcrypt-passwords.ts': embedded(
    "createRequire(import.meta.url).resolve('bcryptjs')",
    BCRYPT,
  ),
  // An executable is in no checkout, so this file does not exist.
  'apps/server/src/observability/kontikictl-command.ts': {
    expression: "new URL('../../../bin/kontikictl', import.meta.url)",
    replacement: urlOf('bin/kontikictl'),
  },
  // It starts the same program again, so it needs no plain Node.
  'apps/server/src/cli/raise-heap-limit.ts': { expression: 'process.execPath', replacement: "'/proc/self/exe'" },
  'packages/daemon/src/settings/file.ts': { expression: `${REQUIRE}('yaml')`, replacement: "require('yaml')" },
  // It is optional in the npm package, but nobody could add it to an executable.
  'packages/daemon/src/grpc-js/load.ts': {
    expression: REQUIRE,
    replacement: `(name) => ({
      '@grpc/grpc-js': () => require('@grpc/grpc-js'),
      '@grpc/grpc-js/package.json': () => require('@grpc/grpc-js/package.json'),
    })[name]()`,
  },
};

/** Modules of dependencies whose file loads never run in our programs. */
export const UNUSED_LOADS: readonly string[] = [
  // They read the .proto files of services that the server does not register.
  '@grpc/grpc-js/build/src/channelz.js',
  '@grpc/grpc-js/build/src/orca.js',
  // Only a message mentions `__dirname`.
  '@colors/colors/lib/colors.js',
];

/** Packages that are left out, because only the unused loads need them or a dependency works without them. */
export const OMITTED_PACKAGES: readonly string[] = ['@grpc/proto-loader', 'kerberos', 'supports-color'];

function embedded(expression: string, path: string): FileLoad {
  return { expression, replacement: urlOf(path), embeds: path };
}

function urlOf(path: string): string {
  return `new URL(${JSON.stringify(`file://${EMBEDDED_ROOT}${path}`)})`;
}
