/** The built libraries with loaders other than Node's. `npm run tool -- acceptance:matrix setups` uses Jest and webpack themselves. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { checkBundles } from '../../src/bundle.js';
import { run } from '../../src/examples.js';

const folderOf = (name: string): string => join(repositoryRoot, 'packages', name);
const runWithoutEsModules = (code: string, name: string): Promise<string> =>
  run(process.execPath, ['--no-experimental-require-module', '--eval', code], folderOf(name));

it.each(['raft', 'wal', 'mvcc', 'lease', 'auth'])('%s loads without ES modules, as in Jest', async (name) => {
  const { './internal': _, ...exports } = JSON.parse(
    readFileSync(join(folderOf(name), 'package.json'), 'utf8'),
  ).exports;
  const code = Object.keys(exports).map((entry) => `require('@kontiki/${name}${entry.slice(1)}');`);
  expect(await runWithoutEsModules(code.join(''), name)).toBe('');
});

it('signed tokens work without ES modules, and entry points share their classes', async () => {
  const code = `
    const { JwtTokens } = require('@kontiki/auth/node');
    new JwtTokens({ clock: Date, algorithm: 'HS256', privateKey: 'secret' })
      .identify('invalid')
      .catch((error) => console.log(error instanceof require('@kontiki/auth').AuthError));`;
  expect(await runWithoutEsModules(code, 'auth')).toBe('true\n');
});

it('import and require share classes, and passwords are hashed, in Node and in bundles', async () => {
  const code = `
    import('@kontiki/auth/node').then(async ({ BcryptPasswords }) => {
      const passwords = new (require('@kontiki/auth/node').BcryptPasswords)({ cost: 4 });
      console.log(passwords instanceof BcryptPasswords, await passwords.verify('a', await passwords.hash('a')));
    });`;
  const output = 'true true\n';
  expect(await run(process.execPath, ['--eval', code], folderOf('auth'))).toBe(output);
  expect(await checkBundles(folderOf('auth'), { code, output }, process.execPath)).toBe('');
});

it('a long input has the same CRC-32C without ES modules, without WebAssembly, and in bundles', async () => {
  const code = `console.log(String(require('@kontiki/std').crc32c(new Uint8Array(100000).fill(7))));`;
  const output = '3020792469\n';
  expect(await runWithoutEsModules(code, 'wal')).toBe(output);
  expect(await runWithoutEsModules(`delete globalThis.WebAssembly; ${code}`, 'wal')).toBe(output);
  expect(await checkBundles(folderOf('wal'), { code, output }, process.execPath)).toBe('');
});
