// @ts-check
// What the packages' tsup.config.ts share.
import { writeEntryPoints } from './entry-points.mjs';

export { copyIntoFallback, writeCommonJs } from './commonjs.mjs';
export { ctlConstants, serverConstants } from './constants.mjs';
export { inlineBcrypt } from './inline-bcrypt.mjs';
export { writeEntryPoints };

/** @import { Options } from 'tsup' */

/**
 * Builds ES modules for Node 26.
 *
 * @param {...string} files  the entry points, such as `src/index.ts`
 * @returns {Options}
 */
export function preset(...files) {
  return {
    // By name: tsup expands a list as a pattern, in any order, and the order of imports in the output follows from that
    // of the entries.
    entry: Object.fromEntries(files.map((file) => [file.replace(/^src\/|\.ts$/g, ''), file])),
    format: ['esm'],
    // Browsers and the parsers of bundlers also read these files, and not all of them know `using`.
    target: ['node26', 'es2025'],
    platform: 'node',
    // Without `node:`, bundlers take modules that they do not know for packages.
    removeNodeProtocol: false,
    // Chunks of earlier builds have other names.
    clean: true,
    splitting: true,
    treeshake: true,
    skipNodeModulesBundle: true,
  };
}

/**
 * Builds ES modules, with declarations and entry points for CommonJS.
 *
 * @param {...string} files  the entry points
 * @returns {Options}
 */
export function library(...files) {
  return { ...preset(...files), onSuccess: async () => writeEntryPoints({ hasFallback: true }) };
}

/**
 * Makes the packages of this repository part of a build. It reads their sources, so they need no build of their own.
 *
 * @type {Options}
 */
export const bundled = {
  skipNodeModulesBundle: false,
  noExternal: [/^@kontiki\//],
  esbuildOptions(options) {
    options.conditions = ['@kontiki/source'];
  },
};
