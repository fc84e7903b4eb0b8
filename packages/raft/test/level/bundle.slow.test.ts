import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { expect, it } from 'vitest';

const cwd = fileURLToPath(new URL('../..', import.meta.url));

it('loads from an ES module bundle with the documented externals', () => {
  const contents = "import { ReplicatedLevel as L } from './src/abstract-level/index.js'; console.log(typeof L);";
  const { outputFiles } = buildSync({
    stdin: { contents, resolveDir: cwd },
    external: readFileSync(`${cwd}/../../docs/reference/packages.md`, 'utf8').match(/(?<=--external:)[a-z-]+/g)!,
    conditions: ['@kontiki/source'],
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    write: false,
  });
  const input = outputFiles[0]!.text;
  expect(execFileSync(process.execPath, ['--input-type=module'], { cwd, input, encoding: 'utf8' })).toBe('function\n');
});
