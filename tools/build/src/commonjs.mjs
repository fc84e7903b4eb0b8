// @ts-check
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buildSync, transformSync } from 'esbuild';

/** The CommonJS copy of a library, for module loaders that cannot `require` an ES module. */
export const FALLBACK = 'dist/commonjs/fallback';

/**
 * Converts the ES modules in `dist` to CommonJS, file by file, so that the entry points still share their classes.
 *
 * @param {string} folder  receives the files
 */
export function writeCommonJs(folder) {
  for (const name of readdirSync('dist', { recursive: true, encoding: 'utf8' })) {
    if (!/^(?!commonjs).*\.js$/.test(name)) continue;
    const { code } = transformSync(readFileSync(join('dist', name), 'utf8'), {
      sourcefile: name,
      format: 'cjs',
      platform: 'node',
      banner: "'use strict';",
      // Jest rejects `import()` too.
      supported: { 'dynamic-import': false },
      logOverride: { 'empty-import-meta': 'error' },
    });
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), code);
  }
}

/**
 * Gives a file of the fallback a CommonJS copy of a dependency that is published only as ES modules.
 *
 * @param {string} name  of the dependency
 * @param {{ importer: string, license: string }} files  relative to the fallback, and to the dependency
 */
export function copyIntoFallback(name, { importer, license }) {
  const file = join(FALLBACK, importer);
  const parts = readFileSync(file, 'utf8').split(`require("${name}")`);
  if (parts.length === 1) throw new Error(`${file} does not load ${name}: name the file that does in tsup.config.ts`);
  writeFileSync(file, parts.join(`require("./${name}.js")`));
  buildSync({
    entryPoints: [name],
    outfile: join(dirname(file), `${name}.js`),
    bundle: true,
    format: 'cjs',
    platform: 'node',
    banner: { js: `/*! ${name}\n${readFileSync(join('node_modules', name, license), 'utf8')}*/` },
  });
}
