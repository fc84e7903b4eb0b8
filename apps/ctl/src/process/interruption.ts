import type { Host } from './host.js';

/** A signal that aborts when the user ends the program. `stop`: from then on that ends it at once. */
export function interruption(host: Host): { readonly signal: AbortSignal; readonly stop: () => void } {
  const controller = new AbortController();
  const stop = host.onInterrupt(() => controller.abort());
  return { signal: controller.signal, stop };
}
