#!/usr/bin/env node
// Builds the page into dist/. The server keeps the files compressed in memory and sends them as they are.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';

const folder = fileURLToPath(new URL('.', import.meta.url));

const options = {
  absWorkingDir: folder,
  outdir: 'assets',
  entryNames: '[name]-[hash]',
  chunkNames: '[name]-[hash]',
  bundle: true,
  conditions: ['@kontiki/source'],
  splitting: true,
  format: 'esm',
  minify: true,
  write: false,
  metafile: true,
  legalComments: 'none',
  logLevel: 'warning',
  // They know `light-dark()` and `popover`.
  target: ['chrome123', 'firefox125', 'safari17.5'],
};

/** What is loaded later. It has its own copy of the little that it shares with the page, which otherwise would be more files to wait for. */
const LATER = { editor: 'src/pages/keys/edit/code-editor.ts', worker: 'src/worker/worker-main.ts' };

/** The files of the page by path. The names of those in assets/ contain a hash of their content. */
export async function buildPage() {
  const later = await build({ ...options, entryPoints: LATER });
  const names = Object.keys(later.metafile.outputs).map((path) => basename(path));
  const pathOf = (id) => `./${names.find((name) => name.startsWith(`${id}-`))}`;
  const plugin = {
    name: 'later',
    setup({ onResolve }) {
      onResolve({ filter: /\/code-editor\.js$/ }, () => ({ path: pathOf('editor'), external: true }));
    },
  };
  const define = { WORKER_FILE: JSON.stringify(pathOf('worker')) };
  // One file: only the worker loads the libraries for formats.
  const page = await build({ ...options, entryPoints: ['src/main.tsx'], plugins: [plugin], define, splitting: false });
  const outputs = [...later.outputFiles, ...page.outputFiles];
  const files = new Map(outputs.map(({ path, contents }) => [`assets/${basename(path)}`, contents]));
  const [main, { cssBundle }] = Object.entries(page.metafile.outputs).find(([, { entryPoint }]) => entryPoint);
  const head = [`<link rel="stylesheet" href="${cssBundle}" />`, `<script type="module" src="${main}"></script>`];
  const html = readFileSync(join(folder, 'src/index.html'), 'utf8');
  files.set('index.html', Buffer.from(html.replace(/<script .*<\/script>/, head.join('\n    '))));
  files.set('icon.svg', readFileSync(join(folder, 'src/icon.svg')));
  // Not called after licenses: pnpm then packs the server without the one of the repository.
  const inputs = { ...later.metafile.inputs, ...page.metafile.inputs };
  files.set('notices.txt', Buffer.from(licensesOf(Object.keys(inputs))));
  return files;
}

/** The licenses of all packages that the page contains. */
function licensesOf(inputs) {
  const packages = new Set(inputs.flatMap((path) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []));
  return [...packages]
    .map((path) => join(folder, path))
    .map((path) => {
      const { name, version, license } = JSON.parse(readFileSync(join(path, 'package.json'), 'utf8'));
      const file = readdirSync(path).find((each) => /^licen[cs]e/i.test(each));
      return `${name} ${version}, ${license}\n\n${file === undefined ? '' : readFileSync(join(path, file), 'utf8')}`;
    })
    .sort()
    .join(`\n${'-'.repeat(80)}\n\n`);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const dist = join(folder, 'dist');
  if (existsSync(dist)) rmSync(dist, { recursive: true });
  for (const [path, contents] of await buildPage()) {
    const file = join(dist, `${path}.gz`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, gzipSync(contents, { level: 9 }));
  }
}
