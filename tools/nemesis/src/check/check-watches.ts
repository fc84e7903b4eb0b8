import { checkWatch, type WatchEvent, type WatchTrace } from '@kontiki/sim';
import type { Commit, Violation } from './evidence.js';
import { type Change, printChange, revisionOf } from './store.js';

/** Compares what watchers received with the history, by the checker of `@kontiki/sim`. */
export function checkWatches(log: readonly Commit[], traces: readonly WatchTrace[]): Violation[] {
  const commits = log.map(({ revision, changes }) => ({ revision, events: changes.map(eventOf) }));
  return traces.flatMap((trace) => checkWatch(commits, trace));
}

export function eventOf(change: Change): WatchEvent {
  return { revision: revisionOf(change), key: change.key, text: printChange(change) };
}
