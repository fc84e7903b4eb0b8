import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { Deferred } from '@kontiki/std';
import type { Calls, MemberSetup } from './member-main.js';

/** Starts, calls and kills one member, and measures its memory. */
export class MemberProcess {
  readonly setup: MemberSetup;
  /** The highest values of all its processes, in MB: without and with mapped files. */
  readonly peak = { anonymous: 0, resident: 0 };
  /** The error output of a process that has ended by itself. */
  failure: string | undefined;
  isUp = false;
  readonly #program: string;
  readonly #open = new Map<number, Deferred<unknown>>();
  #child: ChildProcess | undefined;
  #calls = 0;

  constructor(program: string, setup: MemberSetup) {
    this.#program = program;
    this.setup = setup;
  }

  /** Resolves when the member has opened its files and listens. */
  async start(): Promise<void> {
    const stdio = ['ignore', 'inherit', 'pipe', 'ipc'] as const;
    const child = fork(this.#program, [JSON.stringify(this.setup)], {
      execArgv: [],
      stdio: [...stdio],
      serialization: 'advanced',
    });
    const sampling = setInterval(() => this.#sample(child.pid!), 100);
    let output = '';
    this.#child = child;
    child.stderr!.on('data', (text) => (output += text));
    child.on('message', ({ call, result, error }: { call: number; result?: unknown; error?: string }) => {
      if (error === undefined) this.#open.get(call)?.resolve(result);
      else this.#open.get(call)?.reject(new Error(error));
      this.#open.delete(call);
    });
    child.on('close', (code, signal) => {
      clearInterval(sampling);
      [this.isUp, this.#child] = [false, undefined];
      if (code !== 0 && signal !== 'SIGKILL') this.failure = output;
      for (const open of this.#open.values()) open.reject(new Error(`member ${this.setup.id} has ended ${output}`));
      this.#open.clear();
    });
    await this.#expect(0);
    this.isUp = true;
  }

  call<Name extends keyof Calls>(name: Name, ...args: Parameters<Calls[Name]>): ReturnType<Calls[Name]> {
    const call = ++this.#calls;
    // A message for a process that has ended fails with the end.
    if (this.isUp) this.#child!.send({ call, name, args }, () => {});
    return (this.isUp ? this.#expect(call) : Promise.reject(new Error('it is down'))) as ReturnType<Calls[Name]>;
  }

  async kill(): Promise<void> {
    const child = this.#child;
    this.isUp = false;
    if (child?.kill('SIGKILL') !== undefined) await once(child, 'close');
  }

  #expect(call: number): Promise<unknown> {
    const open = new Deferred<unknown>();
    this.#open.set(call, open);
    return open.promise;
  }

  #sample(pid: number): void {
    try {
      const status = readFileSync(`/proc/${pid}/status`, 'utf8');
      const mb = (name: string): number =>
        Math.round(Number(new RegExp(`${name}:\\s*(\\d+)`).exec(status)?.[1] ?? 0) * 0.001024);
      this.peak.anonymous = Math.max(this.peak.anonymous, mb('RssAnon'));
      this.peak.resident = Math.max(this.peak.resident, mb('VmHWM'));
    } catch {
      // The process has just ended, or this is not Linux: the run reports that nothing was measured.
    }
  }
}
