import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename } from 'node:path';
import { bundled, preset, writeEntryPoints } from '@kontiki-tools/build/tsup';
import type { Options } from 'tsup';
import type { Block, Node } from 'typescript';

/**
 * Replaces other characters, which only comments contain: esbuild escapes those of the code. With one of them V8 stores the whole text with two
 * bytes per character, as long as the program runs.
 */
const ascii: NonNullable<Options['plugins']>[number] = {
  name: 'ascii',
  renderChunk: (code, { map }) => ({ code: code.replace(/[\u0080-\uffff]/g, '?'), map: map ?? null }),
};

/** Scripts cannot import modules by themselves when their compiled code was kept. `main.js` does it for them. */
const importByMain: typeof ascii = {
  name: 'import-by-main',
  renderChunk: (code, { map }) => ({ code: code.replace(/\bimport\((?=\s*")/g, 'importModule('), map: map ?? null }),
};

/**
 * Declares the constants and classes of all modules with `let`. esbuild writes `var`, whose values V8 loads and checks at each use. It compiles them
 * into the code if it sees that a `let` is never assigned. No position in the text changes.
 */
const constantBindings: typeof ascii = {
  name: 'constant-bindings',
  renderChunk(code, { map }) {
    // tsup has loaded it. An import would first scan its text for exports.
    const ts: typeof import('typescript') = createRequire(import.meta.url)('typescript');
    const script = ts.createSourceFile('script.js', code, ts.ScriptTarget.Latest);
    const outermostBlock = (node: Node): Block | undefined =>
      ts.isBlock(node) ? node : node.forEachChild(outermostBlock);
    const text = Buffer.from(code, 'latin1');
    for (const statement of outermostBlock(script)!.statements) {
      const at = statement.getStart(script);
      if (ts.isVariableStatement(statement) && code.startsWith('var', at)) text.write('let', at);
    }
    return { code: text.toString('latin1'), map: map ?? null };
  },
};

/** Parts that only some servers need. They are files of their own, so that all others start without reading them. */
const onDemand: NonNullable<Options['esbuildPlugins']>[number] = {
  name: 'on-demand',
  setup: ({ onResolve }) =>
    onResolve({ filter: /\/on-demand\/\w+\.js$/ }, ({ path }) => ({
      path: `./on-demand/${basename(path)}`,
      external: true,
    })),
};

/** Modules that many members never use. They are part of Node or of the script, so running them at their first use reads no file. */
const atFirstUse: typeof onDemand = {
  name: 'at-first-use',
  setup({ onResolve, onLoad }) {
    const namespace = 'at-first-use';
    onResolve({ filter: /^(node:(dns\/promises|tls)|ws)$/ }, ({ path, namespace: importer }) =>
      importer === namespace ? undefined : { path, namespace },
    );
    // Imports read their names at each use, from an object with the same prototype.
    onLoad({ filter: /./, namespace }, ({ path }) => ({
      contents: `module.exports = Object.create(new Proxy({}, {
        get: (_, name) => (name === '__esModule' ? undefined : require('${path}')[name]),
      }));`,
      resolveDir: '.',
    }));
  },
};

/** Has the source of bcryptjs, which runs in a worker thread, as text: a program that is bundled has no such file to read. */
const inlineBcrypt: typeof onDemand = {
  name: 'inline-bcrypt',
  setup: ({ onLoad }) =>
    onLoad({ filter: /bcrypt-passwords\.ts$/ }, ({ path }) => {
      const [before, after] = readFileSync(path, 'utf8').split(READS_BCRYPT);
      if (after === undefined) throw new Error(`${path} does not contain ${READS_BCRYPT} any more`);
      const text = readFileSync(createRequire(path).resolve('bcryptjs'), 'utf8');
      return { contents: before + JSON.stringify(text) + after, loader: 'ts' };
    }),
};
const READS_BCRYPT = "readFileSync(createRequire(import.meta.url).resolve('bcryptjs'), 'utf8')";

/** `ws` is CommonJS, whose `require` fails in bundles that are ES modules. So it is part of the builds. */
const WS = {
  noExternal: [/^@kontiki\//, 'ws'],
  notice: `/*! Contains ws.\n${readFileSync('node_modules/ws/LICENSE', 'utf8')}*/`,
  // Native additions, which are not installed.
  define: { 'process.env.WS_NO_BUFFER_UTIL': '"1"', 'process.env.WS_NO_UTF_8_VALIDATE': '"1"' },
};

/** The packages of this repository are part of each build: users install one package, and loading few files takes less time than many. */
const bundle: Options = {
  ...bundled,
  clean: false,
  sourcemap: true,
  // esbuild leaves little for a second pass, which would take a minute.
  treeshake: false,
  plugins: [ascii],
};

const builds: Options[] = [
  {
    ...preset('src/index.ts', 'src/offline.ts', 'src/testing/index.ts'),
    ...bundle,
    // Programs may bundle these files again, also as CommonJS, where `import.meta` is empty.
    noExternal: WS.noExternal,
    banner: {
      js:
        "import { createRequire as requireAt } from 'node:module'; import { pathToFileURL as urlOfFile } from 'node:url'; " +
        'const moduleUrl = import.meta.url ?? urlOfFile(__filename).href; const require = requireAt(moduleUrl);',
    },
    footer: { js: WS.notice },
    define: { 'import.meta.url': 'moduleUrl', ...WS.define },
    esbuildPlugins: [onDemand, inlineBcrypt],
    async onSuccess() {
      writeEntryPoints();
      // There is no console yet if only this folder is built.
      if (existsSync('../console/dist')) cpSync('../console/dist', 'dist/console', { recursive: true });
    },
  },
  { ...preset('src/main.ts'), ...bundle },
  {
    ...preset(),
    entry: { kontikid: 'src/cli/kontikid.ts' },
    ...bundle,
    // `main.js` runs it as a script, because V8 keeps the compiled code of scripts, not that of modules.
    format: ['cjs'],
    splitting: false,
    noExternal: WS.noExternal,
    banner: {
      // These globals are getters, which each request would call several times.
      js: "(function (exports, require, module, importModule, moduleUrl) { 'use strict'; const { Buffer, performance, process } = globalThis;",
    },
    plugins: [ascii, importByMain, constantBindings],
    esbuildPlugins: [onDemand, atFirstUse],
    footer: { js: `})\n${WS.notice}` },
    esbuildOptions(options, context) {
      bundle.esbuildOptions?.(options, context);
      // The text stays in memory. Names are kept for stack traces, and lines are short because Node prints that of an uncaught error.
      options.minifyWhitespace = true;
      options.minifySyntax = true;
      options.lineLimit = 160;
      options.define = { 'import.meta.url': 'moduleUrl', ...WS.define };
    },
  },
  {
    ...preset(...readdirSync('src/on-demand').map((name) => `src/on-demand/${name}`)),
    ...bundle,
    splitting: false,
  },
  {
    ...preset('src/snapshot-worker-main.ts'),
    ...bundle,
    // The server reads it once and runs the text later, when none of the installed files may be there any more.
    format: ['cjs'],
    splitting: false,
    sourcemap: false,
    // In a function, so that its declarations do not collide with globals such as `crypto`.
    banner: { js: "(() => { 'use strict';" },
    footer: { js: '})();' },
    plugins: [ascii, constantBindings],
    esbuildOptions(options, context) {
      bundle.esbuildOptions?.(options, context);
      options.minifyWhitespace = true;
      options.logOverride = { 'ignored-bare-import': 'silent' };
    },
  },
];

/** Removes the references to source maps, which are built for profiles but not published. */
const withoutMapReferences: typeof ascii = {
  name: 'without-map-references',
  buildEnd({ writtenFiles }) {
    for (const { name } of writtenFiles.filter((file) => !file.name.endsWith('.map'))) {
      writeFileSync(name, readFileSync(name, 'utf8').replace(/(?:\n\/\/# sourceMappingURL=\S+)+\s*$/, '\n'));
    }
  },
};

export default (): Options[] => {
  // Not by one of the builds: they run at the same time, and it could remove what another one has written.
  rmSync('dist', { recursive: true, force: true });
  return builds.map((build) => ({ ...build, plugins: [...build.plugins!, withoutMapReferences] }));
};
