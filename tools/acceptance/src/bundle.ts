import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { run } from './examples.js';

/** A program, and what it prints. */
export interface Sample {
  readonly code: string;
  readonly output: string;
}

/** Uses the parts of a member that have files of their own: the threads for passwords and snapshots, and profiles. */
export const MEMBER_SAMPLE: Sample = {
  code: `
import { startMember } from 'kontiki';

async function main() {
  const member = await startMember({ dataDir: 'data', bcryptCost: 4, enablePprof: true });
  const calls = { 'auth/user/add': { name: 'ada', password: 'secret' }, 'maintenance/snapshot': {} };
  for (const [path, request] of Object.entries(calls)) {
    const response = await fetch(member.clientUrls[0] + '/v3/' + path, { method: 'POST', body: JSON.stringify(request) });
    console.log(response.status, (await response.text()).includes('error'));
  }
  await member.stop();
}
main();
`,
  output: '200 false\n200 false\n',
};

/**
 * Bundles a program with esbuild, as CommonJS and as an ES module, and runs each in a place without `node_modules`.
 *
 * @param folder  has the installed packages
 * @returns what is wrong, or an empty text
 */
export async function checkBundles(folder: string, { code, output }: Sample, node: string): Promise<string> {
  let problems = '';
  for (const [format, name] of [
    ['cjs', 'main.cjs'],
    ['esm', 'main.mjs'],
  ] as const) {
    const target = mkdtempSync(join(tmpdir(), 'kontiki-bundled-'));
    try {
      const stdin = { contents: code, resolveDir: folder, loader: 'ts' } as const;
      await build({ stdin, bundle: true, platform: 'node', format, outfile: join(target, name), logLevel: 'silent' });
      const printed = await run(node, [name], target);
      if (printed !== output) problems += `as ${format} it prints:\n${printed}`;
    } finally {
      rmSync(target, { recursive: true });
    }
  }
  return problems;
}
