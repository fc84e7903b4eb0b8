import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { repositoryRoot, runtimeBinary } from '@kontiki-tools/harness';
import { type Compiler, compile } from '../compile.js';
import { MODULE_TYPES, run } from '../examples.js';
import { startInstalled } from '../installed-server.js';
import type { QuickStart } from '../quick-start.js';

// Each check returns what is wrong, or an empty text. `folder` is that of an installation, with its examples.

/** How a program is compiled, for ES modules and for CommonJS. One of each writes the JavaScript that runs later. */
const COMPILATIONS = {
  oldest: [
    ['module', ['--module', 'nodenext', '--skipLibCheck', '--noEmit']],
    ['commonjs', ['--module', 'commonjs', '--moduleResolution', 'node', '--skipLibCheck']],
  ],
  newest: [
    ['module', ['--module', 'nodenext']],
    ['commonjs', ['--module', 'node16', '--skipLibCheck', '--noEmit']],
  ],
} as const;

/** Compiles the examples and an import of every entry point. */
export function checkTypes(folder: string, compiler: Compiler): string {
  return COMPILATIONS[compiler].map(([type, options]) => compile(join(folder, type), compiler, options)).join('');
}

/** Loads every entry point and runs the example, as an ES module and as CommonJS. */
export async function checkExample(folder: string, { name, output }: QuickStart, node: string): Promise<string> {
  let problems = '';
  for (const type of MODULE_TYPES) {
    problems += await run(node, [`${name}-entry-points.js`], join(folder, type));
    const printed = await run(node, [`${name}.js`], join(folder, type));
    if (printed !== output) problems += `as a ${type} it prints:\n${printed}`;
  }
  return problems;
}

/** Runs an example as printed, in TypeScript, on another runtime. @param server  the only address that it may connect to */
export async function checkRuntime(
  folder: string,
  { name, output }: QuickStart,
  runtime: 'bun' | 'deno',
  server: string,
): Promise<string> {
  const program = runtimeBinary(runtime);
  if (program === undefined) return 'it is not installed';
  const flags = runtime === 'bun' ? [] : ['run', '--no-prompt', '--no-remote', `--allow-net=${server}`];
  const printed = await run(program, [...flags, `${name}.ts`], join(folder, 'module'));
  return printed === output ? '' : printed;
}

/** Starts the server from its command line. */
export async function checkServer(folder: string, node: string): Promise<string> {
  try {
    const server = await startInstalled({ kontikid: join(programsIn(folder), 'kontikid'), node });
    await server.dispose();
    return '';
  } catch (error) {
    return String(error);
  }
}

/** Runs the terminal session in the README of `kontikictl`. */
export function checkSession(folder: string, node: string, endpoint: string): string {
  const readme = readFileSync(join(repositoryRoot, 'apps', 'ctl', 'README.md'), 'utf8');
  const session = /```console\n([\s\S]*?)```/.exec(readme)![1]!;
  const path = [programsIn(folder), dirname(node), process.env['PATH']].join(delimiter);
  const env = { PATH: path, ETCDCTL_ENDPOINTS: endpoint };
  const actual = [...session.matchAll(/^\$ (.*)\n/gm)].map(([prompt, command]) => {
    const { stdout } = spawnSync('sh', ['-c', `{ ${command}; } 2>&1`], { env, encoding: 'utf8', timeout: 60_000 });
    return prompt + stdout;
  });
  return actual.join('') === session ? '' : actual.join('');
}

function programsIn(folder: string): string {
  return join(folder, 'node_modules', '.bin');
}
