import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LICENSES_FILE } from '../executable/licenses.js';
import { PROGRAMS } from '../executable/programs.js';
import { root } from '../workspace.mjs';
import { librariesOf } from './libraries.js';
import { manualFiles } from './manual.js';
import type { Release } from './release.js';
import { StagingFolder } from './staging-folder.js';

const NEEDRESTART_FILE = 'etc/needrestart/conf.d/kontiki.conf';

export interface DebianOptions {
  /** The folder to write to. */
  readonly output: string;
  /** As `NAME <ADDRESS>`. */
  readonly maintainer: string;
}

/** Writes the package from the templates in deploy/debian. It has none of etcd's names. @returns its file name */
export function writeDebianPackage(release: Release, { output, maintainer }: DebianOptions): string {
  const { executables, version, architecture, units } = release;
  const files = contentsOf(release);
  const users = [...units.values()].flatMap((text) => /^User=(.+)/m.exec(text)?.[1] ?? []);
  const values: Readonly<Record<string, string>> = {
    // With a tilde, a prerelease sorts before its release.
    VERSION: version.replaceAll('-', '~'),
    ARCHITECTURE: architecture,
    MAINTAINER: maintainer,
    SIZE: String(files.reduce((kibibytes, [, { length }]) => kibibytes + Math.ceil(length / 1024), 0)),
    LIBRARIES: librariesOf(join(executables, 'kontikid')).join(', '),
    UNITS: [...units.keys()].join(' '),
    USERS: [...new Set(users)].join(' '),
  };
  const template = (name: string): string =>
    readFileSync(join(root, 'deploy', 'debian', name), 'utf8').replace(/@([A-Z]+)@/g, (_, key) => values[key]!);
  const sums = files.map(([path, content]) => `${createHash('md5').update(content).digest('hex')}  ${path}\n`);

  using staging = new StagingFolder();
  for (const [path, content, mode] of files) staging.write(path, content, mode);
  for (const script of ['postinst', 'prerm', 'postrm']) staging.write(`DEBIAN/${script}`, template(script), 0o755);
  staging.write('DEBIAN/control', template('control'));
  staging.write('DEBIAN/conffiles', `/${NEEDRESTART_FILE}\n`);
  staging.write('DEBIAN/md5sums', sums.join(''));
  const name = `kontiki_${version}_${architecture}.deb`;
  // Debian 11 cannot read zstd, which is Ubuntu's default, and xz takes minutes.
  execFileSync('dpkg-deb', ['--root-owner-group', '-Zgzip', '-z6', '--build', staging.path, join(output, name)]);
  return name;
}

type File = readonly [path: string, content: string | Uint8Array, mode?: number];

function contentsOf({ executables, units }: Release): readonly File[] {
  // systemd would prefer a program of the same name in /usr/local/bin. The comment on that search is dropped.
  const withPaths = (unit: string): string => unit.replace(/^(?:#.*\n)*(Exec\w+=[-+!]*)(?=kontiki)/gm, '$1/usr/bin/');
  // In one file, because minimal images drop all other documentation.
  const licenses = [join(root, 'LICENSE'), join(executables, LICENSES_FILE)].map((path) => readFileSync(path, 'utf8'));
  return [
    ...PROGRAMS.map(({ name }): File => [`usr/bin/${name}`, readFileSync(join(executables, name)), 0o755]),
    ...[...units].map(([name, text]): File => [`usr/lib/systemd/system/${name}`, withPaths(text)]),
    [NEEDRESTART_FILE, readFileSync(join(root, 'deploy', 'debian', 'needrestart.conf'))],
    ...manualFiles().map(([path, content]): File => [`usr/share/kontiki/manual/${path}`, content]),
    ['usr/share/doc/kontiki/copyright', licenses.join('\nThe programs contain the following works of others.\n\n')],
  ];
}
