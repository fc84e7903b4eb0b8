import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, it } from 'vitest';
import { run } from '../../src/examples.js';

/** Uses the parts of a member that have files of their own: the threads for passwords and snapshots, and profiles. */
const PROGRAM = `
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
`;

/** A program with a member, as one file in a place without `node_modules`. @param folder  has the installed package */
export function bundled(folder: () => string): void {
  it.each([
    ['cjs', 'main.cjs'],
    ['esm', 'main.mjs'],
  ] as const)('as %s', async (format, name) => {
    const target = mkdtempSync(join(tmpdir(), 'kontiki-bundled-'));
    try {
      const stdin = { contents: PROGRAM, resolveDir: folder() };
      await build({ stdin, bundle: true, platform: 'node', format, outfile: join(target, name), logLevel: 'silent' });
      expect(await run(process.execPath, [name], target)).toBe('200 false\n200 false\n');
    } finally {
      rmSync(target, { recursive: true });
    }
  });
}
