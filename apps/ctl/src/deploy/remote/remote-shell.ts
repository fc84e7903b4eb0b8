/*
 * Sends scripts to `scripts/serve.sh`, which runs them as root on a machine.
 */
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import serve from './scripts/serve.sh?raw';
import { READY, reportSlowLogin, SSH_FAILED, type SshTarget, startSsh, UnreachableError } from './ssh.js';
import { type AskPassword, BECOME_ROOT, PASSWORD_PROMPT, SudoDialogue } from './sudo.js';

/** Large files are sent in parts of this size, because each request is held in memory. */
export const CHUNK_BYTES: number = 8 * 2 ** 20;
const HEARTBEAT_MS = 20_000;
const MAX_ERROR_CHARACTERS = 4096;

export interface ShellOptions extends Omit<SshTarget, 'machine'> {
  readonly askPassword: AskPassword;
  /** Gets lines about a slow login. */
  readonly report?: (text: string) => void;
  /** Whether its scripts change nothing. It then neither takes the machine's lock nor waits for it. */
  readonly onlyReads?: boolean;
  /** Ends the connection. */
  readonly signal?: AbortSignal | undefined;
}

/** A root shell on one machine. While it is open, no other deployment gets one, unless it only reads. */
export class RemoteShell implements AsyncDisposable {
  readonly target: SshTarget;
  readonly #ssh: ChildProcessWithoutNullStreams;
  readonly #chunks: AsyncIterator<Buffer>;
  readonly #closed: Promise<unknown>;
  readonly #endReport: () => void;
  #buffer: Buffer = Buffer.alloc(0);
  #errors = '';
  #heartbeat: NodeJS.Timeout | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  private constructor(machine: string, options: ShellOptions) {
    const { user, controlPath, isBatch = false, askPassword, report = () => {}, signal } = options;
    this.target = { machine, user, controlPath };
    const sudo = new SudoDialogue(machine, askPassword);
    this.#ssh = startSsh({ ...this.target, isBatch }, 'yes', BECOME_ROOT);
    this.#endReport = reportSlowLogin(this.#ssh, machine, report);
    this.#chunks = this.#ssh.stdout[Symbol.asyncIterator]();
    signal?.addEventListener('abort', () => this.#ssh.kill(), { once: true });
    this.#closed = once(this.#ssh, 'close').catch((error: Error) => {
      this.#errors = `${error.message}: install the OpenSSH client`;
    });
    this.#ssh.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.#errors = (this.#errors + text.replaceAll('\r', '')).slice(-MAX_ERROR_CHARACTERS);
      if (this.#heartbeat !== undefined || !this.#errors.includes(PASSWORD_PROMPT)) return;
      this.#errors = this.#errors.replace(PASSWORD_PROMPT, '');
      this.#endReport();
      void sudo.answer(this.#ssh.stdin);
    });
  }

  /** @throws UnreachableError; Error if the user cannot become root, or another deployment is running */
  static async open(machine: string, options: ShellOptions): Promise<RemoteShell> {
    const shell = new RemoteShell(machine, options);
    try {
      while (!(await shell.#readLine()).endsWith(READY));
    } catch (cause) {
      if (shell.#ssh.exitCode === SSH_FAILED || shell.#ssh.pid === undefined) throw cause;
      const remedy =
        'Check the password. The user must be root, or may run any command with sudo, without `requiretty`';
      throw new Error(`cannot become root on ${machine}: ${(cause as Error).message}\n${remedy}`, { cause });
    } finally {
      shell.#endReport();
    }
    shell.#ssh.stdin.write(`${options.onlyReads ? 'ONLY_READS=1\n' : ''}${serve}`);
    const status = await shell.#readLine();
    if (status !== 'ok') {
      await shell[Symbol.asyncDispose]();
      throw lockedError(machine, status);
    }
    shell.#errors = '';
    shell.#heartbeat = setInterval(() => shell.#ssh.stdin.write('\n'), HEARTBEAT_MS).unref();
    return shell;
  }

  /**
   * Runs a bash script, which stops at its first failing command. `$WORK` is a private directory for small files, and
   * `$INPUT` the file that has the input. After 15 minutes, or what the script passes to `time_limit`, the session ends.
   *
   * @returns its standard output
   * @throws Error with its error output; UnreachableError
   */
  run(script: string, input: Uint8Array = new Uint8Array()): Promise<Buffer> {
    const result = this.#queue.then(async () => {
      this.#ssh.stdin.write(`${Buffer.byteLength(script)} ${input.length}\n${script}`);
      this.#ssh.stdin.write(input);
      const [code, outBytes = 0, errorBytes = 0] = (await this.#readLine()).split(' ').map(Number);
      const [out, errors] = [await this.#read(outBytes), await this.#read(errorBytes)];
      if (code === 0) return out;
      throw new Error(
        errors.toString().replaceAll('\r', '').trim().slice(-MAX_ERROR_CHARACTERS) || `a command exited with ${code}`,
      );
    });
    this.#queue = result.catch(() => undefined);
    return result;
  }

  /** Takes the lock for a shell that has only read so far. No script may be running. @throws Error, as {@link open} */
  async lock(): Promise<void> {
    this.#ssh.stdin.write('lock\n');
    const status = await this.#readLine();
    if (status !== 'ok') throw lockedError(this.target.machine, status);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#heartbeat);
    this.#ssh.stdin.end();
    while (!(await this.#chunks.next()).done);
    await this.#closed;
  }

  async #readLine(): Promise<string> {
    while (!this.#buffer.includes('\n')) await this.#receive();
    return (await this.#read(this.#buffer.indexOf('\n') + 1)).toString().trimEnd();
  }

  async #read(length: number): Promise<Buffer> {
    const parts: Buffer[] = [];
    for (let left = length; left > 0; left -= parts.at(-1)!.length) {
      if (this.#buffer.length === 0) await this.#receive();
      parts.push(this.#buffer.subarray(0, left));
      this.#buffer = this.#buffer.subarray(left);
    }
    return Buffer.concat(parts);
  }

  async #receive(): Promise<void> {
    const { done, value } = await this.#chunks.next();
    if (!done) {
      this.#buffer = Buffer.concat([this.#buffer, value]);
      return;
    }
    await this.#closed;
    throw new UnreachableError(this.#errors.trim() || 'the SSH connection has ended');
  }
}

function lockedError(machine: string, status: string): Error {
  return new Error(
    `another deployment is running on ${machine} (${status}): wait until it has ended. ` +
      'If none is, two names in the folder lead to this machine: use one of them',
  );
}
