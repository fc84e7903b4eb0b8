import { checkHistory, checkWatches, type Violation } from '../check/index.js';
import { checkCounters } from './check-counters.js';
import { checkLocks, recordOf } from './check-locks.js';
import { type ClientsEvidence, WRITTEN } from './evidence.js';

/** Returns all violations of the client's guarantees that the evidence shows. */
export function checkClients(evidence: ClientsEvidence): Violation[] {
  return [
    ...checkWritesAndViews(evidence),
    ...checkProclamations(evidence),
    ...checkCounters(evidence),
    ...checkLocks(evidence),
    ...checkGaps(evidence),
    ...checkWatches(evidence.log, evidence.watches),
  ];
}

/** The history explains every write and view, and no view is older than its minimum revision. */
function checkWritesAndViews({ base, log, end, attempts, views }: ClientsEvidence): Violation[] {
  const serializable = [{ by: 'the last read', prefix: '', ...end }, ...views].map((view) => ({
    ...view,
    single: false,
    // A lease that expires after the end of the interval moves a replica on.
    revision: Math.min(view.revision, end.revision),
  }));
  const isRecorded = (key: string): boolean => key.startsWith(WRITTEN) || key.startsWith(recordOf(''));
  return [
    ...checkHistory({ base, log, attempts, reads: [], serializable, snapshots: [] }, isRecorded),
    ...views
      .filter(({ revision, atLeast }) => revision < atLeast)
      .map(({ by, revision, atLeast }) => ({
        rule: 'old view',
        text: `${by}: is of ${revision}, ${atLeast} was known`,
      })),
  ];
}

function checkProclamations({ log, proclamations }: ClientsEvidence): Violation[] {
  const changes = log.flatMap((commit) => commit.changes);
  const puts = new Set(changes.map((change) => change.type === 'put' && `${change.key}=${change.entry.value}`));
  return proclamations
    .filter(({ key, value }) => !puts.has(`${key}=${value}`))
    .map(({ key, value }) => ({ rule: 'lost', text: `${key}=${value} was proclaimed, and is not in the history` }));
}

/** A watch only reports a gap if there is one. */
function checkGaps({ gaps }: ClientsEvidence): Violation[] {
  return gaps.flatMap(({ by, next, compactRevision, requestedCompaction }) => {
    const isTrue =
      next <= requestedCompaction &&
      (compactRevision === undefined || (next <= compactRevision && compactRevision <= requestedCompaction));
    if (isTrue) return [];
    const text = `${by}: wanted ${next}, was told that ${compactRevision} is the oldest; compacted was up to ${requestedCompaction}`;
    return [{ rule: 'compacted', text }];
  });
}
