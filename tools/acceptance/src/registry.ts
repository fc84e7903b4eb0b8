import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts, repositoryRoot, until } from '@kontiki-tools/harness';

const VERDACCIO = '6.10.4';
/** The scope of an owner who does not have `@kontiki`. */
export const OTHER_SCOPE = '@rehearsal';
const OUR_NAMES = ['kontiki', 'kontikictl', '@kontiki/*', `${OTHER_SCOPE}/*`];
/** With these npm would take settings or an identity from the caller, and sign what it publishes. */
const FOREIGN = /^(npm_|node_auth_token$|github_|gitlab_|actions_|sigstore_|ci$|ci_)/i;

/** What a CI says about the repository. Packages name it, and none is published without one. */
export const REPOSITORY = { GITHUB_SERVER_URL: 'https://git.invalid', GITHUB_REPOSITORY: 'team/kontiki' } as const;

/**
 * An empty npm registry on loopback: Verdaccio. It accepts only our packages, and never asks anybody else for them. It
 * reads all others from the registry that npm is configured with.
 */
export class LoopbackRegistry {
  readonly url: string;
  readonly #folder: string;
  readonly #process: ChildProcess;
  #token = '';

  private constructor(url: string) {
    this.url = url;
    const [program, uplink] = [installVerdaccio(), npmSetting('registry', process.env)];
    this.#folder = mkdtempSync(join(tmpdir(), 'kontiki-registry-'));
    // It replaces all defaults, among them the public registry as the uplink and as the service for audits.
    const configuration = {
      storage: 'storage',
      listen: new URL(url).host,
      web: { enable: false },
      auth: { htpasswd: { file: 'htpasswd', max_users: 1 } },
      uplinks: { configured: { url: uplink, timeout: '2m', maxage: '1d' } },
      packages: {
        ...Object.fromEntries(OUR_NAMES.map((name) => [name, { access: '$all', publish: '$authenticated' }])),
        '**': { access: '$all', proxy: 'configured' },
      },
      log: { type: 'stderr', format: 'pretty', level: 'error' },
    };
    const file = join(this.#folder, 'config.yaml');
    writeFileSync(file, JSON.stringify(configuration));
    this.#process = spawn(process.execPath, [program, '--config', file], { stdio: ['ignore', 'ignore', 'inherit'] });
    process.once('exit', this.#remove);
  }

  static async start(): Promise<LoopbackRegistry> {
    const registry = new LoopbackRegistry(`http://127.0.0.1:${(await freePorts(1))[0]}/`);
    const ping = (): Promise<Response | undefined> => {
      if (registry.#process.exitCode !== null) throw new Error('Verdaccio has ended: the reason is above');
      return fetch(`${registry.url}-/ping`).catch(() => undefined);
    };
    await until(ping, 'Verdaccio to answer', { timeoutMs: 300_000, intervalMs: 250 });
    const response = await fetch(`${registry.url}-/user/org.couchdb.user:publisher`, {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ name: 'publisher', password: randomUUID() }),
    });
    if (!response.ok) throw new Error(`Verdaccio creates no user: ${await response.text()}`);
    registry.#token = ((await response.json()) as { readonly token: string }).token;
    return registry;
  }

  /**
   * The environment of a new machine whose npm knows only this registry.
   * @throws Error if npm would still use another one
   */
  environment({ isLoggedIn = false } = {}): NodeJS.ProcessEnv {
    const home = mkdtempSync(join(this.#folder, 'npm-'));
    const settings = {
      '@kontiki:registry': this.url,
      [`${OTHER_SCOPE}:registry`]: this.url,
      cache: join(home, 'cache'),
      noproxy: '127.0.0.1',
      audit: false,
      fund: false,
      'update-notifier': false,
      ...(isLoggedIn && { [`//${new URL(this.url).host}/:_authToken`]: this.#token }),
    };
    const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
    writeFileSync(join(home, 'npmrc'), lines.join(''));
    const env = {
      ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !FOREIGN.test(name))),
      npm_config_registry: this.url,
      npm_config_userconfig: join(home, 'npmrc'),
    };
    for (const setting of ['registry', '@kontiki:registry', `${OTHER_SCOPE}:registry`]) {
      if (npmSetting(setting, env) !== this.url) throw new Error(`npm does not take ${this.url} as its ${setting}`);
    }
    return env;
  }

  async stop(): Promise<void> {
    process.off('exit', this.#remove);
    if (this.#process.kill('SIGKILL')) await once(this.#process, 'exit');
    this.#remove();
  }

  readonly #remove = (): void => {
    this.#process.kill('SIGKILL');
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 3 });
  };
}

function npmSetting(name: string, env: NodeJS.ProcessEnv): string {
  return execFileSync('npm', ['config', 'get', name], { env, cwd: repositoryRoot, encoding: 'utf8' }).trim();
}

/** Installs it into `.setup`, once. @returns the path of its program */
function installVerdaccio(): string {
  const folder = join(repositoryRoot, '.setup', 'verdaccio', VERDACCIO);
  // npm writes it last.
  if (!existsSync(join(folder, 'node_modules', '.package-lock.json'))) {
    mkdirSync(folder, { recursive: true });
    const options = ['--no-save', '--no-audit', '--no-fund', '--ignore-scripts', '--loglevel=error'];
    execFileSync('npm', ['install', '--prefix', folder, ...options, `verdaccio@${VERDACCIO}`]);
  }
  return join(folder, 'node_modules', 'verdaccio', 'bin', 'verdaccio');
}
