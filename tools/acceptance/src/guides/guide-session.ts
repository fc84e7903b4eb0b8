import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { closeSync, existsSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { findMismatch } from './expected-output.js';
import type { Step } from './guide.js';
import type { Sandbox } from './sandbox.js';
import { endSession, killSession } from './session-processes.js';

export interface SessionOptions {
  /** The time limit of the whole guide; default 60,000. */
  readonly timeoutMs?: number;
  /** The time that output of background processes may take to appear; default 20,000. */
  readonly outputMs?: number;
}

/** Commands that would affect more than the sandbox. */
const REFUSED: readonly (readonly [RegExp, string])[] = [
  [/\b(?:pkill|killall|pidof)\b/, 'ends processes by name; use a job or a process id'],
  [/\bhttps?:\/\/(?!127\.0\.0\.1|localhost|0\.0\.0\.0|\[::1\]|\$)/, 'names another machine'],
];
/** `[1]+  Terminated  …`: on a terminal, bash prints this at another time. */
const JOB_NOTICE = /^(?:\[\d+\][-+ ]|.*: line \d+: +\d+) +(?:Done|Exit|Killed|Terminated)\b.*\n/gm;
/** What the substitute for `ssh` puts before a path. */
const MACHINE_FOLDER = /\/machines\/[\d.]+(?=\/(?:etc|var)\/)/g;

/** A bash session in which the steps of a guide are run. Its output is collected as on a terminal. */
export class GuideSession {
  readonly #sandbox: Sandbox;
  readonly #bash: ChildProcessByStdio<Writable, Readable, null>;
  /** The status of each step, a line each. */
  readonly #statuses: AsyncIterator<string>;
  readonly #timer: NodeJS.Timeout;
  readonly #outputMs: number;
  #isLate = false;
  /** The name of the current guide. */
  #guide = '';
  /** Where the output of the current step begins. */
  #start = 0;

  constructor(sandbox: Sandbox, options: SessionOptions) {
    this.#sandbox = sandbox;
    this.#outputMs = options.outputMs ?? 20_000;
    const terminal = openSync(this.#file('terminal'), 'a');
    // A Unix session of its own, by which its processes are found.
    const [program, ...args] = [...sandbox.enter, 'bash', '--noprofile', '--norc'];
    this.#bash = spawn(program!, args, {
      cwd: sandbox.directory,
      env: sandbox.env,
      detached: true,
      stdio: ['pipe', 'pipe', terminal],
    }) as ChildProcessByStdio<Writable, Readable, null>;
    closeSync(terminal);
    process.once('exit', this.#kill);
    // Bash may end before it has read everything; the end of its output tells that.
    this.#bash.stdin.on('error', () => undefined);
    // Job control, as on a terminal.
    this.#bash.stdin.write('set -m\n');
    this.#statuses = createInterface({ input: this.#bash.stdout })[Symbol.asyncIterator]();
    this.#timer = setTimeout(() => {
      this.#isLate = true;
      this.#kill();
    }, options.timeoutMs ?? 60_000);
  }

  /** Runs a step of the guide and waits for its output. @throws Error if something is not as the guide says */
  async run(step: Step, guide: string): Promise<void> {
    const { line, commands, ends, expected } = step;
    this.#guide = guide;
    this.#start = this.#output().length;
    // The guide's own machines are part of the sandbox.
    const checked = commands.map((command) =>
      command.replace(/\bhttps?:\/\/([\d.]+):\d+(?![\w@])/g, (url, host: string) =>
        this.#sandbox.machines.includes(host) ? '' : url,
      ),
    );
    for (const [pattern, problem] of REFUSED) {
      const refused = checked.findIndex((command) => pattern.test(command));
      if (refused >= 0) throw this.#error(line + refused, problem, step);
    }
    // The commands have the line numbers of the guide, which bash reports.
    const script = this.#file('commands.sh');
    writeFileSync(script, '\n'.repeat(line - 1) + this.#sandbox.localize(`${commands.join('\n')}\n`));
    const source = `. ${script}`;
    const redirected = `</dev/null >>${this.#file('terminal')} 2>&1`;
    const onError = `trap 'echo "$? $LINENO" >${this.#file('failure')}; exit 1' ERR`;
    const run = {
      succeeds: `${onError}; ${source} ${redirected}; echo 0`,
      fails: `trap - ERR; (set -e; ${source}) ${redirected}; echo $?`,
      somehow: `trap - ERR; ${source} ${redirected}; echo $?`,
    };
    this.#bash.stdin.write(`${run[ends]}\n`);
    const { done, value: status } = await this.#statuses.next();
    if (this.#isLate) throw this.#error(line, 'does not end in time', step);
    if (done) throw this.#failure(step);
    if (ends === 'fails' && status === '0') throw this.#error(line, 'succeeded, but should fail', step);
    if (expected !== undefined) await this.#compare(expected);
  }

  /** Kills everything that the guide has started. */
  async end(): Promise<void> {
    clearTimeout(this.#timer);
    process.off('exit', this.#kill);
    await endSession(this.#bash.pid!, this.#sandbox.env['PATH']!);
  }

  readonly #kill = (): void => {
    killSession(this.#bash.pid!, this.#sandbox.env['PATH']!);
  };

  async #compare(expected: NonNullable<Step['expected']>): Promise<void> {
    const { line, lines } = expected;
    const deadline = performance.now() + this.#outputMs;
    for (;;) {
      const mismatch = findMismatch(lines, this.#output().slice(this.#start));
      if (mismatch === undefined) return;
      if (performance.now() > deadline || this.#isLate) {
        const problem = mismatch < lines.length ? 'this line is not in the output' : 'the output has more lines';
        throw this.#error(line + mismatch, problem, { line, commands: lines });
      }
      await sleep(20);
    }
  }

  /** The error of a step that has ended bash. */
  #failure(step: Step): Error {
    const file = this.#file('failure');
    if (!existsSync(file)) return this.#error(step.line, 'ended the session', step);
    const [status, reported] = readFileSync(file, 'utf8').trim().split(' ');
    return this.#error(firstLine(step, Number(reported)), `failed with status ${status}`, step);
  }

  #error(line: number, problem: string, shown: Pick<Step, 'line' | 'commands'>): Error {
    const command = shown.commands[line - shown.line] ?? '';
    const output = this.#output().slice(this.#start).trimEnd().replace(/^/gm, '  ');
    return new Error(`${this.#guide}:${line}: ${problem}\n  ${command}\noutput:\n${output}${this.#lastLogLines()}`);
  }

  /** The last line of each log: it has the reason if a server does not start. */
  #lastLogLines(): string {
    const logs = this.#sandbox.logs();
    const lastOf = (name: string): string => readFileSync(name, 'utf8').trimEnd().split('\n').at(-1)!;
    return this.#sandbox.delocalize(logs.map((name) => `\n${name}:\n  ${lastOf(name)}`).join(''));
  }

  #output(): string {
    const output = this.#sandbox.delocalize(readFileSync(this.#file('terminal'), 'utf8'));
    return output.replace(JOB_NOTICE, '').replace(MACHINE_FOLDER, '');
  }

  #file(name: string): string {
    return join(this.#sandbox.directory, '..', name);
  }
}

/** The line on which a command begins. Bash reports the last lines of a command that is continued with backslashes. */
function firstLine({ line, commands }: Step, reported: number): number {
  let first = Math.max(reported, line);
  while (commands[first - line - 1]?.endsWith('\\')) first--;
  return first;
}
