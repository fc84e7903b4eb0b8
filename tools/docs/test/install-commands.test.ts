/** The names of the packages are not held on the npm registry yet: somebody else could publish under them. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';

const BY_NAME = /\b(?:npm (?:install|i|add)|pnpm add|yarn add)(?: -\S+)* (?:@kontiki\/|kontiki(?:ctl)?\b)/;

const pages = execFileSync('git', ['ls-files', '*.md'], { cwd: repositoryRoot, encoding: 'utf8' })
  .split('\n')
  .filter((page) => page !== '' && existsSync(join(repositoryRoot, page)))
  .map((page) => ({ page, text: readFileSync(join(repositoryRoot, page), 'utf8') }));
const readmes = pages.filter(({ text }) => text.includes('CHECKOUT/'));

/** The packages of this repository that must be installed together with one, and itself. */
function neededBy(name: string): readonly string[] {
  const folder = { kontiki: 'apps/server', kontikictl: 'apps/ctl' }[name] ?? name.replace('@kontiki', 'packages');
  const { dependencies = {} } = JSON.parse(readFileSync(join(repositoryRoot, folder, 'package.json'), 'utf8'));
  return [
    name,
    ...Object.keys(dependencies)
      .filter((each) => each.startsWith('@kontiki/'))
      .flatMap(neededBy),
  ];
}

it('no page installs a package by its name', () => {
  expect(pages.filter(({ text }) => BY_NAME.test(text)).map(({ page }) => page)).toEqual([]);
  expect(readmes).not.toEqual([]);
});

it.each(readmes)('$page says how to pack the tarballs, and installs all that are needed', ({ text }) => {
  expect(text.slice(0, text.indexOf('CHECKOUT/'))).toMatch(/not on the npm registry yet.*npm run pack/);
  for (const [command] of text.matchAll(/^npm install .*CHECKOUT.*/gm)) {
    // npm would ask the registry for every tarball that is left out.
    const tarballs = [...command.matchAll(/\b(kontiki[a-z-]*?)(?:\{([a-z,]+)\})?-(?:\*|\[0-9\]\*)\.tgz/g)]
      .flatMap(([, start, names = '']) => names.split(',').map((name) => `${start}${name}`))
      .map((name) => name.replace('kontiki-', '@kontiki/'));
    expect(tarballs).not.toEqual([]);
    expect(tarballs).toEqual(expect.arrayContaining(tarballs.flatMap(neededBy)));
  }
  if (text.includes('```ts\n')) expect(text).toContain('node example.mts');
});
