import { checkWatch } from '@kontiki/sim';
import { apply, type Commit, type Entry, printEntry, type State, type Violation } from '../check/index.js';
import { eventOf } from '../load/watcher.js';
import { checkCounters } from './check-counters.js';
import { checkLocks } from './check-locks.js';
import { checkWrites } from './check-writes.js';
import type { ClientsEvidence } from './evidence.js';

/** Returns all violations of the client's guarantees that the evidence shows. */
export function checkClients(evidence: ClientsEvidence): Violation[] {
  const commits = evidence.log.map(({ revision, changes }) => ({ revision, events: changes.map(eventOf) }));
  return [
    ...checkWrites(evidence),
    ...checkCounters(evidence),
    ...checkLocks(evidence),
    ...checkViews(evidence),
    ...checkGaps(evidence),
    ...evidence.watches.flatMap((trace) => checkWatch(commits, trace)),
  ];
}

/** Each view is the state at its revision, which is at least its minimum revision. */
export function checkViews({ base, log, end, views }: ClientsEvidence): Violation[] {
  const violations: Violation[] = [];
  const all = [
    { by: 'the log itself', prefix: '', revision: end.revision, atLeast: 0, entries: printed(end.entries) },
    ...views,
  ].sort((a, b) => a.revision - b.revision);
  const state: State = new Map(base.entries);
  const next = cursor(log);
  for (const { by, prefix, revision, atLeast, entries } of all) {
    if (revision < atLeast)
      violations.push({ rule: 'old view', text: `${by}: is of ${revision}, ${atLeast} was known` });
    // A view from the previous interval that is older than this one cannot be checked any more.
    if (revision < base.revision) continue;
    for (const { changes } of next(revision)) apply(state, changes);
    const expected = printed(new Map([...state].filter(([key]) => key.startsWith(prefix))));
    const wrong = [...new Set([...expected.keys(), ...entries.keys()])].filter(
      (key) => expected.get(key) !== entries.get(key),
    );
    for (const key of wrong.slice(0, 3)) {
      const text = `${by}: ${key} at ${revision} is ${expected.get(key)}, shown was ${entries.get(key)}`;
      violations.push({ rule: 'view', text });
    }
  }
  return violations;
}

/** A watch only reports a gap if there is one. */
export function checkGaps({ gaps }: ClientsEvidence): Violation[] {
  return gaps.flatMap(({ by, next, compactRevision, asked }) => {
    const isTrue =
      next <= asked && (compactRevision === undefined || (next <= compactRevision && compactRevision <= asked));
    if (isTrue) return [];
    const text = `${by}: wanted ${next}, was told that ${compactRevision} is the oldest; compacted was up to ${asked}`;
    return [{ rule: 'compacted', text }];
  });
}

/** An entry as text, in the form used by views. */
export function printed(entries: ReadonlyMap<string, Entry>): Map<string, string> {
  return new Map([...entries].map(([key, entry]) => [key, printEntry(entry)]));
}

/** Returns the commits up to a revision that it has not returned before. */
function cursor(log: readonly Commit[]): (revision: number) => readonly Commit[] {
  let at = 0;
  return (revision) => {
    const from = at;
    while ((log[at]?.revision ?? Number.POSITIVE_INFINITY) <= revision) at++;
    return log.slice(from, at);
  };
}
