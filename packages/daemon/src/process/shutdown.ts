import { setTimeout as delay } from 'node:timers/promises';
import { type ProcessSignals, stayAlive } from '@kontiki/std/node';
import type { ServerLogger } from '../log/logger.js';

/** How long the last lines of the log may take. A pipe that nobody reads must not keep the process from ending. */
const LAST_LINES_MS = 2000;

/** At a signal that asks for it, runs `stop` and then ends the process by that signal. */
export function shutDownOnSignal(signals: ProcessSignals, logger: ServerLogger, stop: () => Promise<void>): void {
  signals.onStop(async (signal) => {
    const log = logger.named('main');
    log.info('received signal; shutting down', { signal });
    // Without its sockets the process would end while `stop` waits for a timer that does not keep it alive.
    const release = stayAlive();
    try {
      await stop();
    } catch (error) {
      log.error('stopping failed', { error: String(error) });
    }
    release();
    await Promise.race([logger.close(), delay(LAST_LINES_MS)]);
    signals.endBy(signal);
  });
}
