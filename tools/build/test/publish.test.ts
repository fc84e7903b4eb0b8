import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { type Npm, type Packed, publish } from '../src/publish.mjs';
import { root } from '../src/workspace.mjs';

const repository = { url: 'https://git.test/team/kontiki' };
const packed = (name: string, more: Partial<Packed> = {}): Packed => ({
  name,
  version: '0.2.0',
  tarball: name,
  repository,
  ...more,
});
const PACKAGES = [
  packed('kontiki'),
  packed('raft', { dependencies: { std: '^0.2.0' }, peerDependencies: { wal: '^0.2.0' } }),
  packed('std'),
  packed('wal', { dependencies: { std: '^0.2.0', other: '1' } }),
];
const released = (...versions: string[]): object => ({ versions, repository: { url: `git+${repository.url}.git` } });
const ALL = Object.fromEntries(PACKAGES.map(({ name }) => [name, released('0.1.0')]));

/** @param views  what `npm view` prints for each name that exists */
function registryWith(views: Readonly<Record<string, object>>, isLoggedIn = false) {
  const calls: string[][] = [];
  const npm: Npm = ([command, name = '', ...flags]) => {
    if (command === 'whoami') return { status: isLoggedIn ? 0 : 1, stdout: '' };
    if (command === 'publish') return { status: calls.push([name, ...flags]) && 0, stdout: '' };
    const view = views[name] ?? { error: { code: 'E404' } };
    return { status: 'error' in view ? 1 : 0, stdout: JSON.stringify(view) };
  };
  return { npm, calls };
}

describe('publishing', () => {
  it('creates all packages with a login, each after those that it needs', () => {
    const { npm, calls } = registryWith({}, true);
    expect(publish(PACKAGES, { npm, provenance: false })).toEqual(['kontiki', 'std', 'wal', 'raft']);
    expect(calls[0]).toEqual(['kontiki', '--access=public', '--tag=latest']);
  });

  it('publishes nothing if a tarball lacks its dependencies, because it is to be installed as a file', () => {
    const { npm, calls } = registryWith({}, true);
    const packages = [...PACKAGES, packed('lease', { private: true })];
    expect(() => publish(packages, { npm, provenance: false })).toThrow('npm run pack -- --for-registry');
    expect(calls).toEqual([]);
  });

  it('needs no login for later versions, skips those that are there, and keeps prereleases from latest', () => {
    const { npm, calls } = registryWith({ ...ALL, std: released('0.1.0', '0.2.0') });
    const packages = [packed('kontiki', { version: '0.2.0-rc.1' }), packed('std')];
    publish(packages, { npm, tag: 'v0.2.0-rc.1', provenance: true });
    expect(calls).toEqual([['kontiki', '--access=public', '--tag=next', '--provenance']]);
  });

  it.each([
    ['a new name without a login', { ...ALL, wal: { error: { code: 'E404' } } }, 'v0.2.0', 'cannot create wal'],
    ['a name of somebody else', { ...ALL, wal: { versions: ['0.2.0'] } }, 'v0.2.0', 'wal on the registry is from'],
    ['a registry that fails', { ...ALL, wal: { error: { code: 'E503' } } }, 'v0.2.0', 'does not say'],
    ['a tag of another version', ALL, 'v0.3.0', 'the tag is v0.3.0'],
  ])('changes nothing with %s', (_, views, tag, message) => {
    const { npm, calls } = registryWith(views);
    expect(() => publish(PACKAGES, { npm, tag, provenance: true })).toThrow(message);
    expect(calls).toEqual([]);
  });

  it('publishes nothing for someone who does not own the scope, and everything under their own', () => {
    const { npm: allowing, calls } = registryWith({}, true);
    const npm: Npm = (args) =>
      args[0] === 'publish' && args[1]!.startsWith('@kontiki/') ? { status: 1, stdout: '' } : allowing(args);
    const options = { npm, tag: 'v0.2.0', provenance: false };
    expect(() => publish([packed('kontiki'), packed('@kontiki/std')], options)).toThrow('#another-scope');
    expect(calls).toEqual([]);
    expect(publish([packed('@acme/kontiki'), packed('@acme/std')], options)).toEqual(['@acme/kontiki', '@acme/std']);
  });

  it('accepts a first release from a clone whose origin was typed in another case', () => {
    const { npm } = registryWith({
      kontiki: { versions: ['0.2.0'], repository: { url: 'https://git.test/Team/Kontiki' } },
    });
    expect(publish([packed('kontiki')], { npm, provenance: true })).toEqual([]);
  });

  it('stops at a package that is refused, so that none appears without what it needs', () => {
    const { npm, calls } = registryWith(ALL);
    const refusing: Npm = (args) =>
      args[0] === 'publish' && args[1] === 'std' ? { status: 1, stdout: '' } : npm(args);
    expect(() => publish(PACKAGES, { npm: refusing, provenance: true })).toThrow('std was not published');
    expect(calls.map(([name]) => name)).toEqual(['kontiki']);
  });
});

it('a tag is published only after all tests have passed, and without a secret', () => {
  const [release, test] = ['release', 'test'].map((name) =>
    parse(readFileSync(join(root, '.github', 'workflows', `${name}.yml`), 'utf8')),
  );
  expect(release.jobs.test?.uses).toBe('./.github/workflows/test.yml');
  expect(JSON.stringify(release)).not.toContain('secrets.');
  expect(test.on).toHaveProperty('workflow_call');
  expect(release.jobs.publish.needs).toEqual(expect.arrayContaining(['test', 'executables', 'image-and-chart']));
  expect(release.jobs['github-release'].needs).toContain('publish');
});
