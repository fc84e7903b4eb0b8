import { mismatches } from './answer.js';
import type { Difference } from './compare.js';
import type { ServerSession } from './server-session.js';

/** Compares what the watchers of both servers have received. */
export function compareWatches([left, right]: readonly [ServerSession, ServerSession]): Difference | undefined {
  const all = mismatches(left.allKeysWatch?.log.trees ?? [], right.allKeysWatch?.log.trees ?? [], 'events');
  if (all.length > 0) return { what: 'the watch of everything differs', mismatches: all };
  for (const [slot, stream] of left.streams) {
    const other = right.streams.get(slot);
    for (const [i, watcher] of stream.watchers.entries()) {
      const what = `watcher ${i} of stream ${slot}`;
      const twin = other?.watchers[i];
      const found = [
        ...mismatches(watcher.controls, twin?.controls, 'controls'),
        ...mismatches(watcher.events, twin?.events, 'events'),
        ...mismatches(watcher.faults, twin?.faults, 'faults'),
        ...mismatches(watcher.responses, twin?.responses, 'responses'),
      ];
      if (found.length > 0) return { what: `${what} differs`, mismatches: found };
      if (watcher.faults.length > 0) {
        return { what: `${what}: ${watcher.faults.join('; ')} (both servers)`, mismatches: [] };
      }
    }
    const found = [
      ...mismatches(stream.faults, other?.faults, 'faults'),
      ...mismatches(stream.ended?.details, other?.ended?.details, 'ended'),
    ];
    if (found.length > 0) return { what: `stream ${slot} differs`, mismatches: found };
  }
  return undefined;
}
