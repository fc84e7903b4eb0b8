/** Structured fields of one log line; values must be printable as JSON. */
export type LogFields = Readonly<Record<string, unknown>>;

export interface Logger {
  debug(message: string, fields?: LogFields): void;
  info(message: string, fields?: LogFields): void;
  warn(message: string, fields?: LogFields): void;
  error(message: string, fields?: LogFields): void;
}

const ignore = (): void => {};

/** Discards everything: the default of every package. */
export const noopLogger: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
