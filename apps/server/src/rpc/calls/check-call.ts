import type { AnyMethodDefinition } from '@kontiki/proto';
import type { Counter } from '@kontiki/std';
import type { Availability } from '../../availability/availability.js';
import { rowOf } from '../../availability/method-table.js';
import { ServerError } from '../../errors.js';
import type { RpcMetrics } from '../diagnostics/metrics.js';
import type { Call } from '../service.js';

/**
 * Runs before a call is authorized, and throws the error that the client gets. If it cannot decide yet, it returns a
 * promise, which the call waits for.
 */
export type Check = (call: Call) => Promise<void> | undefined;

/** Asks whether the member serves the calls of a method, and counts them by the API version that the client sends. */
export function createCheck(availability: Availability, metrics: RpcMetrics, method: AnyMethodDefinition): Check {
  const row = rowOf(method.path);
  const kind = method.requestStream || method.responseStream ? 'stream' : 'unary';
  // Successive calls mostly have the same version, so the last counter is kept.
  let last: { readonly version: string | undefined; readonly counter: Counter } | undefined;
  const count = (call: Call): void => {
    const version = call.metadata('client-api-version');
    if (last === undefined || last.version !== version) {
      // The replacement character shows that the bytes were not UTF-8.
      if (version?.includes('\ufffd')) throw new ServerError('InvalidClientAPIVersion');
      last = { version, counter: metrics.clientRequests(kind, version ?? 'unknown') };
    }
    last.counter.add();
  };
  return (call) => availability.admit(row, call, count);
}
