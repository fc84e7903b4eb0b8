/*
 * Runs scripts as root, and opens connections, through the system's `ssh`.
 */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { shellWord } from '@kontiki/diagnosis/shell';

/** Ends whatever the user's start-up files print. */
const READY = 'kontiki-ready';
const PASSWORD_PROMPT = 'kontiki-password:';
const HEARTBEAT_MS = 20_000;
const SSH_FAILED = 255;
const MAX_ERROR_CHARACTERS = 4096;

/** The user's login shell may be any, so this has no backslash and one line. */
const BECOME_ROOT = `sh -c 's=; [ "$(id -u)" = 0 ] || s="sudo -S -p ${PASSWORD_PROMPT}"; exec $s bash -c "echo ${READY}; exec bash"'`;

/**
 * Takes the machine's lock, and serves requests: two lengths, a script and its input. A script runs only when it has
 * arrived completely, and runs to its end even if the connection breaks. The lock is free again when that script has
 * ended, or after three minutes without a heartbeat.
 */
const SERVE = `{
  export PATH="$PATH:/usr/sbin:/sbin" LC_ALL=C
  cd / && exec 9>> /run/kontiki-deploy.lock || exit
  flock -w 5 9 || { echo "locked by process $(cat /run/kontiki-deploy.lock)"; exit; }
  echo $$ > /run/kontiki-deploy.lock
  WORK=$(mktemp -d /var/tmp/kontiki-deploy.XXXXXX) && export WORK || exit
  trap 'rm -rf "$WORK"' EXIT
  trap exit HUP PIPE TERM
  echo ok
  while read -r -t 180 script input; do
    [ -n "$script" ] || continue
    head -c "$script" > "$WORK/script" && head -c "$input" > "$WORK/input" || exit
    [ "$(stat --printf '%s ' "$WORK/script" "$WORK/input")" = "$script $input " ] || exit
    bash -eu -o pipefail "$WORK/script" < "$WORK/input" > "$WORK/out" 2> "$WORK/err" 9>&-
    echo $? $(stat -c %s "$WORK/out" "$WORK/err")
    cat "$WORK/out" "$WORK/err"
  done
  exit
}
`;

/** `ssh` could not connect or log in, or its connection broke. */
export class UnreachableError extends Error {}

export interface SshOptions {
  readonly user: string;
  /** A socket in a private directory. Through it, further connections need no login. */
  readonly controlPath: string | undefined;
  askPassword(prompt: string): Promise<string>;
}

/** A root shell on one machine. While it is open, no other deployment gets one. */
export class RemoteShell implements AsyncDisposable {
  readonly #machine: string;
  readonly #options: SshOptions;
  readonly #ssh: ChildProcessWithoutNullStreams;
  readonly #chunks: AsyncIterator<Buffer>;
  readonly #closed: Promise<unknown>;
  #buffer: Buffer = Buffer.alloc(0);
  #errors = '';
  #hasAsked = false;
  #heartbeat: NodeJS.Timeout | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  private constructor(machine: string, options: SshOptions) {
    this.#machine = machine;
    this.#options = options;
    this.#ssh = this.#spawn('yes', BECOME_ROOT);
    this.#chunks = this.#ssh.stdout[Symbol.asyncIterator]();
    this.#closed = once(this.#ssh, 'close').catch((error: Error) => {
      this.#errors = `${error.message}: install the OpenSSH client`;
    });
    this.#ssh.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.#errors = (this.#errors + text).slice(-MAX_ERROR_CHARACTERS);
      if (this.#heartbeat === undefined && this.#errors.includes(PASSWORD_PROMPT)) void this.#answerSudo();
    });
  }

  /** @throws UnreachableError; Error if the user cannot become root, or another deployment is running */
  static async open(machine: string, options: SshOptions): Promise<RemoteShell> {
    const shell = new RemoteShell(machine, options);
    try {
      while (!(await shell.#readLine()).endsWith(READY));
    } catch (cause) {
      if (shell.#ssh.exitCode === SSH_FAILED || shell.#ssh.pid === undefined) throw cause;
      const remedy =
        'Check the password. The user must be root, or may run any command with sudo, without `requiretty`';
      throw new Error(`cannot become root on ${machine}: ${(cause as Error).message}\n${remedy}`, { cause });
    }
    shell.#ssh.stdin.write(SERVE);
    const status = await shell.#readLine();
    if (status !== 'ok') {
      await shell[Symbol.asyncDispose]();
      throw new Error(
        `another deployment is running on ${machine} (${status}): wait until it has ended. ` +
          'If none is, two names in the folder lead to this machine: use one of them',
      );
    }
    shell.#errors = '';
    shell.#heartbeat = setInterval(() => shell.#ssh.stdin.write('\n'), HEARTBEAT_MS).unref();
    return shell;
  }

  /**
   * Runs a bash script, which stops at its first failing command. `$WORK` is a private temporary directory.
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
      throw new Error(errors.toString().trim().slice(-MAX_ERROR_CHARACTERS) || `a command exited with ${code}`);
    });
    this.#queue = result.catch(() => undefined);
    return result;
  }

  /** Connects a socket to a port that the machine can reach. Hardened SSH servers forbid forwarding, so bash does it. */
  relay(socket: Socket, host: string, port: number): void {
    const connect = `exec 3<>${shellWord(`/dev/tcp/${host}/${port}`)} || exit`;
    const script = `${connect}; echo ${READY}; cat <&0 >&3 & cat <&3 & wait -n; kill $(jobs -p)`;
    const ssh = this.#spawn('no', `bash -c ${shellWord(script)}`);
    let front = '';
    const skipFront = (chunk: Buffer): void => {
      front += chunk.toString('latin1');
      // The client speaks first, so nothing follows that line yet.
      if (!front.endsWith(`${READY}\n`)) return;
      ssh.stdout.off('data', skipFront).pipe(socket).pipe(ssh.stdin);
    };
    ssh.stdout.on('data', skipFront);
    ssh.stderr.resume();
    ssh.on('error', () => socket.destroy()).on('close', () => socket.end().resume());
    // The client reports a broken connection.
    socket.on('error', () => {}).on('close', () => ssh.kill());
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#heartbeat);
    this.#ssh.stdin.end();
    while (!(await this.#chunks.next()).done);
    await this.#closed;
  }

  #spawn(isMaster: 'yes' | 'no', command: string): ChildProcessWithoutNullStreams {
    const { user, controlPath } = this.#options;
    const shared = controlPath === undefined ? [] : ['-S', controlPath.replaceAll('%', '%%')];
    const settings = [
      ...['ConnectTimeout=20', 'ServerAliveInterval=15', 'RemoteCommand=none'],
      // The machine needs neither the user's agent nor forwarded ports.
      ...['ForwardAgent=no', 'ClearAllForwardings=yes'],
      ...(controlPath === undefined ? [] : [`ControlMaster=${isMaster}`, 'ControlPersist=no']),
    ];
    const login = user === '' ? [] : ['-l', user];
    const options = ['-T', ...login, ...shared, ...settings.flatMap((each) => ['-o', each])];
    const ssh = spawn('ssh', [...options, '--', this.#machine, command]);
    // The end of its output shows that it has exited.
    ssh.stdin.on('error', () => {});
    return ssh;
  }

  async #answerSudo(): Promise<void> {
    this.#errors = this.#errors.replace(PASSWORD_PROMPT, '');
    const prompt = `${this.#hasAsked ? 'That was wrong. ' : ''}Password for sudo on ${this.#machine}: `;
    this.#hasAsked = true;
    const password = await this.#options.askPassword(prompt).catch(() => '');
    if (password === '') this.#ssh.stdin.end();
    else this.#ssh.stdin.write(`${password}\n`);
  }

  async #readLine(): Promise<string> {
    while (!this.#buffer.includes('\n')) await this.#receive();
    return (await this.#read(this.#buffer.indexOf('\n') + 1)).toString().trimEnd();
  }

  async #read(length: number): Promise<Buffer> {
    while (this.#buffer.length < length) await this.#receive();
    const bytes = this.#buffer.subarray(0, length);
    this.#buffer = this.#buffer.subarray(length);
    return bytes;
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
