#!/usr/bin/env node
// Builds the JavaScript of the server with its web console and its command line program, without types, as far as their sources have changed.
// For `npm start`, which then needs a tenth of the packages that a complete build installs.
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildJavaScript, run } from './javascript.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const packages = readdirSync(join(root, 'packages')).map((name) => join(root, 'packages', name));
const server = join(root, 'apps/server');
const command = join(root, 'apps/ctl');
const page = join(root, 'apps/console');

/** One of each build of the server. They end at different times, so an interruption can leave some of them old. */
const SERVER_FILES = ['index.js', 'main.js', 'kontikid.cjs', 'on-demand/proxy.js', 'snapshot-worker-main.cjs'];

// The programs contain the sources of the packages, which need no build of their own, and the server also the web console.
const sources = Math.max(...[...packages, server].map((folder) => changedMs(join(folder, 'src'))));
const pageSources = changedMs(join(page, 'src'));
const todo = [];
if (builtMs(server, SERVER_FILES) < Math.max(sources, pageSources)) todo.push(server);
if (builtMs(command, ['main.js']) < Math.max(sources, changedMs(join(command, 'src')))) todo.push(command);

if (todo.length > 0) console.log('Building the server ...');
if (builtMs(page, ['index.html.gz']) < pageSources) await run(page, ['build.mjs']);
await buildJavaScript(todo);

/** When the oldest of the built files was written; 0 if one is missing. */
function builtMs(folder, names) {
  return Math.min(
    ...names.map((name) => statSync(join(folder, 'dist', name), { throwIfNoEntry: false })?.mtimeMs ?? 0),
  );
}

/** When the newest file of a folder was written. */
function changedMs(folder) {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return Math.max(...files.map(({ parentPath, name }) => statSync(join(parentPath, name)).mtimeMs));
}
