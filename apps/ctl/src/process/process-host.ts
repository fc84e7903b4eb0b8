import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { decodeSecret } from '@kontiki/daemon/flags';
import { encodingOf } from '@kontiki/std/internal';
import type { ProcessSignals } from '@kontiki/std/node';
import { toText } from '../formats/text.js';
import { runChild } from './child-program.js';
import { guardCommand } from './command-guard.js';
import { badArguments, inputTooLarge } from './exit.js';
import { type Host, type Input, MAX_INPUT_BYTES } from './host.js';
import { inheritedDescriptors } from './inherited-descriptors.js';
import { ProcessOutput } from './process-output.js';
import { stopProcessTree } from './process-tree.js';

/** The process that was started from a command line. */
export function processHost(signals: ProcessSignals): Host {
  const descriptors = inheritedDescriptors();
  let children = 0;
  const etcdName = ['etcdctl', 'etcdutl'].find((name) => name === basename(process.argv[1] ?? ''));
  return {
    name: etcdName ?? 'kontikictl',
    words: wordsOf(process.argv.slice(2)),
    env: process.env,
    stdin: new ProcessInput(),
    stdout: new ProcessOutput(process.stdout),
    // Tools run etcd's programs on a pseudo-terminal, and match their log lines and errors.
    stderr: new ProcessOutput(process.stderr, { isParsed: etcdName !== undefined }),
    now: () => performance.now(),
    sleep: (milliseconds) => delay(milliseconds, undefined, { ref: true }),
    // A command must not outlive the process that keeps its lock.
    onInterrupt: (listener) => signals.onStop(listener, () => children === 0),
    execute: async (command, env, { isInteractive = false, isGuarded = false, stop } = {}) => {
      using guard = isGuarded ? guardCommand(warnOfNoGuard) : undefined;
      children++;
      const { ignoresHangup } = signals;
      let pid: number | undefined;
      let stopped: Promise<void> | undefined;
      const onSpawn = (started: number): void => {
        pid = started;
        guard?.track(pid);
        if (stop?.signal.aborted) onStop();
      };
      const onStop = (): void => {
        if (pid !== undefined) stopped = stopProcessTree(pid, stop!.graceMs, warnOfSurvivors);
      };
      stop?.signal.addEventListener('abort', onStop);
      try {
        return await runChild(command, {
          env: { ...env, ...guard?.env },
          isInteractive,
          descriptors,
          ignoresHangup,
          onSpawn,
        });
      } finally {
        stop?.signal.removeEventListener('abort', onStop);
        await stopped;
        children--;
      }
    },
  };
}

function warnOfNoGuard({ message }: Error): void {
  process.stderr.write(`Warning: the command keeps running if this program is killed (${message}): install /bin/sh\n`);
}

function warnOfSurvivors({ message }: Error): void {
  process.stderr.write(`Warning: processes of the command may still run (${message}): stop them yourself\n`);
}

/**
 * Arguments that are not UTF-8 reach Node with the bytes lost. Linux still has them.
 */
function wordsOf(decoded: readonly string[]): readonly string[] {
  if (!decoded.some((word) => word.includes('\ufffd'))) return decoded;
  try {
    const raw = readFileSync('/proc/self/cmdline');
    const words = raw.toString('latin1').split('\0').slice(0, -1);
    return words.slice(words.length - decoded.length).map((word) => toText(Buffer.from(word, 'latin1')));
  } catch {
    return decoded;
  }
}

/** Standard input, of which lines and what is behind them can be read one after the other. */
class ProcessInput implements Input {
  #chunks: AsyncIterator<Buffer> | undefined;
  #rest: Buffer = Buffer.alloc(0);
  #hasEnded = false;

  async readAll(maxBytes: number): Promise<Uint8Array> {
    const chunks = [this.#rest];
    let length = this.#rest.length;
    for (let chunk = await this.#nextChunk(); chunk !== undefined; chunk = await this.#nextChunk()) {
      length += chunk.length;
      if (length > maxBytes) throw inputTooLarge('the value', maxBytes);
      chunks.push(chunk);
    }
    this.#rest = Buffer.alloc(0);
    return Buffer.concat(chunks);
  }

  async readLine(): Promise<string | undefined> {
    const line = await this.#nextLine();
    return line && toText(line.subarray(0, -1));
  }

  async readSecret(): Promise<string> {
    const line = (await this.#nextLine()) ?? (await this.readAll(MAX_INPUT_BYTES));
    // UTF-16 must be decoded before it can be split into lines.
    if (encodingOf(line) === 'utf-8') return decodeInput(line);
    const [secret = '', ...others] = decodeInput(Buffer.concat([line, await this.readAll(MAX_INPUT_BYTES)])).split(
      '\n',
    );
    this.#rest = Buffer.from(others.map((other) => `${other}\n`).join(''));
    return secret;
  }

  /** Includes the newline. */
  async #nextLine(): Promise<Buffer | undefined> {
    const chunks: Buffer[] = [];
    let last = this.#rest;
    let end = last.indexOf('\n');
    let length = 0;
    while (end < 0) {
      length += last.length;
      if (length > MAX_INPUT_BYTES) throw inputTooLarge('a line', MAX_INPUT_BYTES);
      chunks.push(last);
      const next = await this.#nextChunk();
      if (next === undefined) {
        this.#rest = Buffer.concat(chunks);
        return undefined;
      }
      last = next;
      end = last.indexOf('\n');
    }
    this.#rest = last.subarray(end + 1);
    return Buffer.concat([...chunks, last.subarray(0, end + 1)]);
  }

  async askSecret(prompt: string, output: 'stdout' | 'stderr' = 'stdout'): Promise<string> {
    process[output].write(prompt);
    try {
      return process.stdin.isTTY ? await readHidden() : await this.readSecret();
    } finally {
      process[output].write('\n');
    }
  }

  async #nextChunk(): Promise<Buffer | undefined> {
    if (this.#hasEnded) return undefined;
    this.#chunks ??= process.stdin[Symbol.asyncIterator]() as AsyncIterator<Buffer>;
    const { done, value } = await this.#chunks.next();
    this.#hasEnded = done === true;
    return this.#hasEnded ? undefined : value;
  }
}

function decodeInput(bytes: Uint8Array): string {
  try {
    return decodeSecret(bytes);
  } catch (error) {
    throw badArguments(`the password on standard input ${(error as Error).message}`);
  }
}

/** A line that the terminal does not show while it is typed. */
function readHidden(): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = createInterface({ input: process.stdin, terminal: true });
    reader.once('line', (line) => {
      resolve(line);
      reader.close();
    });
    reader.once('SIGINT', () => {
      reader.close();
      reject(new Error('interrupted'));
    });
  });
}
