import { apply, type State, type Violation } from '../check/index.js';
import { checkHolds, type ObservedHold } from '../locks/check-holds.js';
import type { ClientsEvidence } from './evidence.js';

/**
 * The key that lock holders write while they hold the lock: that of the recorded lock; its values begin with the
 * fencing token.
 */
export const recordOf = (queue: string): string => `record/${queue}`;

/** The rules of {@link checkHolds}, and that writes on condition that a lock is held are only made by its holder. */
export function checkLocks(evidence: ClientsEvidence): Violation[] {
  return [...checkHolds(observedHolds(evidence), evidence.stalls), ...wroteOutOfTurn(evidence)];
}

function observedHolds({ log, receivedMs, holds, base }: ClientsEvidence): ObservedHold[] {
  const state: State = new Map(base.entries);
  const goneMs = new Map<string, number | undefined>();
  for (const { revision, changes } of log) {
    for (const { type, key } of changes) {
      if (type === 'delete') goneMs.set(`${state.get(key)?.createRevision} ${key}`, receivedMs.get(revision));
    }
    apply(state, changes);
  }
  return holds.map((hold) => ({
    ...hold,
    goneMs: goneMs.get(`${hold.revision} ${hold.key}`) ?? Number.POSITIVE_INFINITY,
  }));
}

function wroteOutOfTurn({ base, log, holds }: ClientsEvidence): Violation[] {
  const queues = new Map(holds.flatMap(({ queue }) => queue ?? []).map((queue) => [recordOf(queue.name), queue]));
  const state: State = new Map(base.entries);
  const violations: Violation[] = [];
  for (const { revision, changes } of log) {
    for (const change of changes) {
      const queue = queues.get(change.key);
      if (queue === undefined || change.type === 'delete') continue;
      const token = Number.parseInt(change.entry.value, 10);
      const waiting = [...state].filter(([key]) => key.startsWith(`${queue.name}/`));
      const first = waiting.map(([, { createRevision }]) => createRevision).sort((a, b) => a - b);
      if (first.slice(0, queue.permits).includes(token)) continue;
      const text = `${queue.name}: ${change.entry.value} at ${revision}, when it was the turn of ${first.slice(0, queue.permits).join(', ')}`;
      violations.push({ rule: 'wrote out of turn', text });
    }
    apply(state, changes);
  }
  return violations;
}
