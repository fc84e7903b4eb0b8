import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';

/**
 * Starts a program as a container engine does: as process 1, with a read-only root and a writable data directory, and without the
 * environment of the caller. The network is that of the machine.
 */
const CONTAINER = `
root=$1 user=$2 directory=$3; shift 3
mount --bind "$root" "$root"
mount -t proc proc "$root/proc"
mount --bind /dev/null "$root/dev/null"
mount --bind "$root/../data" "$root$directory"
mount -o remount,bind,ro "$root"
exec chroot --userspec="$user" "$root" /usr/bin/env -i -C "$directory" "$@"`;
const ISOLATION = ['--mount', '--pid', '--fork', '--kill-child'];

/** The image of the Dockerfile, built and run without a container engine. Needs Linux and root. */
export class UnpackedImage {
  readonly #dockerfile = readFileSync(join(repositoryRoot, 'Dockerfile'), 'utf8');
  readonly #folder = mkdtempSync(join(tmpdir(), 'kontiki-image-'));
  readonly #root = join(this.#folder, 'system');

  static isSupported(): boolean {
    return spawnSync('unshare', [...ISOLATION, 'true']).status === 0;
  }

  /** Runs the last command of the build stage: those before it have built the repository. */
  constructor() {
    const [program, ...args] = this.#instructions('RUN')
      .at(-1)!
      .replace(/\/image$/, this.#folder)
      .split(' ');
    execFileSync(program!, args, { cwd: repositoryRoot });
    // What engines mount or create.
    for (const name of ['proc', 'dev', this.#directory]) mkdirSync(join(this.#root, name), { recursive: true });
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

  /** Starts a container. */
  start(command: readonly string[], env: Readonly<Record<string, string>> = {}): ChildProcess {
    return spawn('unshare', this.#arguments(command, env), { stdio: 'ignore' });
  }

  /** Runs a command in a container of its own. */
  run(
    command: readonly string[],
    env: Readonly<Record<string, string>> = {},
  ): { readonly status: number | null; readonly output: string } {
    const { status, stdout, stderr } = spawnSync('unshare', this.#arguments(command, env), { encoding: 'utf8' });
    return { status, output: stdout + stderr };
  }

  /** Sends a signal to process 1 of a container. */
  static signal({ pid }: ChildProcess, signal: NodeJS.Signals): void {
    process.kill(Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8')), signal);
  }

  dispose(): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }

  get #directory(): string {
    return this.#instructions('WORKDIR').at(-1)!;
  }

  #arguments(command: readonly string[], env: Readonly<Record<string, string>>): readonly string[] {
    const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
    const user = this.#instructions('USER').at(-1)!;
    const shell = ['sh', '-ec', CONTAINER, 'container', this.#root, user, this.#directory];
    return [...ISOLATION, ...shell, ...this.#instructions('ENV'), ...variables, ...command];
  }

  #instructions(name: string): readonly string[] {
    return [...this.#dockerfile.matchAll(new RegExp(`^${name} (.*)$`, 'gm'))].map(([, rest]) => rest!);
  }
}
