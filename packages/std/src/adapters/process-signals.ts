/*
 * How a command line program reacts to signals, where Node's defaults are not those of other programs.
 */
import { constants } from 'node:os';
import { isatty } from 'node:tty';

/** By default SIGUSR1 opens Node's inspector to every user of the machine, and the others end the process. */
const IGNORED = ['SIGUSR1', 'SIGUSR2', 'SIGALRM', 'SIGVTALRM', 'SIGXCPU', 'SIGIO', 'SIGPWR'] as const;

const HANGUP = ['SIGHUP'] as const;

/** `npm`, `sudo` and `timeout` pass on a signal that the process may also have received as one of their group. */
const REPETITION_MS = 1000;

/** The parts of `process` that concern signals. */
export interface SignalTarget {
  readonly platform: NodeJS.Platform;
  readonly pid: number;
  on(signal: NodeJS.Signals, listener: (signal: NodeJS.Signals) => void): unknown;
  off(signal: NodeJS.Signals, listener: (signal: NodeJS.Signals) => void): unknown;
  listenerCount(signal: NodeJS.Signals): number;
  removeAllListeners(signal: NodeJS.Signals): unknown;
  kill(pid: number, signal: NodeJS.Signals): unknown;
  exit(code: number): void;
}

export interface ProcessSignalsOptions {
  readonly target?: SignalTarget;
  readonly isTerminal?: (fd: number) => boolean;
  readonly nowMs?: () => number;
}

/** The signals of a program. Must be created at its start: a terminal that has hung up is not recognized as one. */
export class ProcessSignals {
  /**
   * Whether SIGHUP is ignored. Node forgets at its start that `nohup` has asked for that. But `nohup` also takes the
   * standard streams off the terminal, so a program ignores the hangup of a terminal that it does not use.
   */
  readonly ignoresHangup: boolean;
  readonly #target: SignalTarget;
  readonly #nowMs: () => number;
  readonly #stopSignals: readonly NodeJS.Signals[];

  constructor({ target = process, isTerminal = isatty, nowMs = () => performance.now() }: ProcessSignalsOptions = {}) {
    this.#target = target;
    this.#nowMs = nowMs;
    const isWindows = target.platform === 'win32';
    // The `nohup` of macOS and BSD leaves the input as it is.
    const streams = target.platform === 'linux' ? [0, 1, 2] : [1, 2];
    this.ignoresHangup = !isWindows && !streams.some((fd) => isTerminal(fd));
    // Windows has no SIGTERM between processes: consoles and service managers send Ctrl+C or Ctrl+Break, or close the console.
    this.#stopSignals = [isWindows ? 'SIGBREAK' : 'SIGTERM', 'SIGINT', ...(this.ignoresHangup ? [] : HANGUP)];
  }

  /** Replaces Node's defaults. Must be called once in a process, as early as possible. */
  setDefaults(): void {
    const target = this.#target;
    for (const signal of [...IGNORED, ...(this.ignoresHangup ? HANGUP : [])]) target.on(signal, () => {});
    if (target.pid !== 1) return;
    // The first process of a container has no default actions: it would go on.
    for (const signal of [...this.#stopSignals, 'SIGQUIT'] as const) {
      target.on(signal, () => target.listenerCount(signal) === 1 && target.exit(exitCodeOf(signal)));
    }
  }

  /**
   * Calls `listener` once, when the program is asked to stop. Another request, a second or more later, ends the process at once.
   *
   * @param mayEndAtOnce  asked at such a request; if it says no, the request is ignored
   * @returns stops listening, unless the request has come: its repetition must not cut short what the program does last
   */
  onStop(listener: (signal: NodeJS.Signals) => void, mayEndAtOnce: () => boolean = () => true): () => void {
    let firstMs: number | undefined;
    const receive = (signal: NodeJS.Signals): void => {
      if (firstMs === undefined) {
        firstMs = this.#nowMs();
        listener(signal);
      } else if (this.#nowMs() - firstMs >= REPETITION_MS && mayEndAtOnce()) this.#end(signal, exitCodeOf(signal));
    };
    for (const signal of this.#stopSignals) this.#target.on(signal, receive);
    return () => {
      if (firstMs === undefined) for (const signal of this.#stopSignals) this.#target.off(signal, receive);
    };
  }

  /**
   * Ends the process after an orderly stop by the signal that asked for it, so that its parent sees the cause. The exit code is
   * 0 where that is not possible: on Windows, and in the first process of a container.
   */
  endBy(signal: NodeJS.Signals): void {
    this.#end(signal, 0);
  }

  #end(signal: NodeJS.Signals, exitCode: number): void {
    const target = this.#target;
    if (target.platform === 'win32' || target.pid === 1) {
      target.exit(exitCode);
      return;
    }
    target.removeAllListeners(signal);
    target.kill(target.pid, signal);
  }
}

/** What a shell reports for a process that this signal has ended. */
function exitCodeOf(signal: NodeJS.Signals): number {
  return 128 + (constants.signals[signal] ?? 0);
}
