// @ts-check
// Publishes the tarballs of a folder. It imports only Node's modules: the job that may publish installs nothing.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * @typedef {object} Manifest
 * @property {string} name
 * @property {string} version
 * @property {boolean} [private]
 * @property {{ url?: string }} [repository]
 * @property {Record<string, string>} [dependencies]
 * @property {Record<string, string>} [peerDependencies]
 *
 * @typedef {Manifest & { tarball: string }} Packed
 * @typedef {(args: string[]) => { status: number | null, stdout: string }} Npm
 */

const OTHER_SCOPE_HINT = 'If the name or its scope is not yours, follow docs/internals/releases.md#another-scope';

/**
 * Publishes each package whose version is new, after those that it depends on. What can be known to fail is checked
 * for all of them first. After a failure it can be run again.
 *
 * @param {readonly Packed[]} packages
 * @param {{ npm: Npm, tag?: string | undefined, provenance: boolean }} options  `tag`: that of git, such as `v0.2.0`
 * @returns {string[]} the names of the packages that it has published
 * @throws {Error} with the cause and the remedy
 */
export function publish(packages, { npm, tag, provenance }) {
  const server = packages.find(({ name }) => name.split('/').at(-1) === 'kontiki');
  if (server === undefined) throw new Error('there is no tarball of kontiki: run `npm run pack -- --for-registry`');
  if (packages.some((each) => each.private)) {
    throw new Error('these tarballs are to be installed as files: run `npm run pack -- --for-registry`');
  }
  if (tag !== undefined && tag !== `v${server.version}`) {
    throw new Error(
      `the tag is ${tag}, but kontiki has the version ${server.version}: run \`npm run tool -- release:version\``,
    );
  }
  const published = new Map(packages.map((each) => [each.name, publishedVersionsOf(each, npm)]));
  const newNames = packages.map(({ name }) => name).filter((name) => published.get(name)?.length === 0);
  if (newNames.length > 0 && npm(['whoami']).status !== 0) {
    throw new Error(
      `cannot create ${newNames.join(', ')} without \`npm login\`: follow docs/internals/releases.md#the-first-release`,
    );
  }
  const pending = inOrder(packages).filter(({ name, version }) => !published.get(name)?.includes(version));
  for (const { name, version, tarball } of pending) {
    // Nobody gets a prerelease who has not asked for it.
    const flags = ['--access=public', `--tag=${version.includes('-') ? 'next' : 'latest'}`];
    if (npm(['publish', tarball, ...flags, ...(provenance ? ['--provenance'] : [])]).status !== 0) {
      const hint = newNames.includes(name) ? `. ${OTHER_SCOPE_HINT}` : '';
      throw new Error(`${name} was not published: remove the cause above, and run this again${hint}`);
    }
  }
  return pending.map(({ name }) => name);
}

/**
 * @param {Manifest} manifest
 * @param {Npm} npm
 * @returns {string[]} none if the name is free
 */
function publishedVersionsOf({ name, repository }, npm) {
  if (repository?.url === undefined) throw new Error(`${name} names no repository: pack it in a clone with an origin`);
  const { status, stdout } = npm(['view', name, '--json']);
  // Some versions of npm print a list with one element.
  const [answer] = [JSON.parse(stdout.trim() || '{}')].flat();
  if (answer.error?.code === 'E404') return [];
  if (status !== 0 || answer.versions === undefined) {
    throw new Error(`the registry does not say what it has of ${name} (${answer.error?.summary}): try again`);
  }
  // Otherwise a stranger's version would be skipped as ours, and installed with our other packages.
  if (pathOf(answer.repository?.url) !== pathOf(repository.url)) {
    throw new Error(
      `${name} on the registry is from ${answer.repository?.url}, not from ${repository.url}. ${OTHER_SCOPE_HINT}`,
    );
  }
  return [answer.versions].flat();
}

/** npm rewrites the scheme and the end of a repository's address, and a clone's origin may differ in case. */
function pathOf(url = '') {
  return url
    .replace(/^(?:[a-z+]+:\/\/)?(?:git@)?|\.git$/g, '')
    .replace(':', '/')
    .toLowerCase();
}

/** @param {readonly Packed[]} packages */
function inOrder(packages) {
  /** @type {(each: Packed) => Packed[]} */
  const withNeeded = (each) => {
    const needed = { ...each.dependencies, ...each.peerDependencies };
    return [...packages.filter(({ name }) => name in needed).flatMap(withNeeded), each];
  };
  // Scoped names go first: someone who does not own the scope must not publish READMEs that recommend it.
  const scoped = packages.filter(({ name }) => name.startsWith('@'));
  return [...new Set([...scoped, ...packages].flatMap(withNeeded))];
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [folder = 'dist/packages', tag] = process.argv.slice(2);
  /** @type {Npm} */
  const npm = (args) => {
    // A person may be asked for a second factor.
    const output = args[0] === 'publish' ? 'inherit' : 'pipe';
    return spawnSync('npm', args, { stdio: ['inherit', output, output], encoding: 'utf8' });
  };
  try {
    const packages = (existsSync(folder) ? readdirSync(folder) : [])
      .filter((name) => name.endsWith('.tgz'))
      .map((name) => resolve(folder, name))
      .map((tarball) => {
        const manifest = execFileSync('tar', ['-xzOf', tarball, 'package/package.json'], { encoding: 'utf8' });
        return { ...JSON.parse(manifest), tarball };
      });
    const names = publish(packages, { npm, tag, provenance: process.env['GITHUB_ACTIONS'] === 'true' });
    console.log(`published: ${names.join(', ') || 'nothing, since every version is there'}`);
  } catch (error) {
    console.error(/** @type {Error} */ (error).message);
    process.exitCode = 1;
  }
}
