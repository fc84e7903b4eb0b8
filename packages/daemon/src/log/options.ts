import { choice, type ValueType } from '../flags/value-types.js';

export type LogLevel = 'debug' | 'info' | 'warn' | 'error' | 'panic' | 'fatal';

export type LogOutput =
  { readonly kind: 'stdout' } | { readonly kind: 'stderr' } | { readonly kind: 'file'; readonly path: string };

export interface LoggingOptions {
  readonly level: LogLevel;
  /** `terminal` is not a value of the flag: used if nothing is configured and stderr is a terminal. */
  readonly format: 'json' | 'console' | 'terminal';
  /** At least one. */
  readonly outputs: readonly LogOutput[];
  /** Set only when `outputs` is one file. */
  readonly rotation: LogRotationOptions | undefined;
}

export interface LogRotationOptions {
  /** In MiB. The file is rotated before it exceeds this size. */
  readonly maxMegabytes: number;
  /** 0 keeps backups of any age. */
  readonly maxAgeDays: number;
  /** 0 keeps any number. */
  readonly maxBackups: number;
  /** Whether names of backups have local time instead of UTC. */
  readonly localTime: boolean;
  readonly compress: boolean;
}

const levels = choice('debug', 'info', 'warn', 'error', 'panic', 'fatal');

/** The levels of etcd's logger, including its aliases `warning` and `dpanic`. */
export const logLevel: ValueType<LogLevel> = {
  ...levels,
  parse: (value) => levels.parse(value.replace(/^warning$/i, 'warn').replace(/^dpanic$/i, 'panic')),
};
