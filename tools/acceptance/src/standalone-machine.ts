import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { linkSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { nodeBinary, repositoryRoot } from '@kontiki-tools/harness';

const execute = promisify(execFile);

/** A temporary folder, and an environment whose PATH has the standalone executables but no Node. */
export class StandaloneMachine {
  readonly folder: string = mkdtempSync(join(tmpdir(), 'kontiki-standalone-'));
  readonly bin: string = join(this.folder, 'bin');
  /** What the servers have logged. */
  log = '';
  readonly #servers = new Map<string, ChildProcess>();
  /** The home and the temporary directory do not exist, so nothing can be unpacked there. */
  readonly #env = { PATH: this.bin, HOME: '/dev/null/home', TMPDIR: '/dev/null/tmp' };

  /** Copies the executables from `$KONTIKI_EXECUTABLES`, or builds them with the Node of releases. Adds etcd's names. */
  async install(): Promise<void> {
    const given = process.env['KONTIKI_EXECUTABLES'];
    const cwd = repositoryRoot;
    mkdirSync(this.bin);
    if (given) await execute('cp', ['-R', `${given}/.`, this.bin], { cwd });
    else
      await execute(
        'node_modules/.bin/tsx',
        ['tools/build/src/executable/main.ts', '--output', this.bin, '--node', nodeBinary('26').path],
        { cwd },
      );
    linkSync(join(this.bin, 'kontikid'), join(this.bin, 'etcd'));
    linkSync(join(this.bin, 'kontikictl'), join(this.bin, 'etcdutl'));
    symlinkSync('kontikictl', join(this.bin, 'etcdctl'));
    // For the `env` files of a cluster.
    symlinkSync('/usr/bin/dirname', join(this.bin, 'dirname'));
  }

  /** Runs a shell command in the folder. @returns its output and its messages @throws Error if it fails */
  async run(command: string, variables: NodeJS.ProcessEnv = {}): Promise<string> {
    const options = { cwd: this.folder, env: { ...this.#env, ...variables } };
    const { stdout, stderr } = await execute('/bin/sh', ['-ec', command], options);
    return stdout + stderr;
  }

  /** Starts a member that `cluster init` or `cluster add` has configured. */
  start(member: string, program = 'kontikid'): void {
    const options = { cwd: join(this.folder, 'cluster'), env: this.#env };
    const server = spawn(program, ['--config-file', `${member}/config.yml`], options);
    server.stderr.on('data', (text) => {
      this.log += text;
    });
    this.#servers.set(member, server);
  }

  async stop(member: string, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    const server = this.#servers.get(member)!;
    if (server.kill(signal)) await once(server, 'exit');
  }

  async dispose(): Promise<void> {
    for (const member of this.#servers.keys()) await this.stop(member, 'SIGKILL');
    rmSync(this.folder, { recursive: true, force: true });
  }
}
