// @ts-check
// Builds a program that is started for each command, and so must start quickly. It uses rolldown, because esbuild
// cannot merge chunks, and loads all of a package as soon as its index is imported.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { build } from 'rolldown';
import { lazyBuiltinsInRolldown } from './lazy-builtins.mjs';

export { ctlConstants } from './constants.mjs';

/** @import { BuildOptions, OutputChunk, Plugin } from 'rolldown' */

const RAW = /\?raw$/;

/** @type {Plugin} */
const rawText = {
  name: 'raw-text',
  load: {
    filter: { id: RAW },
    handler: (id) => ({ code: readFileSync(id.replace(RAW, ''), 'utf8'), moduleType: 'text' }),
  },
};

/**
 * Writes `dist/main.js` in the working directory, with a chunk for each `import()`. The packages of this repository
 * become part of it, and the package's `dependencies` do not.
 *
 * @param {object} program
 * @param {string} program.entry
 * @param {Record<string, string>} program.constants
 * @param {Record<string, readonly string[]>} program.chunks  Modules that most commands load. Each list becomes one
 *   file, together with what it imports and no earlier list does: Node needs half a millisecond for each file.
 */
export async function buildCommandLineProgram({ entry, constants, chunks }) {
  const dependencies = Object.keys(JSON.parse(readFileSync('package.json', 'utf8')).dependencies);
  /** @satisfies {BuildOptions} */
  const options = {
    input: { main: entry },
    platform: 'node',
    external: (id) => dependencies.some((name) => id === name || id.startsWith(`${name}/`)),
    resolve: { conditionNames: ['@kontiki/source', 'node', 'import'] },
    transform: { target: 'node26', define: constants },
    plugins: [rawText, lazyBuiltinsInRolldown],
    preserveEntrySignatures: false,
    checks: { ineffectiveDynamicImport: false, pluginTimings: false },
    onwarn({ message }) {
      throw new Error(message);
    },
  };
  // Only a finished build shows which modules of a package are used.
  const { output } = await build({ ...options, write: false });
  const plain = output.filter((file) => file.type === 'chunk');
  const groups = Object.entries(chunks).map(([name, paths]) => {
    const modules = modulesLoadedWith(paths, plain);
    // The entry awaits the command at its top level, so no chunk may import it.
    modules.delete(resolve(entry));
    return { name, test: (/** @type {string} */ id) => modules.has(id), includeDependenciesRecursively: false };
  });
  await build({
    ...options,
    output: {
      dir: 'dist',
      cleanDir: true,
      codeSplitting: { groups },
      minify: {
        // For stack traces, and for errors that are named after their class.
        mangle: { keepNames: true },
        compress: { keepNames: { function: true, class: true } },
        // V8 reads ASCII faster.
        codegen: { removeWhitespace: true, asciiOnly: true },
      },
    },
  });
}

/**
 * @param {readonly string[]} paths
 * @param {readonly OutputChunk[]} chunks
 * @returns {Set<string>}
 */
function modulesLoadedWith(paths, chunks) {
  const loaded = new Set(
    paths.map((path) => {
      const chunk = chunks.find(({ moduleIds }) => moduleIds.includes(resolve(path)));
      if (chunk === undefined) throw new Error(`${path} is not part of the program: correct the path in build.mjs`);
      return chunk;
    }),
  );
  for (const { imports } of loaded) for (const chunk of chunks) if (imports.includes(chunk.fileName)) loaded.add(chunk);
  return new Set([...loaded].flatMap(({ moduleIds }) => moduleIds));
}
