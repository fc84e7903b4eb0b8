import type { LogFields, Logger } from '@kontiki/std';
import { LogFile } from './log-file.js';
import { LogSink } from './log-sink.js';
import { FdTarget, type LogTarget } from './log-target.js';
import { printableFields } from './log-value.js';
import type { LoggingOptions, LogLevel, LogOutput } from './options.js';
import { RotatingFile } from './rotating-file.js';
import { WallTime } from './wall-time.js';

export interface ServerLogger extends Logger {
  /** Creates a logger with another `caller` field, such as `storage/bootstrap`. */
  named(caller: string): Logger;
  /** Logs why the process is about to exit. Written synchronously. */
  fatal(message: string, fields?: LogFields): void;
  /** Writes queued lines synchronously, for a process that exits without `close`. */
  flushSync(): void;
  /** Resolves when every line is written or lost. Later lines are ignored. */
  close(): Promise<void>;
}

/** Severity by level. Lines below the threshold are not formatted. */
const SEVERITY: Readonly<Record<LogLevel, number>> = { debug: 0, info: 1, warn: 2, error: 3, panic: 4, fatal: 5 };

/** Control characters that `JSON.stringify` leaves as they are. U+009B begins a command of a terminal. */
const UNESCAPED = /[\u007f-\u009f\u2028\u2029]/g;

type UsedLevel = 'debug' | 'info' | 'warn' | 'error' | 'fatal';
type WriteLine = (level: UsedLevel, caller: string, message: string, fields: Record<string, unknown>) => void;

/**
 * Opens every output.
 *
 * @throws Error with a human-readable message if an output cannot be opened
 */
export function openLogger(options: LoggingOptions, time: WallTime = new WallTime()): ServerLogger {
  const sinks: LogSink[] = [];
  const write: WriteLine = (level, caller, message, fields) => {
    const line = formatLine(options.format, time, level, caller, message, fields).replace(UNESCAPED, toEscape);
    for (const sink of sinks) sink.write(line);
  };
  const onRotationError = (error: unknown): void =>
    write('warn', 'observability/logger', 'log rotation failed', printableFields({ error }));
  for (const output of options.outputs) {
    const lost = (count: number): string =>
      formatLine(options.format, time, 'warn', 'observability/logger', 'log lines were lost', { count });
    sinks.push(new LogSink(openTarget(output, options, onRotationError), lost));
  }
  return new Log(write, SEVERITY[options.level], sinks);
}

function openTarget(output: LogOutput, options: LoggingOptions, onRotationError: (error: unknown) => void): LogTarget {
  if (output.kind !== 'file') return FdTarget.standard(output.kind);
  try {
    return options.rotation === undefined
      ? new LogFile(output.path, 0o644, onRotationError)
      : new RotatingFile(output.path, options.rotation, onRotationError);
  } catch (error) {
    throw new Error(`cannot open log output "${output.path}": ${(error as Error).message}`, { cause: error });
  }
}

class Log implements ServerLogger {
  readonly #write: WriteLine;
  readonly #threshold: number;
  readonly #sinks: readonly LogSink[];
  readonly #caller: string;

  constructor(write: WriteLine, threshold: number, sinks: readonly LogSink[], caller = 'server') {
    this.#write = write;
    this.#threshold = threshold;
    this.#sinks = sinks;
    this.#caller = caller;
  }

  named(caller: string): Logger {
    return new Log(this.#write, this.#threshold, this.#sinks, caller);
  }

  debug(message: string, fields?: LogFields): void {
    this.#log('debug', message, fields);
  }

  info(message: string, fields?: LogFields): void {
    this.#log('info', message, fields);
  }

  warn(message: string, fields?: LogFields): void {
    this.#log('warn', message, fields);
  }

  error(message: string, fields?: LogFields): void {
    this.#log('error', message, fields);
  }

  fatal(message: string, fields?: LogFields): void {
    this.#log('fatal', message, fields);
    this.flushSync();
  }

  flushSync(): void {
    for (const sink of this.#sinks) sink.flushSync();
  }

  async close(): Promise<void> {
    await Promise.all(this.#sinks.map((sink) => sink.close()));
  }

  #log(level: UsedLevel, message: string, fields: LogFields | undefined): void {
    if (SEVERITY[level] < this.#threshold) return;
    this.#write(level, this.#caller, message, printableFields(fields));
  }
}

/**
 * Formats a line. JSON has zap's layout: `level`, `ts`, `caller` and `msg`, then the fields. A terminal gets the local time
 * and the message, and if the level is not `info`, also the level and the fields.
 */
function formatLine(
  kind: LoggingOptions['format'],
  time: WallTime,
  level: UsedLevel,
  caller: string,
  message: string,
  fields: Record<string, unknown>,
): string {
  if (kind === 'json') return `${JSON.stringify({ level, ts: time.now(), caller, msg: message, ...fields })}\n`;
  if (kind === 'terminal') {
    const clock = new Date(time.now()).toTimeString().slice(0, 8);
    if (level === 'info') return `${clock}  ${toOneLine(message)}\n`;
    const details = Object.entries(fields).map(([name, value]) => `${name}: ${toOneLine(toText(value))}`);
    return `${clock}  ${level.toUpperCase()}  ${toOneLine(message)}${details.length > 0 ? ` (${details.join(', ')})` : ''}\n`;
  }
  const columns = [time.now(), level, caller, toOneLine(message)];
  if (Object.keys(fields).length > 0) columns.push(JSON.stringify(fields));
  return `${columns.join('\t')}\n`;
}

function toEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

function toText(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** Escapes line ends, so that a text cannot forge log lines. */
function toOneLine(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is looked for
  return /[\u0000-\u001f\u007f]/.test(text) ? JSON.stringify(text).slice(1, -1) : text;
}
