import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { buildReferences } from './api-reference.js';
import { checkSite } from './check-site.js';
import { serve } from './serve.js';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const tool = join(root, 'tools', 'docs');
const site = join(root, 'dist', 'docs');
const base = process.env['DOCS_BASE'] ?? '/';

const { positionals, values } = parseArgs({ allowPositionals: true, options: { port: { type: 'string' } } });
const [command = 'build'] = positionals;
if (command === 'build') {
  run(join(tool, 'node_modules', '.bin', 'vitepress'), ['build', tool]);
  if (!(await buildReferences({ base, site }))) process.exit(1);
  const problems = checkSite(site, base);
  for (const problem of problems) console.error(problem);
  if (problems.length > 0) process.exit(1);
  console.log('The site is in dist/docs. To read it: npm run docs -- preview');
} else if (command === 'check') {
  if (!(await buildReferences({ base }))) process.exit(1);
} else if (command === 'preview') {
  console.log(await serve(site, base, Number(values.port ?? 4173)));
} else if (command === 'dev') {
  const options = ['--host', '127.0.0.1', '--port', values.port ?? '5173'];
  run(join(tool, 'node_modules', '.bin', 'vitepress'), ['dev', tool, ...options]);
} else {
  console.error('usage: npm run docs [-- check | dev | preview] [--port PORT]');
  process.exit(2);
}

/** Runs a program, and ends this one if it fails. */
function run(program: string, args: readonly string[]): void {
  const { error, status } = spawnSync(program, args, { cwd: root, stdio: 'inherit' });
  if (error !== undefined) throw error;
  if (status !== 0) process.exit(status ?? 1);
}
