/*
 * Runs the command of `lock` or `watch` as if the user's shell had started it.
 *
 * Node passes arguments and variables as UTF-8 and resets every signal. Where that would change something, `sh` reads the command
 * from a pipe, byte for byte, and replaces itself by it.
 */

import { type ChildProcess, type IOType, spawn } from 'node:child_process';
import { accessSync, closeSync, constants, openSync, readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { shellWord } from '@kontiki/diagnosis/shell';
import { quote } from '../formats/go/quote.js';
import { toBytes, toText } from '../formats/text.js';

const SHELL = '/bin/sh';
const SHELL_VARIABLE = /^[A-Za-z_]\w*$/;
/** Stands for a byte that is not UTF-8 in the text of {@link toText}. */
const RAW_BYTE = /\p{Surrogate}/u;

export interface ChildOptions {
  /** Beside the variables of this process. */
  readonly env: Readonly<Record<string, string>>;
  /** It also gets the standard input. */
  readonly isInteractive: boolean;
  /** Beside the standard streams. */
  readonly descriptors: readonly number[];
  /** Whether this process ignores SIGHUP. */
  readonly ignoresHangup: boolean;
  /** Where a shell starts the command, this is called before the shell gets it. */
  readonly onSpawn?: (pid: number) => void;
}

/** @returns the exit code; 255 after a signal. @throws Error when it cannot be started */
export async function runChild(command: readonly string[], options: ChildOptions): Promise<number> {
  // Node cannot start a `.cmd` file, such as npm. cross-spawn runs it in cmd.exe, and keeps its arguments as text.
  const spawnProgram = process.platform === 'win32' ? (await import('cross-spawn')).spawn : spawn;
  return new Promise((resolve, reject) => {
    const [program = ''] = command;
    const child = start(command, options, spawnProgram);
    child
      .on('error', (error: NodeJS.ErrnoException) =>
        reject(error.code === 'ENOENT' && !program.includes('/') ? notFound(program) : error),
      )
      .on('exit', (code, signal) => resolve(code ?? (signal === null ? 1 : 255)));
  });
}

function start(command: readonly string[], options: ChildOptions, spawnProgram: typeof spawn): ChildProcess {
  const [program = '', ...args] = command;
  const reported = (child: ChildProcess): ChildProcess => {
    if (child.pid !== undefined) options.onSpawn?.(child.pid);
    return child;
  };
  const stdio: (IOType | number)[] = [options.isInteractive ? 'inherit' : 'ignore', 'inherit', 'inherit'];
  for (const fd of options.descriptors) stdio[fd] = fd;
  const streams = Array.from(stdio, (stream) => stream ?? 'ignore');
  const env = { ...environment(), ...options.env };
  const ignoresHangup = options.ignoresHangup && expectsHangup();
  const needsShell = ignoresHangup || [...command, ...Object.entries(env).flat()].some((text) => RAW_BYTE.test(text));
  if (!needsShell || options.isInteractive || process.platform === 'win32') {
    return reported(spawnProgram(program, args, { env: { ...process.env, ...options.env }, stdio: streams }));
  }
  if (!isExecutable(SHELL)) throw new Error(`${SHELL} is needed under nohup, and for bytes that are not UTF-8`);
  checkExecutable(program, env['PATH']);
  const shell = reported(spawn(SHELL, ['-s'], { env: {}, stdio: ['pipe', ...streams.slice(1)] }));
  // A shell that has ended is reported by its exit code.
  shell.stdin?.on('error', () => {}).end(toBytes(scriptFor(command, env, ignoresHangup)));
  return shell;
}

function scriptFor(command: readonly string[], env: Readonly<Record<string, string>>, ignoresHangup: boolean): string {
  const variables = Object.entries(env).map(([name, value]) => ({
    word: shellWord(`${name}=${value}`),
    isExportable: SHELL_VARIABLE.test(name),
  }));
  // Other users can see the arguments of `env`, so it only gets what a shell cannot pass on, such as `log.level`.
  const others = variables.filter(({ isExportable }) => !isExportable).map(({ word }) => word);
  // It would take a program with `=` in its path for a variable.
  const guard = command[0]?.includes('=') ? ['nice', '-n', '0'] : [];
  const setOthers = others.length === 0 ? [] : ['/usr/bin/env', '--', ...others, ...guard];
  return [
    ...(ignoresHangup ? ["trap '' HUP"] : []),
    // `command` keeps the shell from ending at a variable that is read-only in it, such as SHELLOPTS.
    ...variables.filter(({ isExportable }) => isExportable).map(({ word }) => `command export ${word} 2>/dev/null`),
    ['exec', ...setOthers, ...command.map(shellWord), '</dev/null\n'].join(' '),
  ].join('\n');
}

/** The variables of this process. Those that are not UTF-8 reach Node with the bytes lost; Linux still has them. */
function environment(): Record<string, string> {
  try {
    const entries = toText(readFileSync('/proc/self/environ')).split('\0');
    const pairs = entries.map((entry) => /^([^=]+)=(.*)$/s.exec(entry)?.slice(1)).filter((pair) => pair !== undefined);
    return Object.fromEntries(pairs);
  } catch {
    return { ...process.env } as Record<string, string>;
  }
}

/**
 * Whether there is a terminal that can hang up, or the shell says that it ran `nohup`. Below cron or systemd, a command keeps
 * SIGHUP: a shell script cannot trap a signal that was ignored at its start.
 */
function expectsHangup(): boolean {
  if (basename(process.env['_'] ?? '') === 'nohup') return true;
  try {
    closeSync(openSync('/dev/tty', 'r'));
    return true;
  } catch {
    return false;
  }
}

/** The shell would report these errors as exit codes of the command. */
function checkExecutable(program: string, path = '/usr/bin:/bin'): void {
  if (program.includes('/')) {
    if (!isExecutable(program)) throw new Error(`exec: ${quote(program)}: no such executable file`);
  } else if (!path.split(':').some((folder) => isExecutable(`${folder || '.'}/${program}`))) throw notFound(program);
}

function isExecutable(file: string): boolean {
  try {
    const name = Buffer.from(toBytes(file));
    accessSync(name, constants.X_OK);
    return statSync(name).isFile();
  } catch {
    return false;
  }
}

function notFound(program: string): Error {
  return new Error(`exec: ${quote(program)}: executable file not found in $PATH`);
}
