import type { WatchStream, WatchStreamsOptions } from '@kontiki/rules';
import { lackOfMemory } from '../../../admission/errors.js';
import type { UserGate } from '../../../admission/quotas/user-gate.js';
import type { Parts } from '../../../member-parts.js';
import type { StreamCall } from '../../service.js';
import type { WatcherOwners } from '../clients/watcher-owners.js';

/** So many watchers a member accepts even at its memory budget, if their keys are no longer than this. */
const FREE_WATCHERS = { count: 1000, keyBytes: 1024 };

/** Decides on new watchers, and attributes them and their streams to users. */
export function watchAdmission(
  { store, memory, holdings }: Parts<'store' | 'memory' | 'holdings'>,
  users: UserGate,
  owners: WatcherOwners,
  onFutureStart: (startRevision: number, remote: string) => void,
): Pick<WatchStreamsOptions, 'refusal' | 'accounting'> {
  const attributed = new WeakSet<WatchStream>();
  const userOf = (stream: WatchStream): string | undefined =>
    holdings.isEnabled ? (stream as StreamCall<never, never>).admission.by?.user : undefined;
  return {
    refusal({ key, rangeEnd }, stream) {
      const excess = users.watchRefusal(userOf(stream));
      if (excess !== undefined) return excess.message;
      const { count, keyBytes } = FREE_WATCHERS;
      if (store.watchStatus.watchers < count && Math.max(key.length, rangeEnd.length) <= keyBytes) return;
      return memory?.limitsClients ? lackOfMemory(memory).message : undefined;
    },
    accounting: {
      opened(watcher, stream, request, sender) {
        const { key, rangeEnd, startRevision } = request;
        owners.add(watcher, request, sender);
        if (startRevision > store.revision + 1) onFutureStart(startRevision, (stream as StreamCall<never, never>).peer);
        const user = userOf(stream);
        if (user === undefined) return;
        holdings.addWatcher(watcher, user, key.length + rangeEnd.length);
        if (attributed.has(stream)) return;
        attributed.add(stream);
        (stream as StreamCall<never, never>).stream?.onEnd(holdings.addStream(user)!);
      },
      closed(watcher) {
        owners.remove(watcher);
        holdings.removeWatcher(watcher);
      },
    },
  };
}
