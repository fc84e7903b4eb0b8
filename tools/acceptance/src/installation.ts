import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';

/** The pnpm that `npm test` installed. */
const PNPM = join(repositoryRoot, '.setup', 'node_modules', '.bin', 'pnpm');

/** Packs built packages, and those of this repository that they need, as they are published. */
export function packPackages(names: readonly string[], folder: string): void {
  const filters = names.map((name) => `--filter-prod=${name}...`);
  execFileSync(PNPM, [...filters, 'pack', '--pack-destination', folder], { cwd: repositoryRoot, stdio: 'ignore' });
}

/** Packages of this repository, packed and installed by npm into an empty folder outside the checkout. */
export class Installation {
  readonly #home: string;

  private constructor(home: string) {
    this.#home = home;
  }

  /**
   * Packs and installs built packages.
   *
   * @param names  the packages; those of this repository that they need are included
   */
  static make(...names: readonly string[]): Installation {
    const installation = new Installation(mkdtempSync(join(tmpdir(), 'kontiki-acceptance-')));
    const { tarballFolder, folder } = installation;
    for (const each of [tarballFolder, folder]) mkdirSync(each);
    packPackages(names, tarballFolder);
    writeFileSync(join(folder, 'package.json'), '{ "private": true }\n');
    installation.#install(...installation.tarballs);
    return installation;
  }

  /** Installs the packages of a git repository. @param url  as npm accepts it */
  static fromGit(url: string): Installation {
    const installation = new Installation(mkdtempSync(join(tmpdir(), 'kontiki-acceptance-')));
    mkdirSync(installation.folder);
    writeFileSync(join(installation.folder, 'package.json'), '{ "private": true }\n');
    // npm 12 asks for it.
    installation.#install('--allow-git=root', url);
    // The next `npm install` also reads the manifests of the packages that are linked.
    installation.#install('--allow-git=root');
    return installation;
  }

  #install(...args: readonly string[]): void {
    const flags = ['--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error'];
    execFileSync('npm', ['install', ...flags, ...args], { cwd: this.folder, stdio: ['ignore', 'ignore', 'inherit'] });
  }

  /** The folder that contains `node_modules`. */
  get folder(): string {
    return join(this.#home, 'app');
  }

  get tarballFolder(): string {
    return join(this.#home, 'tarballs');
  }

  get tarballs(): readonly string[] {
    return readdirSync(this.tarballFolder).map((name) => join(this.tarballFolder, name));
  }

  /** The tarball of a package. */
  tarballOf(name: string): string {
    const pattern = new RegExp(`^${name.replace(/^@/, '').replace('/', '-')}-\\d`);
    return this.tarballs.find((file) => pattern.test(basename(file)))!;
  }

  /** The command that users type: `kontikid`. */
  get kontikid(): string {
    return join(this.folder, 'node_modules', '.bin', 'kontikid');
  }

  dispose(): void {
    rmSync(this.#home, { recursive: true, force: true, maxRetries: 3 });
  }
}
