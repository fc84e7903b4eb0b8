/** A function that reads untrusted bytes. */
export interface Target {
  /** The name on the command line, and of its file in the corpus. */
  readonly name: string;
  /** Initial inputs: valid ones and almost valid ones. */
  seeds(): Promise<readonly Uint8Array[]>;
  /** Reads the input. Returns if it is valid or refused with a documented error; any other error is a bug. */
  run(bytes: Uint8Array): Promise<void>;
}

/** Rethrows the error unless it is of this kind. */
export function refusal(error: unknown, kind: new (...values: never[]) => Error): void {
  if (!(error instanceof kind)) throw error;
}
