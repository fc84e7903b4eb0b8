import type { ServerLogger } from '@kontiki/daemon/log';
import type { LogFields } from '@kontiki/std';
import type { Process } from './host.js';

/** Lines that every fault causes by the dozen. */
const NOISE = /took too long|slow fdatasync|failed to (reach|get)|heartbeat|request stats/;

/**
 * Writes warnings and errors to the timeline.
 * @param branches  the rare branches of the program, by the message that they log
 */
export function loggerOf({ host, life }: Process, branches: ReadonlyMap<string, string>): ServerLogger {
  const log = (isNotable: boolean, message: string, fields: LogFields | undefined): void => {
    if (!life.alive) return;
    host.onLog?.(message);
    const branch = branches.get(message);
    if (branch !== undefined || (isNotable && !NOISE.test(message)))
      host.world.note(host.name, lineOf(message, fields));
    if (branch !== undefined) host.world.reach(host, branch);
  };
  const logger: ServerLogger = {
    debug() {},
    info: (message, fields) => log(false, message, fields),
    warn: (message, fields) => log(true, message, fields),
    error: (message, fields) => log(true, message, fields),
    fatal: (message, fields) => log(true, message, fields),
    named: () => logger,
    flushSync() {},
    close: async () => {},
  };
  return logger;
}

function lineOf(message: string, fields: LogFields = {}): string {
  return [message, ...Object.entries(fields).map(([name, value]) => `${name}=${value}`)].join(' ');
}
