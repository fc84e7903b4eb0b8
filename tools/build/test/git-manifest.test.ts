import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { parse } from 'yaml';

interface Manifest {
  readonly name: string;
  readonly private?: true;
  readonly bin?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}
const read = (folder: string): Manifest =>
  JSON.parse(readFileSync(join(repositoryRoot, folder, 'package.json'), 'utf8')) as Manifest;
const { catalog } = parse(readFileSync(join(repositoryRoot, 'pnpm-workspace.yaml'), 'utf8')) as {
  readonly catalog: Readonly<Record<string, string>>;
};
const published = ['packages', 'apps']
  .flatMap((kind) => readdirSync(join(repositoryRoot, kind)).map((name) => `${kind}/${name}`))
  .map((folder) => ({ folder, manifest: read(folder) }))
  .filter(({ manifest }) => !manifest.private);

it('the manifest for installations from git has every package, their commands and their dependencies', () => {
  const root = read('.');
  const external = published
    .flatMap(({ manifest }) => Object.entries(manifest.dependencies ?? {}))
    .filter(([, version]) => !version.startsWith('workspace:'))
    .map(([name, version]) => [name, version === 'catalog:' ? catalog[name] : version]);
  const own = published.map(({ folder, manifest }) => [manifest.name, `file:dist/git/${folder}`]);
  expect(root.dependencies).toEqual(Object.fromEntries([...own, ...external]));
  const commands = published.flatMap(({ folder, manifest }) =>
    Object.entries(manifest.bin ?? {}).map(([name, path]) => [name, path.replace('.', `./dist/git/${folder}`)]),
  );
  expect(root.bin).toEqual(Object.fromEntries(commands));
  // npm would install them too, and does not know what `catalog:` is.
  expect(root.devDependencies).toBeUndefined();
});
