import { apply, type State, type Violation } from '../check/index.js';
import type { ClientsEvidence, HoldInterval, Stall } from './evidence.js';

/**
 * The key that lock holders write while they hold the lock: that of the recorded lock; its values begin with the
 * fencing token.
 */
export const recordOf = (line: string): string => `record/${line}`;

/**
 * A client relies on a key no longer than the cluster keeps it; there are no more holders at a time than permits;
 * fencing tokens increase; and writes on condition that the lock is held are only made by its holder.
 */
export function checkLocks(evidence: ClientsEvidence): Violation[] {
  return [...reliedTooLong(evidence), ...tooMany(evidence), ...tokensFell(evidence), ...wroteOutOfTurn(evidence)];
}

/** For a process that was stalled, the order of what arrived and what expired meanwhile is unknown. */
export function isExcused(stalls: readonly Stall[], fromMs: number, toMs: number): boolean {
  return stalls.some((stall) => stall.fromMs <= toMs && stall.toMs >= fromMs);
}

function reliedTooLong({ log, heardMs, reliances, stalls, base }: ClientsEvidence): Violation[] {
  const byKey = grouped(reliances, ({ key }) => key);
  const state: State = new Map(base.entries);
  return log.flatMap(({ revision, changes }) => {
    const heard = heardMs.get(revision) ?? Number.POSITIVE_INFINITY;
    const late = changes.flatMap((change) => {
      if (change.type === 'put') return [];
      const created = state.get(change.key)?.createRevision;
      return (byKey.get(change.key) ?? []).filter(
        (each) => each.revision === created && each.toMs > heard && !isExcused(stalls, heard, each.toMs),
      );
    });
    apply(state, changes);
    return late.map((each) => ({
      rule: 'relied too long',
      text: `${print(each)}: gone at revision ${revision}, heard ${(each.toMs - heard).toFixed(1)} ms before it was given up`,
    }));
  });
}

function tooMany({ reliances, stalls }: ClientsEvidence): Violation[] {
  return turns(reliances).flatMap(({ permits, all }) =>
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

function tokensFell({ reliances }: ClientsEvidence): Violation[] {
  return turns(reliances).flatMap(({ permits, all }) => {
    if (permits > 1) return [];
    const ordered = [...all].sort((a, b) => a.fromMs - b.fromMs);
    return ordered.flatMap((one, at) => {
      const before = ordered[at - 1];
      if (before === undefined || before.revision < one.revision) return [];
      return [{ rule: 'token fell', text: `${print(one)}, after ${print(before)}` }];
    });
  });
}

function wroteOutOfTurn({ base, log, reliances }: ClientsEvidence): Violation[] {
  const lines = new Map(turns(reliances).map((line) => [recordOf(line.name), line]));
  const state: State = new Map(base.entries);
  const violations: Violation[] = [];
  for (const { revision, changes } of log) {
    for (const change of changes) {
      const line = lines.get(change.key);
      if (line === undefined || change.type === 'delete') continue;
      const token = Number.parseInt(change.entry.value, 10);
      const waiting = [...state].filter(([key]) => key.startsWith(`${line.name}/`));
      const first = waiting.map(([, { createRevision }]) => createRevision).sort((a, b) => a - b);
      if (first.slice(0, line.permits).includes(token)) continue;
      const text = `${line.name}: ${change.entry.value} at ${revision}, when it was the turn of ${first.slice(0, line.permits).join(', ')}`;
      violations.push({ rule: 'wrote out of turn', text });
    }
    apply(state, changes);
  }
  return violations;
}

function turns(reliances: readonly HoldInterval[]): { name: string; permits: number; all: readonly HoldInterval[] }[] {
  const lined = reliances.filter(({ line }) => line !== undefined);
  return [...grouped(lined, ({ line }) => line!.name)].map(([name, all]) => ({
    name,
    permits: all[0]!.line!.permits,
    all,
  }));
}

function grouped<T>(items: readonly T[], nameOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const group = groups.get(nameOf(item));
    if (group === undefined) groups.set(nameOf(item), [item]);
    else group.push(item);
  }
  return groups;
}

function print({ by, key, revision }: HoldInterval): string {
  return `${by} with ${key} of ${revision}`;
}
