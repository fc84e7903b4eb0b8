import { type Counter, guardCallbacks, type Histogram, noopCounter, noopHistogram, noopLogger } from '@kontiki/std';
import type { WalOptions } from './options.js';

/** The callbacks that are called between a write and its end. */
export interface WalCallbacks {
  readonly fsyncSeconds: Histogram;
  readonly writeSeconds: Histogram;
  readonly writtenBytes: Counter;
  allowBlockingSync(): boolean;
}

/** Their exceptions are logged, since they say nothing about the disk: the log continues. */
export function guardedCallbacks(options: WalOptions): WalCallbacks {
  const { fsyncSeconds, writeSeconds, writtenBytes, allowBlockingSync, logger = noopLogger } = options;
  const guard = <T extends object>(callbacks: T, name: keyof T & string, option: string): T =>
    guardCallbacks(callbacks, [name], (error) =>
      logger.warn('a callback of the log threw an exception, which is ignored', { option, error: String(error) }),
    );
  const policy = guard({ allowBlockingSync }, 'allowBlockingSync', 'allowBlockingSync');
  return {
    fsyncSeconds: fsyncSeconds === undefined ? noopHistogram : guard(fsyncSeconds, 'observe', 'fsyncSeconds'),
    writeSeconds: writeSeconds === undefined ? noopHistogram : guard(writeSeconds, 'observe', 'writeSeconds'),
    writtenBytes: writtenBytes === undefined ? noopCounter : guard(writtenBytes, 'add', 'writtenBytes'),
    allowBlockingSync: () => policy.allowBlockingSync?.() === true,
  };
}
