import { readdirSync, readFileSync, statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Metafile, type Plugin, transform } from 'esbuild';
import { lazyBuiltinsInEsbuild } from '../lazy-builtins.mjs';
import { root } from '../workspace.mjs';
import { FILE_LOADS, OMITTED_PACKAGES, UNUSED_LOADS } from './file-loads.js';
import type { Program } from './programs.js';

/** A program with all its dependencies. Paths start at the root of the repository. */
export interface Bundle {
  /** A function expression in ASCII, which runs the program when it is called with Node's `require`. */
  readonly script: string;
  /** The files that the program reads at run time. */
  readonly files: readonly string[];
  /** The modules that the script contains. */
  readonly modules: readonly string[];
  readonly typicalCommand: Program['typicalCommand'];
}

/** Code that needs the location of its module, or that starts Node, which in an executable is the program itself. */
const NEEDS_FILES =
  /\bimport\.meta\b|\b__(?:dir|file)name\b|\bcreateRequire\(|\brequire\.resolve\b|\bexecPath\b|(?<![.\w])fork\(.*\);/;
const REMEDY = 'Say how to handle it in tools/build/src/executable/file-loads.ts';

/** @throws Error if the program loads something that an executable would not have */
export async function bundle({ entry, constants, typicalCommand }: Omit<Program, 'name' | 'aliases'>): Promise<Bundle> {
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: [entry],
    bundle: true,
    write: false,
    metafile: true,
    platform: 'node',
    target: 'node26',
    format: 'cjs',
    conditions: ['@kontiki/source'],
    external: [...OMITTED_PACKAGES],
    define: constants(),
    loader: { '.sh': 'text' },
    supported: { 'dynamic-import': false },
    banner: { js: "(function (require) { 'use strict';" },
    footer: { js: '})' },
    // As in the npm package: the text stays in memory, and stack traces keep their names.
    minifyWhitespace: true,
    minifySyntax: true,
    lineLimit: 160,
    legalComments: 'none',
    logLevel: 'silent',
    logOverride: {
      'unsupported-dynamic-import': 'error',
      'unsupported-require-call': 'error',
      'indirect-require': 'error',
    },
    plugins: [withoutFileLoads(resolve(root, entry)), ...(typicalCommand ? [lazyBuiltinsInEsbuild] : [])],
  });
  checkImports(metafile);
  const { inputs } = Object.values(metafile.outputs)[0]!;
  const modules = Object.keys(inputs).filter((path) => inputs[path]!.bytesInOutput > 0);
  const files = modules.flatMap((path) => FILE_LOADS[path]?.embeds ?? []).flatMap(filesAt);
  return { script: toAscii(outputFiles[0]!.text), files, modules, typicalCommand };
}

function withoutFileLoads(entry: string): Plugin {
  const fs = fileURLToPath(new URL('runtime/fs.ts', import.meta.url));
  return {
    name: 'file-loads',
    setup({ onLoad, onResolve }) {
      onResolve({ filter: /^node:fs(\/promises)?$/ }, ({ importer }) =>
        FILE_LOADS[relative(root, importer)]?.embeds === undefined ? undefined : { path: fs },
      );
      onLoad({ filter: /\.[cm]?[jt]s$/ }, async ({ path }) => {
        const source = await replaceFileLoad(relative(root, path), readFileSync(path, 'utf8'));
        return { contents: path === entry ? withoutTopLevelAwait(source) : source, loader: 'default' };
      });
    },
  };
}

async function replaceFileLoad(path: string, original: string): Promise<string> {
  const load = FILE_LOADS[path];
  if (load !== undefined && !original.includes(load.expression)) {
    throw new Error(`${path} no longer contains ${load.expression}. ${REMEDY}`);
  }
  const source = load === undefined ? original : original.replace(load.expression, () => load.replacement);
  if (NEEDS_FILES.test(source) && !UNUSED_LOADS.some((name) => path.endsWith(`/node_modules/${name}`))) {
    // The match may be in a comment.
    const { code } = await transform(source, { loader: 'ts', minifyWhitespace: true, legalComments: 'none' });
    const [found] = NEEDS_FILES.exec(code) ?? [];
    if (found !== undefined) throw new Error(`${path} uses ${found}, which does not work in an executable. ${REMEDY}`);
  }
  return source;
}

/** Moves what follows the imports into a function. As in an ES module, the exit code is 13 if that never finishes. */
function withoutTopLevelAwait(source: string): string {
  const last = [...source.matchAll(/^import [^;]+;/gm)].at(-1);
  const end = last === undefined ? 0 : last.index + last[0].length;
  return `${source.slice(0, end)}
    const onUnsettledAwait = () => { process.exitCode ??= 13; };
    process.on('beforeExit', onUnsettledAwait);
    (async () => { ${source.slice(end)}
    })().then(() => process.off('beforeExit', onUnsettledAwait));`;
}

/** esbuild accepts a missing package if it is loaded in a `try` block. */
function checkImports({ outputs }: Metafile): void {
  const missing = Object.values(outputs)
    .flatMap(({ imports }) => imports.map(({ path }) => path))
    .filter((name) => !name.startsWith('node:') && !isBuiltin(name) && !OMITTED_PACKAGES.includes(name));
  if (missing.length > 0) throw new Error(`the executable would not contain ${missing.join(', ')}. ${REMEDY}`);
}

/** One other character would double the memory of the whole text. esbuild leaves them in regular expressions. */
function toAscii(script: string): string {
  return script.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

function filesAt(path: string): readonly string[] {
  const stats = statSync(join(root, path), { throwIfNoEntry: false });
  if (stats === undefined) throw new Error(`${path} does not exist: run npm run build`);
  if (stats.isFile()) return [path];
  return readdirSync(join(root, path)).flatMap((name) => filesAt(`${path}/${name}`));
}
