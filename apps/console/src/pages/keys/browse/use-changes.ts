import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useSession } from '../../../session/session.js';

/** Counts the reasons to read keys again. */
export interface Changes {
  /** What the user did or asked for. */
  readonly own: number;
  /** New revisions. */
  readonly noticed: number;
}

const CHECK_MS = 1500;
const MAX_REST_MS = 30_000;

/**
 * Notices changes by the revision of the member. A watch would send the page every value that anybody writes.
 * @param isFollowing  false for an earlier revision, which does not change
 * @returns the counts, and a function that counts an own change
 */
export function useChanges(isFollowing: boolean): [Changes, () => void] {
  const session = useSession();
  const [changes, setChanges] = useState<Changes>({ own: 0, noticed: 0 });
  useEffect(() => {
    if (!isFollowing) return;
    // The first check counts as a change: it is not known at which revision the keys were read.
    let known = 0;
    const check = async (): Promise<void> => {
      if (document.hidden) return;
      const { newest } = await session.readRevisions();
      // Without a leader there is no new revision, but the keys are to be confirmed when there is one again.
      if (newest === known && !session.keys.isOutdated.peek()) return;
      known = newest;
      setChanges(({ own, noticed }) => ({ own, noticed: noticed + 1 }));
    };
    // If the member does not respond, the shell says so. What could not be read meanwhile is read when it is back.
    const timer = setInterval(() => check().catch(() => (known = 0)), CHECK_MS);
    return () => clearInterval(timer);
  }, [session, isFollowing]);
  const own = changes.own + session.actions.endings.value + session.rightsChanges.value;
  const all = useMemo(() => ({ own, noticed: changes.noticed }), [own, changes.noticed]);
  return [all, () => setChanges(({ own, noticed }) => ({ own: own + 1, noticed }))];
}

/**
 * Reads at once, and again after changes, one read at a time. Before it follows the changes of others it rests for a
 * multiple of the time that the last read took, so an open page takes a small share of a busy member.
 * @param read  must not reject
 */
export function useFollowing(read: () => Promise<void>, { own, noticed }: Changes, restFactor: number): void {
  const state = useRef({ read, own, isDue: false, isUrgent: false, isRunning: false, endRest: () => {} }).current;
  state.read = read;
  const run = async (): Promise<void> => {
    state.isRunning = true;
    while (state.isDue) {
      state.isDue = state.isUrgent = false;
      const startedMs = performance.now();
      await state.read();
      if (state.isUrgent) continue;
      await new Promise<void>((resolve) => {
        state.endRest = resolve;
        setTimeout(resolve, Math.min(restFactor * (performance.now() - startedMs), MAX_REST_MS));
      });
    }
    state.isRunning = false;
  };
  // Not after the first frame: the keys are what everybody waits for.
  useLayoutEffect(() => {
    state.isDue = true;
    state.isUrgent ||= own !== state.own;
    state.own = own;
    if (state.isUrgent) state.endRest();
    if (!state.isRunning) void run();
    return () => {
      state.isDue = false;
    };
  }, [own, noticed]);
}
