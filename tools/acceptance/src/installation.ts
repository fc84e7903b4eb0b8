import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { registryEnvironment, repositoryRoot } from '@kontiki-tools/harness';

/** The pnpm that `npm test` installed. */
const PNPM = join(repositoryRoot, '.setup', 'node_modules', '.bin', 'pnpm');

/** With this environment {@link packPackages} packs as `npm run pack` does: to install the files, not to publish them. */
const FOR_FILES: NodeJS.ProcessEnv = { ...process.env, KONTIKI_PACK_FOR: 'files' };

/** Packs built packages, and those of this repository that they need, as they are published. */
export function packPackages(names: readonly string[], folder: string, env: NodeJS.ProcessEnv = process.env): void {
  const args = [...names.map((name) => `--filter-prod=${name}...`), 'pack', '--pack-destination', folder];
  execFileSync(PNPM, args, { cwd: repositoryRoot, env, stdio: 'ignore' });
}

/** A project outside the checkout, into which npm installs packages. */
export class Installation {
  readonly #home = mkdtempSync(join(tmpdir(), 'kontiki-acceptance-'));
  readonly #env: NodeJS.ProcessEnv;

  /** Makes an empty one. @param env  for npm */
  constructor(env: NodeJS.ProcessEnv = registryEnvironment()) {
    this.#env = env;
    mkdirSync(this.folder);
    writeFileSync(join(this.folder, 'package.json'), '{ "private": true }\n');
  }

  /**
   * Packs and installs built packages.
   *
   * @param names  the packages; those of this repository that they need are included
   */
  static make(...names: readonly string[]): Installation {
    const installation = new Installation();
    const tarballs = join(installation.#home, 'tarballs');
    packPackages(names, tarballs, FOR_FILES);
    installation.install(...readdirSync(tarballs).map((name) => join(tarballs, name)));
    return installation;
  }

  /** Runs `npm install`. */
  install(...args: readonly string[]): void {
    execFileSync('npm', ['install', '--no-audit', '--no-fund', '--loglevel=error', ...args], {
      cwd: this.folder,
      env: this.#env,
      stdio: ['ignore', 'ignore', 'inherit'],
    });
  }

  /** The folder that contains `node_modules`. */
  get folder(): string {
    return join(this.#home, 'app');
  }

  /** The command that users type: `kontikid`. */
  get kontikid(): string {
    return join(this.folder, 'node_modules', '.bin', 'kontikid');
  }

  dispose(): void {
    rmSync(this.#home, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** Uses an empty project, and removes it. @param env  for npm */
export async function inEmptyProject(
  env: NodeJS.ProcessEnv,
  use: (project: Installation) => Promise<void>,
): Promise<void> {
  const project = new Installation(env);
  try {
    await use(project);
  } finally {
    project.dispose();
  }
}
