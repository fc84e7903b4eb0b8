import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeBinary, repositoryRoot } from '@kontiki-tools/harness';

/**
 * Starts a program as a container engine does: as process 1, with a read-only root and a writable data directory, and without the
 * environment of the caller. The working directory is entered as root.
 */
const CONTAINER = `
root=$1 user=$2 group=$3 directory=$4; shift 4
mount --bind "$root" "$root"
mount -t proc proc "$root/proc"
mount --bind /dev/null "$root/dev/null"
while [ "$1" != -- ]; do mount --bind -o "$3" "$1" "$root$2"; shift 3; done; shift
mount -o remount,bind,ro "$root"
exec unshare --root="$root" --wd="$directory" --setuid="$user" --setgid="$group" /usr/bin/env -i "$@"`;
const ISOLATION = ['--mount', '--pid', '--fork', '--kill-child'];
/** A server that starts against expectation must not block the tests for ever. */
const RUN_OPTIONS = { encoding: 'utf8', timeout: 60_000, killSignal: 'SIGKILL' } as const;

export interface Mount {
  /** A folder of the machine. */
  readonly source: string;
  readonly target: string;
  readonly isReadOnly?: boolean;
}

export interface ContainerOptions {
  /** Default: one volume for the data directory, which all containers share. */
  readonly mounts?: readonly Mount[];
  /** As `UID:GID`. Default: that of the Dockerfile. */
  readonly user?: string;
  /** The file of a network namespace. Default: the network of the machine. */
  readonly network?: string;
  /** The descriptor of a file for all that it prints. */
  readonly output?: number;
}

/** The image of the Dockerfile, built and run without a container engine. Needs Linux and root. */
export class UnpackedImage {
  readonly #dockerfile = readFileSync(join(repositoryRoot, 'Dockerfile'), 'utf8');
  readonly #folder = mkdtempSync(join(tmpdir(), 'kontiki-image-'));
  readonly #root = join(this.#folder, 'system');

  static isSupported(): boolean {
    return spawnSync('unshare', [...ISOLATION, 'true']).status === 0;
  }

  /** Runs the last command of the build stage: those before it have built the checkout. */
  constructor(checkout: string = repositoryRoot) {
    const [, ...args] = this.#instructions('RUN')
      .at(-1)!
      .replace(/\/image$/, this.#folder)
      .split(' ');
    // The official build, as in the base image. This machine's Node may be another one, or lack its licence.
    const node = nodeBinary(this.#instructions('ARG')[0]!.replace('NODE_VERSION=', ''));
    execFileSync(node.path, args, { cwd: checkout });
    // What engines mount or create.
    execFileSync('install', ['-d', ...['proc', 'dev', this.#directory].map((name) => join(this.#root, name))]);
    writeFileSync(join(this.#root, 'dev', 'null'), '');
    execFileSync('chown', [
      this.#instructions('COPY')
        .at(-1)!
        .match(/--chown=(\S+)/)![1]!,
      join(this.#folder, 'data'),
    ]);
  }

  /** The command that a container runs if it is given no other. */
  get command(): readonly string[] {
    return JSON.parse(this.#instructions('CMD').at(-1)!);
  }

  get healthCheck(): readonly string[] {
    return JSON.parse(
      this.#instructions('HEALTHCHECK')
        .at(-1)!
        .replace(/^.* CMD /, ''),
    );
  }

  /** The user of the image that `docker build --target` builds. */
  userOf(target: string): string {
    const stage = this.#dockerfile.split(/^FROM /m).find((text) => text.split('\n')[0]!.endsWith(` AS ${target}`));
    return /^USER (.*)$/m.exec(stage!)![1]!;
  }

  /** Starts a container. */
  start(
    command: readonly string[],
    env: Readonly<Record<string, string>> = {},
    options: ContainerOptions = {},
  ): ChildProcess {
    const { output = 'ignore' } = options;
    const [program, ...args] = this.#commandLine(command, env, options);
    return spawn(program!, args, { stdio: ['ignore', output, output] });
  }

  /** Replaces `/etc/hosts` in all containers, also in those that run. */
  setHosts(text: string): void {
    const file = join(this.#root, 'etc', 'hosts');
    writeFileSync(`${file}.new`, text);
    renameSync(`${file}.new`, file);
  }

  /** Sets `/etc/resolv.conf` for the containers that start afterwards. */
  setResolvConf(text: string): void {
    writeFileSync(join(this.#root, 'etc', 'resolv.conf'), text);
  }

  /** Runs a command in a container of its own. */
  run(
    command: readonly string[],
    env: Readonly<Record<string, string>> = {},
    options: Omit<ContainerOptions, 'output'> = {},
  ): { readonly status: number | null; readonly output: string } {
    const [program, ...args] = this.#commandLine(command, env, options);
    const { status, stdout, stderr } = spawnSync(program!, args, RUN_OPTIONS);
    return { status, output: stdout + stderr };
  }

  /** Sends a signal to process 1 of a container. One that has none yet is killed. */
  static signal(container: ChildProcess, signal: NodeJS.Signals): void {
    const { pid, exitCode, signalCode } = container;
    if (exitCode !== null || signalCode !== null) return;
    const first = Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'));
    if (first > 0) process.kill(first, signal);
    else container.kill('SIGKILL');
  }

  dispose(): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }

  get #directory(): string {
    return this.#instructions('WORKDIR').at(-1)!;
  }

  #commandLine(
    command: readonly string[],
    env: Readonly<Record<string, string>>,
    {
      mounts = [{ source: join(this.#folder, 'data'), target: this.#directory }],
      user = this.#instructions('USER').at(-1)!,
      network,
    }: ContainerOptions,
  ): readonly string[] {
    const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
    for (const { target } of mounts) mkdirSync(join(this.#root, target), { recursive: true });
    const volumes = mounts.flatMap(({ source, target, isReadOnly }) => [source, target, isReadOnly ? 'ro' : 'rw']);
    const shell = [
      'sh',
      '-ec',
      CONTAINER,
      'container',
      this.#root,
      ...user.split(':'),
      this.#directory,
      ...volumes,
      '--',
    ];
    const entry = network === undefined ? [] : ['nsenter', `--net=${network}`];
    return [...entry, 'unshare', ...ISOLATION, ...shell, ...this.#instructions('ENV'), ...variables, ...command];
  }

  #instructions(name: string): readonly string[] {
    return [...this.#dockerfile.matchAll(new RegExp(`^${name} (.*)$`, 'gm'))].map(([, rest]) => rest!);
  }
}
