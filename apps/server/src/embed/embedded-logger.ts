import type { ServerLogger } from '@kontiki/daemon/log';
import type { LogFields, Logger } from '@kontiki/std';

/** The log of a member, as the program that runs it receives it. */
export class EmbeddedLogger implements ServerLogger {
  readonly #logger: Logger;
  readonly #caller: string;

  constructor(logger: Logger, caller = 'server') {
    this.#logger = logger;
    this.#caller = caller;
  }

  named(caller: string): Logger {
    return new EmbeddedLogger(this.#logger, caller);
  }

  debug(message: string, fields?: LogFields): void {
    this.#logger.debug(message, { caller: this.#caller, ...fields });
  }

  info(message: string, fields?: LogFields): void {
    this.#logger.info(message, { caller: this.#caller, ...fields });
  }

  warn(message: string, fields?: LogFields): void {
    this.#logger.warn(message, { caller: this.#caller, ...fields });
  }

  error(message: string, fields?: LogFields): void {
    this.#logger.error(message, { caller: this.#caller, ...fields });
  }

  fatal(message: string, fields?: LogFields): void {
    this.error(message, fields);
  }

  flushSync(): void {}

  async close(): Promise<void> {}
}
