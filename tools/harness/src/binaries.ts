import { execFileSync } from 'node:child_process';
import { accessSync, closeSync, constants, existsSync, openSync, readSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The root of this repository. */
export const repositoryRoot: string = fileURLToPath(new URL('../../../', import.meta.url));

/** The command that starts a server, without flags. */
export interface Program {
  readonly kind: ServerKind;
  readonly command: string;
  readonly leading: readonly string[];
}

/** The kind of server; both accept etcd's flags. */
export type ServerKind = 'etcd' | 'kontiki';

/** The releases of etcd that Kontiki is compared with, newest first. */
export const COMPARED_RELEASES = ['3.7', '3.6', '3.5'] as const;
export type EtcdRelease = (typeof COMPARED_RELEASES)[number];

/**
 * Finds an etcd binary: `given` (an `--etcd` option), else `$KONTIKI_ETCD`, else `.setup/etcd`, else PATH. A binary on
 * PATH is ignored if Kontiki is not compared with its release.
 * @returns undefined if there is none
 * @throws Error if a path was given and nothing executable is there
 */
export function findEtcd(given?: string, env: NodeJS.ProcessEnv = process.env): string | undefined {
  const configured = given ?? nonEmpty(env['KONTIKI_ETCD']);
  if (configured !== undefined) {
    if (!executable(configured)) throw new Error(`no executable etcd at ${configured}`);
    return configured;
  }
  return installedOrOnPath('etcd', env).find((path) => releaseOf(path) !== undefined);
}

/**
 * Finds an etcd binary of one release, for tests that hold for that release only and for clusters of mixed versions:
 * the one that {@link findEtcd} finds, or one that `tools/setup/install-etcd.sh` built.
 */
export function findEtcdOf(release: EtcdRelease, env: NodeJS.ProcessEnv = process.env): string | undefined {
  const usual = findEtcd(undefined, env);
  const beside = join(repositoryRoot, '.setup', 'etcd', release, 'bin', 'etcd');
  return [usual, beside].find((path) => path !== undefined && executable(path) && releaseOf(path) === release);
}

/** The name of a flag that had the prefix `experimental-` until 3.6, for the etcd that {@link findEtcd} finds. */
export function formerlyExperimental(name: string, etcd: string | undefined = findEtcd()): string {
  return etcd !== undefined && releaseOf(etcd) === '3.5' ? `--experimental-${name}` : `--${name}`;
}

const releases = new Map<string, EtcdRelease | undefined>();

/** The release of an etcd binary, from its version output; undefined if Kontiki is not compared with it. */
export function releaseOf(etcd: string): EtcdRelease | undefined {
  if (!releases.has(etcd)) {
    const version = versionOf(etcd);
    const release = COMPARED_RELEASES.find((known) => version.startsWith(`${known}.`));
    if (release === undefined) {
      console.warn(
        `passed over ${etcd} (version ${version}): comparisons are for etcd ${COMPARED_RELEASES.join(', ')}`,
      );
    }
    releases.set(etcd, release);
  }
  return releases.get(etcd);
}

function versionOf(etcd: string): string {
  try {
    const printed = execFileSync(etcd, ['--version'], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
    return /^etcd Version: (\S+)/m.exec(printed)?.[1] ?? 'unknown';
  } catch {
    return 'unknown';
  }
}

/** Finds etcdctl: `$KONTIKI_ETCDCTL`, else next to etcd, else `.setup/etcd`, else PATH. */
export function findEtcdctl(etcd?: string, env: NodeJS.ProcessEnv = process.env): string | undefined {
  const configured = nonEmpty(env['KONTIKI_ETCDCTL']);
  if (configured !== undefined) {
    if (!executable(configured)) throw new Error(`no executable etcdctl at ${configured}`);
    return configured;
  }
  const beside = etcd === undefined ? undefined : join(etcd, '..', 'etcdctl');
  return beside !== undefined && executable(beside) ? beside : installedOrOnPath('etcdctl', env)[0];
}

/**
 * Finds the built server: the `main.js` or standalone executable that `$KONTIKI_SERVER` names, else the `main.js` of
 * this repository. @returns undefined if it is not built
 */
export function findKontiki(env: NodeJS.ProcessEnv = process.env): string | undefined {
  const configured = nonEmpty(env['KONTIKI_SERVER']);
  if (configured !== undefined) {
    if (!existsSync(configured)) throw new Error(`no server at ${configured}`);
    return configured;
  }
  const main = join(repositoryRoot, 'apps', 'server', 'dist', 'main.js');
  return existsSync(main) ? main : undefined;
}

/** Finds the `main.js` of a release that `tools/setup/install-release.sh` built, by default of the previous one. */
export function findEarlierKontiki(version: '0.6.0' | '0.7.0' = '0.7.0'): string | undefined {
  const installed = join(repositoryRoot, '.setup', 'release', version);
  return existsSync(join(installed, '.pins')) ? join(installed, 'dist', 'main.js') : undefined;
}

/**
 * The folder with kube-apiserver, kube-controller-manager, kube-scheduler and kubectl: `KONTIKI_KUBERNETES`, or that of
 * `tools/setup/install-kubernetes.sh`. Not PATH, whose kubectl may be a wrapper for somebody's real cluster.
 */
export function findKubernetes(env: NodeJS.ProcessEnv = process.env): string | undefined {
  const configured = nonEmpty(env['KONTIKI_KUBERNETES']);
  if (configured !== undefined) {
    if (!existsSync(join(configured, 'kube-apiserver'))) throw new Error(`no kube-apiserver in ${configured}`);
    return configured;
  }
  const installed = join(repositoryRoot, '.setup', 'kubernetes');
  return existsSync(join(installed, '.pins')) ? join(installed, 'bin') : undefined;
}

/** Finds Helm: that of `tools/setup/install-helm.sh`, else on PATH. */
export function findHelm(env: NodeJS.ProcessEnv = process.env): string | undefined {
  return [join(repositoryRoot, '.setup', 'helm', 'bin', 'helm'), ...installedOrOnPath('helm', env)].find(executable);
}

export interface ProgramOptions {
  /** The path of etcd; default: see {@link findEtcd}. */
  readonly etcd?: string | undefined;
  /** The path of Kontiki's `main.js` or standalone executable; default: see {@link findKontiki}. */
  readonly kontiki?: string;
  /** The Node binary that runs Kontiki; default: that of this process. */
  readonly node?: string;
  /** Executes `kontiki` itself, an installed command, with the Node on PATH. */
  readonly isExecutable?: boolean;
}

/** The command that starts a server. @throws Error with instructions if the program is missing */
export function programOf(kind: ServerKind, options: ProgramOptions = {}): Program {
  if (kind === 'etcd') {
    const etcd = findEtcd(options.etcd);
    if (etcd === undefined) {
      throw new Error('no etcd: run tools/setup/install-etcd.sh, or say where one is with --etcd PATH or KONTIKI_ETCD');
    }
    return { kind, command: etcd, leading: [] };
  }
  const main = options.kontiki ?? findKontiki();
  if (main === undefined) throw new Error('Kontiki is not built: run npm run build');
  if (options.isExecutable || isStandalone(main)) return { kind, command: main, leading: [] };
  return { kind, command: options.node ?? process.execPath, leading: [main] };
}

/** Whether a file is a Linux binary, as the standalone executables are. */
function isStandalone(path: string): boolean {
  if (!executable(path)) return false;
  const [file, magic] = [openSync(path, 'r'), Buffer.alloc(4)];
  try {
    readSync(file, magic);
    return magic.toString('latin1') === '\x7fELF';
  } finally {
    closeSync(file);
  }
}

/** The folders searched, in order: built by `tools/setup/install-etcd.sh`, unpacked by it, PATH. */
function installedOrOnPath(name: string, env: NodeJS.ProcessEnv): string[] {
  const installed = [['bin'], ['usr', 'bin']].map((path) => join(repositoryRoot, '.setup', 'etcd', ...path));
  const folders = (env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== '');
  return [...installed, ...folders].map((folder) => join(folder, name)).filter(executable);
}

function executable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function nonEmpty(text: string | undefined): string | undefined {
  return text === '' ? undefined : text;
}
