import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const dist = join(import.meta.dirname, '../../dist');
const SPY = `const get = process.getBuiltinModule;
  process.getBuiltinModule = (name) => (console.error('loads', name), get(name));`;

it('a command loads only the modules of Node that it uses', () => {
  const files = readdirSync(dist).filter((name) => name.endsWith('.js'));
  const importing = files.filter((name) => /^import .*['"]node:/m.test(readFileSync(join(dist, name), 'utf8')));
  expect(importing).toEqual([]);
  const spy = `--import=data:text/javascript,${encodeURIComponent(SPY)}`;
  const { stderr } = spawnSync(process.execPath, [spy, join(dist, 'main.js'), 'version'], { encoding: 'utf8' });
  expect(stderr).toContain('loads node:fs');
  expect(stderr).not.toMatch(/node:(tls|zlib|crypto|child_process|readline|dns)/);
});
