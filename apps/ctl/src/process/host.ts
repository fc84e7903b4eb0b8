/** Where the program runs: its surroundings as a test can replace them. */
export interface Host {
  /** What it was called as: `kontikictl`, or `etcdctl` or `etcdutl` through a link of that name. */
  readonly name: string;
  /** Behind the name, as text of {@link toText}. */
  readonly words: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly stdin: Input;
  readonly stdout: Output;
  readonly stderr: Output;
  /** Milliseconds from any moment on, with fractions. */
  now(): number;
  sleep(milliseconds: number): Promise<void>;
  /** Calls the listener once, when the user or the system ends the program. @returns stops listening */
  onInterrupt(listener: () => void): () => void;
  /**
   * Runs a program with the same standard output and error.
   *
   * @param env      beside that of this process
   * @returns its exit code
   * @throws Error when it cannot be started
   */
  execute(command: readonly string[], env: Readonly<Record<string, string>>, options?: ExecuteOptions): Promise<number>;
}

export interface ExecuteOptions {
  /** The program also gets the standard input. */
  readonly isInteractive?: boolean;
  /** When the signal aborts, the program and its descendants are asked to exit, and are killed after `graceMs`. */
  readonly stop?: { readonly signal: AbortSignal; readonly graceMs: number };
  /** The program and its descendants are killed if this process is. */
  readonly isGuarded?: boolean;
}

/** Of a value, a line or a transaction on standard input: far more than servers accept by default. */
export const MAX_INPUT_BYTES: number = 64 * 2 ** 20;

export interface Input {
  /** Everything up to the end. @throws Exit beyond `maxBytes` */
  readAll(maxBytes: number): Promise<Uint8Array>;
  /** The next line without its end; undefined once there is no whole line left. @throws Exit beyond {@link MAX_INPUT_BYTES} */
  readLine(): Promise<string | undefined>;
  /** The next line as a secret, with or without a final newline; empty at the end of the input. @throws Exit if it is not text */
  readSecret(): Promise<string>;
  /**
   * Asks on the terminal of the user without showing what is typed.
   *
   * @param output  gets the prompt. Default: `stdout`, as with etcdctl
   * @throws Error when there is no terminal
   */
  askSecret(prompt: string, output?: 'stdout' | 'stderr'): Promise<string>;
}

export interface Output {
  /** Whether people read along: only then there are progress bars, and control characters are shown as text. */
  readonly isTerminal: boolean;
  /** The width of the terminal at this moment; `undefined` if there is none, or it does not tell. */
  readonly columns?: number | undefined;
  write(text: string): void;
  /** Writes bytes unchanged, also to a terminal. They must not be changed afterwards. */
  writeBytes(bytes: Uint8Array): void;
  /** Resolves when everything written has been taken. */
  flushed(): Promise<void>;
}
