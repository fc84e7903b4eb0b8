#!/usr/bin/env node
// Builds every package into dist/git, without the tools that tests need. npm installs these folders from a git URL, as the
// package.json of the repository says; their dependencies are there too.
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { buildJavaScript, run } from './javascript.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const target = join(root, 'dist', 'git');
const programs = ['apps/server', 'apps/ctl'].map((folder) => join(root, folder));
const all = readdirSync(join(root, 'packages')).map((name) => join(root, 'packages', name));
const packages = all.filter((folder) => !JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).private);

await run(join(root, 'apps/console'), ['build.mjs']);
await buildJavaScript([...programs, ...packages]);

const libraries = [programs[0], ...packages];
writeDeclarations([programs[0], ...all]);
await Promise.all(libraries.map((folder) => run(folder, [join(root, 'tools/build/finish.mjs')])));

rmSync(target, { recursive: true, force: true });
for (const folder of [...programs, ...packages]) copyPackage(folder, join(target, relative(root, folder)));

/** Writes the declarations of packages without checking their types. Every export states its type, so no file needs another. */
function writeDeclarations(folders) {
  const config = ts.readConfigFile(join(root, 'tsconfig.base.json'), ts.sys.readFile).config;
  const { options } = ts.convertCompilerOptionsFromJson(config.compilerOptions, root);
  const files = folders.flatMap((folder) => ts.sys.readDirectory(join(folder, 'src'), ['.ts'], ['**/*.test.ts']));
  const program = ts.createProgram(files, { ...options, composite: false, noCheck: true, noResolve: true, types: [] });
  program.emit(undefined, (_, text, __, ___, [source]) => {
    const file = source.fileName.replace(/(.*\/(?:packages|apps)\/[^/]+)\/src\/(.*)\.ts$/, '$1/dist/.types/$2.d.ts');
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  });
}

/** Copies what is published of a package. Its dependencies are those of the repository. */
function copyPackage(folder, to) {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const published = Object.entries(manifest).filter(([field]) => !/dependencies|^scripts$/i.test(field));
  const filter = (file) => !/\.map$|\.types$/.test(file);
  for (const name of ['README.md', ...manifest.files.filter((each) => !each.startsWith('!'))]) {
    cpSync(join(folder, name), join(to, name), { recursive: true, filter });
  }
  writeFileSync(join(to, 'package.json'), `${JSON.stringify(Object.fromEntries(published), undefined, 2)}\n`);
}
