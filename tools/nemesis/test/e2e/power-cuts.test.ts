import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { findKontiki, IS_THOROUGH, repositoryRoot, Volume } from '@kontiki-tools/harness';
import { describe, expect, it } from 'vitest';

const lack = findKontiki() === undefined ? 'the built server' : Volume.lacks('ext4');
if (lack !== undefined) console.log(`SKIPPED: power cuts need ${lack}`);

/** As a process: it starts itself again in private namespaces. */
async function cutPower(...flags: readonly string[]): Promise<{ readonly code: unknown; readonly output: string }> {
  const main = ['--import=tsx', '--conditions=@kontiki/source', 'tools/nemesis/src/main.ts', 'nemesis', 'crash'];
  const args = [...main, '--power-cuts=ext4', '--rounds=2', '--seed=5', ...flags];
  const child = spawn(process.execPath, args, { cwd: repositoryRoot });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (part) => (output += part));
  const [code] = await once(child, 'close');
  return { code, output };
}

describe.skipIf(lack !== undefined)('power cuts on ext4', () => {
  it('lose nothing that was acknowledged', async () => {
    const { code, output } = await cutPower();
    expect(code, output).toBe(0);
    expect(output).toMatch(/[2-9] of them power cuts/);
  });

  // The remaining test checks the checker.
  if (!IS_THOROUGH) return;

  it('lose writes of a server that does not sync', async () => {
    // A cut loses nothing if the kernel happens to have written the pages back just before it.
    const { code, output } = await cutPower('--no-sync', '--rounds=8');
    expect(code, output).toBe(1);
    expect(output).toMatch(/VIOLATION \((lost|revision fell)\)/);
  });
});
