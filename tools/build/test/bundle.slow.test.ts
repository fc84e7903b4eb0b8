import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { type Bundle, bundle } from '../src/executable/bundle.js';

function bundleOf(source: string): Promise<Bundle> {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-bundle-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'main.ts'), source);
  return bundle({ entry: join(folder, 'main.ts'), constants: () => ({}) });
}

it.each([
  ["new Worker(new URL('./worker.js', import.meta.url));", 'uses import.meta'],
  ["read(__dirname + '/table.wasm');", 'uses __dirname'],
  ["read(require.resolve('yaml'));", 'uses require.resolve'],
  ["spawn(process.execPath, ['helper.js']);", 'uses execPath'],
  ["fork('helper.js');", 'uses fork'],
  ['await import(process.argv[2]);', 'will not be bundled'],
  ['require(process.argv[2]);', 'will not be bundled'],
  ["try { require('not-installed'); } catch {}", 'would not contain not-installed'],
])('the build of an executable fails for %s', async (source, message) => {
  await expect(bundleOf(source)).rejects.toThrow(message);
});

it.each([
  ['await 1; // import.meta', 0],
  ["await 1; throw new Error('failed');", 1],
  ['await new Promise(() => {});', 13],
  ["process.exitCode = /^é😀$/u.test('é😀') ? 5 : 6;", 5],
])('the bundle of %s exits with %i, as the ES module does', async (source, status) => {
  const { script } = await bundleOf(source);
  const asLoaded = Buffer.from(script).toString('latin1');
  expect(spawnSync(process.execPath, ['-e', `${asLoaded}(require)`]).status).toBe(status);
});
