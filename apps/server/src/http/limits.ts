import { type HttpHandler, onlyGet } from '@kontiki/daemon/http';
import type { ClientLimit } from '../config/client-limits.js';

/** `/limits`: the limits that clients can reach, as JSON, by the names of the flags that raise them. */
export function limitsHandler(limits: readonly ClientLimit[]): HttpHandler {
  const shown = limits.map(({ name, value = null, error = null }) => [name, { value, error }]);
  const body = JSON.stringify(Object.fromEntries(shown));
  return onlyGet(() => ({ status: 200, headers: { 'Content-Type': 'application/json' }, body }));
}
