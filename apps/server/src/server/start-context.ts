import type { ServerLogger } from '@kontiki/daemon/log';
import type { Lifetime } from '@kontiki/daemon/tls';
import type { ServerOptions } from '../config/options.js';
import type { ServerMetrics } from '../observability/server-metrics.js';

/** What every phase of a start works with. */
export interface StartContext {
  readonly options: ServerOptions;
  readonly logger: ServerLogger;
  readonly metrics: ServerMetrics;
  /** Of the certificates and CAs in use; absent before they are read, and in the simulator. */
  readonly lifetimes?: () => readonly Lifetime[];
  /** Adds a step to `Server.stop`, which runs them in reverse order, also after a start that failed. */
  onStop(step: () => Promise<unknown>): void;
  /** Adds a step that runs after all others. */
  onStopped(step: () => Promise<unknown>): void;
}
