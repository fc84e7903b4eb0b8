import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { type ClientTls, localEnvironment, repositoryRoot } from '@kontiki-tools/harness';

export interface Service {
  readonly pid: number;
  stop(): Promise<void>;
}

const COMMAND_TIMEOUT_MS = 120_000;

/** A temporary directory with the operator's folder `cluster`, and a subdirectory for each machine. */
export class Site {
  readonly directory: string = mkdtempSync(join(tmpdir(), 'kontiki-years-'));
  readonly unexpectedExits: string[] = [];
  readonly #running = new Set<ChildProcess>();
  readonly #environment: NodeJS.ProcessEnv = {
    ...Object.fromEntries(Object.entries(localEnvironment()).filter(([name]) => !name.startsWith('ETCD'))),
    PATH: [...['bin', '.setup/programs/usr/bin'].map((each) => join(repositoryRoot, each)), process.env['PATH']].join(
      delimiter,
    ),
    // As in the systemd unit.
    MALLOC_ARENA_MAX: '1',
  };

  constructor() {
    process.once('exit', () => this.killAll());
  }

  path(...parts: readonly string[]): string {
    return join(this.directory, ...parts);
  }

  /** Runs shell commands on the operator's workstation. @throws Error with their output if one fails */
  async run(script: string): Promise<string> {
    const options = { cwd: this.directory, env: this.#environment, timeout: COMMAND_TIMEOUT_MS };
    try {
      return (await promisify(execFile)('bash', ['-ec', script], options)).stdout.trim();
    } catch (cause) {
      const { message, stdout } = cause as Error & { readonly stdout: string };
      throw new Error(`${message}${stdout}`, { cause });
    }
  }

  asAdmin(script: string): Promise<string> {
    return this.run(`. cluster/admin/env; ${script}`);
  }

  /** Nothing restarts it. @param script  ends with an `exec`; its output goes to `MACHINE.out` */
  start(machine: string, script: string): Service {
    const output = openSync(this.path(`${machine}.out`), 'a');
    const child = spawn('bash', ['-ec', script], {
      cwd: this.path('machines', machine),
      env: this.#environment,
      stdio: ['ignore', output, output],
      // In a session of its own, as under a service manager. Linux shares the CPU time between sessions.
      detached: true,
    });
    closeSync(output);
    this.#running.add(child);
    let isStopping = false;
    const exited = once(child, 'exit').then(([code, signal]) => {
      this.#running.delete(child);
      if (!isStopping || signal === 'SIGKILL') this.unexpectedExits.push(`${machine} (${code ?? signal})`);
    });
    return {
      pid: child.pid!,
      async stop() {
        isStopping = true;
        child.kill();
        const timer = setTimeout(() => child.kill('SIGKILL'), COMMAND_TIMEOUT_MS);
        await exited;
        clearTimeout(timer);
      },
    };
  }

  /** The files that a client has on its own machine now. */
  tlsOf(client: string): Required<ClientTls> {
    const read = (file: string): string => readFileSync(this.path('machines', client, client, file), 'utf8');
    return { ca: read('ca.crt'), cert: read('client.crt'), key: read('client.key') };
  }

  killAll(): void {
    for (const child of this.#running) child.kill('SIGKILL');
  }
}
