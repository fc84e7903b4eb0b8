import { spawn } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';
import { toBytes, toText } from '../../src/formats/text.js';
import type { Host, Output } from '../../src/process/host.js';
import { run } from '../../src/program.js';
import type { CommandLine } from './command-lines.js';

/** What a command line came to. */
export interface Outcome {
  /** Undefined: it did not end by itself. */
  readonly code: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

/** For a command, and for the end of one that was interrupted. */
const LIMIT_MS = 120_000;
const END_MS = 5_000;
/** Without output an endless command counts as having printed everything. */
const QUIET_MS = 1_500;

/** Runs the real etcdctl. */
export function runEtcdctl(etcdctl: string, { words, env, stdin, isEndless }: CommandLine): Promise<Outcome> {
  return runProcess([etcdctl, ...words], env, stdin, isEndless);
}

/** A process with nothing of `ETCD…` in its environment but what is given. */
export function runProcess(
  [command = '', ...args]: readonly string[],
  env: Readonly<Record<string, string>>,
  stdin = '',
  isEndless = false,
): Promise<Outcome> {
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, { env: { PATH: process.env['PATH'] ?? '', ...env } });
    const stdout: Buffer[] = [];
    const stderr: Buffer[] = [];
    const timer = setTimeout(() => child.kill('SIGKILL'), LIMIT_MS);
    if (isEndless) {
      void quiet(() => stdout.length).then(() => {
        child.kill('SIGINT');
        setTimeout(() => child.kill('SIGKILL'), END_MS).unref();
      });
    }
    child.stdout.on('data', (chunk: Buffer) => stdout.push(chunk));
    child.stderr.on('data', (chunk: Buffer) => stderr.push(chunk));
    child.on('error', reject);
    child.on('close', (code) => {
      clearTimeout(timer);
      resolve({
        code: code ?? undefined,
        stdout: toText(Buffer.concat(stdout)),
        stderr: toText(Buffer.concat(stderr)),
      });
    });
    // It may end without reading.
    child.stdin.on('error', () => undefined);
    child.stdin.end(stdin);
  });
}

/** Runs our program in this process, under the name of the other one. */
export async function runKontikictl({ words, env, stdin, isEndless }: CommandLine): Promise<Outcome> {
  const stdout = new Recorder();
  const stderr = new Recorder();
  const interrupts = new Set<() => void>();
  const ended = run({
    name: 'etcdctl',
    words,
    env,
    stdin: inputOf(stdin, stdout),
    stdout,
    stderr,
    now: () => performance.now(),
    sleep: (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds)),
    onInterrupt: (listener) => {
      interrupts.add(listener);
      return () => interrupts.delete(listener);
    },
    execute: async (command, more) => {
      const outcome = await runProcess(command, { ...env, ...more });
      stdout.write(outcome.stdout);
      stderr.write(outcome.stderr);
      return outcome.code ?? -1;
    },
  });
  const late = async (): Promise<undefined> => {
    if (!isEndless) return void (await delay(LIMIT_MS, undefined, { ref: false }));
    await quiet(() => stdout.count);
    // Without a listener a signal ends the process.
    if (interrupts.size === 0) return;
    for (const interrupt of interrupts) interrupt();
    await delay(END_MS, undefined, { ref: false });
  };
  const code = await Promise.race([ended, late()]);
  return { code, stdout: stdout.text, stderr: stderr.text };
}

/** Resolves when something was printed, and nothing more comes. */
async function quiet(count: () => number): Promise<void> {
  for (let before = 0; before === 0 || before !== count();) {
    before = count();
    await delay(QUIET_MS, undefined, { ref: false });
  }
}

function inputOf(text: string, stdout: Output): Host['stdin'] {
  let rest = text;
  const readLine = async (): Promise<string | undefined> => {
    const end = rest.indexOf('\n');
    if (end < 0) return undefined;
    const line = rest.slice(0, end);
    rest = rest.slice(end + 1);
    return line;
  };
  return {
    readAll: async () => toBytes(rest),
    readLine,
    readSecret: async () => (await readLine()) ?? '',
    askSecret: async (prompt) => {
      stdout.write(`${prompt}\n`);
      return (await readLine()) ?? '';
    },
  };
}

class Recorder implements Output {
  readonly isTerminal = false;
  readonly #chunks: Uint8Array[] = [];

  /** How often something was written. */
  get count(): number {
    return this.#chunks.length;
  }

  get text(): string {
    return toText(Buffer.concat(this.#chunks));
  }

  write(text: string): void {
    this.writeBytes(toBytes(text));
  }

  writeBytes(bytes: Uint8Array): void {
    this.#chunks.push(bytes);
  }

  async flushed(): Promise<void> {}
}
