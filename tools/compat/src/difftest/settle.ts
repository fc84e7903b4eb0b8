import { setTimeout as sleep } from 'node:timers/promises';
import type { RunState, ServerSession } from './server-session.js';
import { until } from './server-session.js';
import type { WatcherLog } from './watch-log.js';

/**
 * Waits until every watcher of a server has received all its events, so that both servers are in the same state before
 * the next operation (a compaction, a cancellation, the end).
 *
 * In etcd, a watcher that starts in the past is synced by a loop with an interval of 100 ms. If it has no events, this
 * is not observable, so the interval is waited for once.
 *
 * @returns a description of missing events; empty if all have arrived
 */
export async function settle(sides: readonly ServerSession[], standing: RunState): Promise<string[]> {
  await until(() => sides.every((side) => missing(side, standing).length === 0));
  const unproven = sides.flatMap((side) => watchersOf(side).filter(mayStillCatchUp));
  if (unproven.length > 0) {
    await sleep(250);
    for (const watcher of unproven) watcher.provenSynced = true;
  }
  return sides.flatMap((side) => missing(side, standing).map((what) => `${side.server.kind}: ${what}`));
}

function watchersOf(side: ServerSession): WatcherLog[] {
  return [...side.streams.values()].flatMap((stream) => stream.watchers);
}

function missing(side: ServerSession, standing: RunState): string[] {
  const master = side.allKeysWatch?.log;
  if (master === undefined) return [];
  const lacks: string[] = [];
  if (BigInt(master.lastRevision) < standing.current) {
    lacks.push(`the watch of everything has ${master.lastRevision} of ${standing.current}`);
  }
  for (const [slot, stream] of side.streams) {
    for (const [i, watcher] of stream.watchers.entries()) {
      if (watcher.ended || stream.ended !== undefined) continue;
      const name = `watcher ${i} of stream ${slot}`;
      if (watcher.live && watcher.start > 0n && watcher.start < watcher.compactedThen) {
        lacks.push(`${name} starts below the compaction and is not cancelled`);
      } else if (watcher.live && !master.hasReached(watcher)) lacks.push(`${name} lacks events`);
    }
  }
  return lacks;
}

function mayStillCatchUp(watcher: WatcherLog): boolean {
  const past = watcher.start > 0n && watcher.start <= BigInt(watcher.createdRevision);
  return watcher.live && past && !watcher.provenSynced && watcher.events.length === 0;
}
