import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { repositoryRoot, runtimeBinary } from '@kontiki-tools/harness';

/** The addresses of registries. */
export interface Registries {
  /** For `@kontiki/*`. */
  readonly ours: string;
  readonly others: string;
}

/** One version of a package manager. */
export interface PackageManager {
  /** As in `docs/reference/packages.md`. */
  readonly name: string;
  /** Installs it if necessary. @returns the path of its program; default: the one on the `PATH` */
  readonly program?: () => string;
  /** The files of a project that it reads besides `.npmrc`. They select the registries, and turn off all other requests. */
  readonly files?: (registries: Registries, cache: string) => Readonly<Record<string, string>>;
}

export const PACKAGE_MANAGERS: readonly PackageManager[] = [
  { name: 'npm' },
  { name: 'pnpm', program: () => join(repositoryRoot, '.setup', 'node_modules', '.bin', 'pnpm') },
  { name: 'pnpm', program: () => installed('pnpm', '10.34.9', '.bin/pnpm') },
  {
    name: 'Yarn',
    program: () => installed('@yarnpkg/cli-dist', '4.19.0', '.bin/yarn'),
    files: ({ ours, others }, cache) => ({
      '.yarnrc.yml': JSON.stringify({
        npmRegistryServer: others,
        npmScopes: { kontiki: { npmRegistryServer: ours } },
        unsafeHttpWhitelist: [ours, others].map((url) => new URL(url).hostname),
        globalFolder: cache,
        enableTelemetry: false,
        // It would ask a search service for types.
        tsEnableAutoTypes: false,
      }),
    }),
  },
  {
    name: 'Yarn',
    program: () => installed('yarn', '1.22.22', '.bin/yarn'),
    files: ({ others }, cache) => ({
      '.yarnrc': `registry "${others}"\ncache-folder "${cache}"\ndisable-self-update-check true\n`,
    }),
  },
  {
    name: 'Bun',
    // `npm run tool -- acceptance:matrix` installs it.
    program: () => runtimeBinary('bun')!,
    files: (_, cache) => ({ 'bunfig.toml': `telemetry = false\n[install.cache]\ndir = "${cache}"\n` }),
  },
];

/** An empty project, and the environment of a user's shell in it. */
export interface Project {
  readonly folder: string;
  readonly env: NodeJS.ProcessEnv;
}

/** @param home  a temporary folder for all projects and caches */
export function createProject(home: string, registries: Registries, manager?: PackageManager): Project {
  const own = mkdtempSync(join(home, 'project-'));
  const [folder, bin] = [join(own, 'app'), join(own, 'bin')];
  for (const each of [folder, bin]) mkdirSync(each);
  if (manager?.program) symlinkSync(manager.program(), join(bin, manager.name.toLowerCase()));
  const settings = [
    `registry=${registries.others}`,
    `@kontiki:registry=${registries.ours}`,
    'audit=false',
    'fund=false',
  ];
  const files = {
    'package.json': '{ "private": true }\n',
    '.npmrc': `${settings.join('\n')}\n`,
    ...manager?.files?.(registries, join(home, `cache-${PACKAGE_MANAGERS.indexOf(manager)}`)),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  // Neither the settings of the calling package manager, nor the tools of this repository.
  const inherited = Object.entries(process.env).filter(([name]) => !/^(p?npm|yarn|bun)_|^NODE_PATH$/i.test(name));
  const path = process.env['PATH']!.split(delimiter).filter((each) => !each.includes('node_modules'));
  const quiet = { DO_NOT_TRACK: '1', npm_config_update_notifier: 'false', pnpm_config_update_notifier: 'false' };
  return { folder, env: { ...Object.fromEntries(inherited), ...quiet, PATH: [bin, ...path].join(delimiter) } };
}

/** Installs a package from npm into `.setup`, once. @returns the path of a file below its `node_modules` */
function installed(name: string, version: string, file: string): string {
  const folder = join(repositoryRoot, '.setup', 'package-managers', `${name.replace('/', '-')}-${version}`);
  // npm writes it last.
  if (!existsSync(join(folder, 'node_modules', '.package-lock.json'))) {
    mkdirSync(folder, { recursive: true });
    const options = ['--no-save', '--no-audit', '--no-fund', '--ignore-scripts', '--loglevel=error'];
    execFileSync('npm', ['install', '--prefix', folder, ...options, `${name}@${version}`]);
  }
  return join(folder, 'node_modules', file);
}
