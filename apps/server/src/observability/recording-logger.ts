import type { ServerLogger } from '@kontiki/daemon/log';
import type { Clock, LogFields, Logger } from '@kontiki/std';
import { RecentWarnings } from './recent-warnings.js';

/** Passes every line on, and remembers warnings and errors, whatever the log level is. */
export class RecordingLogger implements ServerLogger {
  readonly warnings: RecentWarnings;
  readonly #logger: ServerLogger;

  constructor(logger: ServerLogger, clock: Pick<Clock, 'monotonic'>) {
    this.#logger = logger;
    this.warnings = new RecentWarnings(clock);
  }

  named(caller: string): Logger {
    const logger = this.#logger.named(caller);
    const recorded =
      (level: 'warn' | 'error'): Logger['warn'] =>
      (message, fields) => {
        logger[level](message, fields);
        this.warnings.record(message, fields, caller === 'config');
      };
    return {
      debug: (message, fields) => logger.debug(message, fields),
      info: (message, fields) => logger.info(message, fields),
      warn: recorded('warn'),
      error: recorded('error'),
    };
  }

  debug(message: string, fields?: LogFields): void {
    this.#logger.debug(message, fields);
  }

  info(message: string, fields?: LogFields): void {
    this.#logger.info(message, fields);
  }

  warn(message: string, fields?: LogFields): void {
    this.#logger.warn(message, fields);
    this.warnings.record(message, fields);
  }

  error(message: string, fields?: LogFields): void {
    this.#logger.error(message, fields);
    this.warnings.record(message, fields);
  }

  fatal(message: string, fields?: LogFields): void {
    this.#logger.fatal(message, fields);
  }

  flushSync(): void {
    this.#logger.flushSync();
  }

  close(): Promise<void> {
    return this.#logger.close();
  }
}
