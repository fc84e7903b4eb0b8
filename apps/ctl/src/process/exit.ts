/** What the program ends with, as etcdctl's scripts expect it. */
export const ExitCode = {
  Success: 0,
  Error: 1,
  BadConnection: 2,
  /** For what is read from standard input. */
  InvalidInput: 3,
  /** A value of a flag that the program does not have. */
  BadFeature: 4,
  Interrupted: 5,
  BadArguments: 128,
} as const;

/** Ends the program: with `Error: …` on stderr, or silently where the message is empty. */
export class Exit extends Error {
  override readonly name = 'Exit';
  readonly code: number;
  /** Replaces the usual remedy for the message. `%s` stands for the program. */
  readonly hint: string | undefined;

  constructor(code: number, message = '', options?: ErrorOptions & { readonly hint?: string | undefined }) {
    super(message, options);
    this.code = code;
    this.hint = options?.hint;
  }
}

export function badArguments(message: string): Exit {
  return new Exit(ExitCode.BadArguments, message);
}

/** @param what  such as `the value` */
export function inputTooLarge(what: string, maxBytes: number): Exit {
  return new Exit(ExitCode.Error, `${what} on standard input has more than ${maxBytes} bytes`);
}
