import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { bundled, inlineBcrypt, preset, serverConstants, writeEntryPoints } from '@kontiki-tools/build/tsup';
import type { Options } from 'tsup';

/** Removes the references to source maps, which are built for profiles but not published. */
const withoutMapReferences: NonNullable<Options['plugins']>[number] = {
  name: 'without-map-references',
  buildEnd({ writtenFiles }) {
    for (const { name } of writtenFiles.filter((file) => !file.name.endsWith('.map'))) {
      writeFileSync(name, readFileSync(name, 'utf8').replace(/(?:\n\/\/# sourceMappingURL=\S+)+\s*$/, '\n'));
    }
  },
};

/** The packages of this repository are part of each build: users install one package, and loading few files takes less time than many. */
const bundle: Options = {
  ...bundled,
  clean: false,
  // esbuild leaves little for a second pass, which would take a minute.
  treeshake: false,
  esbuildOptions(options, context) {
    bundled.esbuildOptions?.(options, context);
    // The text stays in memory. Names are kept for stack traces, and lines are short because Node prints that of an uncaught error.
    options.minifyWhitespace = true;
    options.minifySyntax = true;
    options.lineLimit = 160;
    options.logOverride = { 'ignored-bare-import': 'silent' };
  },
};

/** The program and the library. What they import with `import()` is in files of its own, which only some servers read. */
const server: Options = {
  ...preset('src/main.ts', 'src/index.ts', 'src/offline.ts', 'src/testing/index.ts'),
  ...bundle,
  sourcemap: true,
  // Programs may bundle these files again, also as CommonJS, where `import.meta` is empty.
  banner: {
    js:
      "import { pathToFileURL as urlOfFile } from 'node:url'; " +
      'const moduleUrl = import.meta.url ?? urlOfFile(__filename).href; ' +
      // webpack replaces the call of an imported `createRequire` with `undefined`.
      "const require = globalThis.process.getBuiltinModule('node:module').createRequire(moduleUrl);",
  },
  // `ws` is CommonJS, whose `require` fails in bundles that are ES modules. So it is part of the build.
  noExternal: [/^@kontiki\//, 'ws'],
  footer: { js: `/*! May contain ws.\n${readFileSync('node_modules/ws/LICENSE', 'utf8')}*/` },
  define: { ...serverConstants(), 'import.meta.url': 'moduleUrl' },
  esbuildPlugins: [inlineBcrypt],
  plugins: [withoutMapReferences],
  async onSuccess() {
    writeEntryPoints();
    // There is no console yet if only this folder is built.
    if (existsSync('../console/dist')) cpSync('../console/dist', 'dist/console', { recursive: true });
  },
};

/** The server reads it once and runs the text later, when none of the installed files may be there any more. */
const snapshotWorker: Options = {
  ...preset('src/snapshot-worker-main.ts'),
  ...bundle,
  format: ['cjs'],
  splitting: false,
  // In a function, so that its declarations do not collide with globals such as `crypto`.
  banner: { js: "(() => { 'use strict';" },
  footer: { js: '})();' },
};

export default (): Options[] => {
  // Not by one of the builds: they run at the same time, and it could remove what the other one has written.
  rmSync('dist', { recursive: true, force: true });
  return [server, snapshotWorker];
};
