import { apply, groupBy, type State, type Violation } from '../check/index.js';
import type { ClientsEvidence, HoldInterval, Stall } from './evidence.js';

/**
 * The key that lock holders write while they hold the lock: that of the recorded lock; its values begin with the
 * fencing token.
 */
export const recordOf = (queue: string): string => `record/${queue}`;

/**
 * A client relies on a key no longer than the cluster keeps it; there are no more holders at a time than permits;
 * fencing tokens increase; and writes on condition that the lock is held are only made by its holder.
 */
export function checkLocks(evidence: ClientsEvidence): Violation[] {
  return [...heldTooLong(evidence), ...tooMany(evidence), ...tokensFell(evidence), ...wroteOutOfTurn(evidence)];
}

/** For a process that was stalled, the order of what arrived and what expired meanwhile is unknown. */
function isExcused(stalls: readonly Stall[], fromMs: number, toMs: number): boolean {
  return stalls.some((stall) => stall.fromMs <= toMs && stall.toMs >= fromMs);
}

function heldTooLong({ log, receivedMs, holds, stalls, base }: ClientsEvidence): Violation[] {
  const byKey = groupBy(holds, ({ key }) => key);
  const state: State = new Map(base.entries);
  return log.flatMap(({ revision, changes }) => {
    const received = receivedMs.get(revision) ?? Number.POSITIVE_INFINITY;
    const late = changes.flatMap((change) => {
      if (change.type === 'put') return [];
      const created = state.get(change.key)?.createRevision;
      return (byKey.get(change.key) ?? []).filter(
        (each) => each.revision === created && each.toMs > received && !isExcused(stalls, received, each.toMs),
      );
    });
    apply(state, changes);
    return late.map((each) => ({
      rule: 'held too long',
      text: `${print(each)}: gone at revision ${revision}, received ${(each.toMs - received).toFixed(1)} ms before it was given up`,
    }));
  });
}

function tooMany({ holds, stalls }: ClientsEvidence): Violation[] {
  return turns(holds).flatMap(({ permits, all }) =>
    all.flatMap((one) => {
      const others = all.filter(
        (other) =>
          other !== one &&
          (other.fromMs < one.fromMs || (other.fromMs === one.fromMs && other.revision < one.revision)) &&
          other.toMs > one.fromMs &&
          !isExcused(stalls, one.fromMs, other.toMs),
      );
      if (others.length < permits) return [];
      return [{ rule: 'too many at a time', text: `${print(one)}, beside ${others.map(print).join(' and ')}` }];
    }),
  );
}

function tokensFell({ holds }: ClientsEvidence): Violation[] {
  return turns(holds).flatMap(({ permits, all }) => {
    if (permits > 1) return [];
    const ordered = [...all].sort((a, b) => a.fromMs - b.fromMs);
    return ordered.flatMap((one, at) => {
      const before = ordered[at - 1];
      if (before === undefined || before.revision < one.revision) return [];
      return [{ rule: 'token fell', text: `${print(one)}, after ${print(before)}` }];
    });
  });
}

function wroteOutOfTurn({ base, log, holds }: ClientsEvidence): Violation[] {
  const queues = new Map(turns(holds).map((queue) => [recordOf(queue.name), queue]));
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

function turns(holds: readonly HoldInterval[]): { name: string; permits: number; all: readonly HoldInterval[] }[] {
  const lined = holds.filter(({ queue }) => queue !== undefined);
  return [...groupBy(lined, ({ queue }) => queue!.name)].map(([name, all]) => ({
    name,
    permits: all[0]!.queue!.permits,
    all,
  }));
}

function print({ by, key, revision }: HoldInterval): string {
  return `${by} with ${key} of ${revision}`;
}
