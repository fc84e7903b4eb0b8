import type { Violation } from '../check/index.js';
import type { ClientsEvidence, SeenWrite } from './evidence.js';

/** The prefix of keys that are only written by a {@link SeenWrite}. */
export const WRITTEN = 'w/';

/**
 * An acknowledged write is in the history, once, complete and at its revision; a refused one is not; one of unknown
 * outcome may be, also later. There are no other changes.
 */
export function checkWrites({ log, writes }: ClientsEvidence): Violation[] {
  const violations: Violation[] = [];
  const report = (rule: string, write: SeenWrite, text: string): void => {
    violations.push({ rule, text: `${print(write)}: ${text}` });
  };
  const found = revisionsOfValues(log);
  const deleted = deletions(log);
  const known = new Set<string>();
  for (const write of writes) {
    const { puts, deletes, outcome } = write;
    const places = puts.map(({ key, value }) => found.get(`${key}=${value}`) ?? []);
    for (const { key, value } of puts) known.add(`${key}=${value}`);
    if (places.some((revisions) => revisions.length > 1) && write.isRepeated !== true) {
      report('written twice', write, `at ${places.flat().join(' and ')}`);
    }
    const revisions = new Set(places.map((each) => each[0]));
    if (revisions.size > 1) report('torn', write, `its parts are at ${[...revisions].join(', ')}`);
    const [revision] = puts.length > 0 ? revisions : [outcome.kind === 'acked' ? outcome.revision : undefined];
    if (outcome.kind === 'refused' && revision !== undefined) {
      report('refused, but done', write, `${outcome.code}, and it is there at ${revision}`);
    }
    if (outcome.kind === 'acked') {
      if (revision === undefined) report('lost', write, 'it is not there');
      else if (outcome.revision !== undefined && outcome.revision !== revision) {
        report('wrong revision', write, `it is at ${revision}`);
      }
    }
    if (revision === undefined) continue;
    for (const key of deletes) {
      const isDeleted = deleted.get(key)?.delete(revision) === true;
      // Whether the key existed is only known if there was a response.
      if (!isDeleted && outcome.kind === 'acked') report('lost', write, `${key} is not deleted at ${revision}`);
    }
  }
  for (const put of found.keys()) {
    if (put.startsWith(WRITTEN) && !known.has(put))
      violations.push({ rule: 'no owner', text: `nobody has put ${put}` });
  }
  return [...violations, ...unowned(deleted, writes)];
}

/** Each deletion that was not acknowledged must belong to a write of unknown outcome. */
function unowned(deleted: ReadonlyMap<string, ReadonlySet<number>>, writes: readonly SeenWrite[]): Violation[] {
  const open = new Map<string, number>();
  for (const { puts, deletes, outcome } of writes) {
    if (outcome.kind !== 'unknown' || puts.length > 0) continue;
    for (const key of deletes) open.set(key, (open.get(key) ?? 0) + 1);
  }
  return [...deleted].flatMap(([key, revisions]) => {
    if (!key.startsWith(WRITTEN) || revisions.size <= (open.get(key) ?? 0)) return [];
    return [{ rule: 'no owner', text: `${key} was deleted at ${[...revisions].join(', ')}, and not by its owner` }];
  });
}

function revisionsOfValues(log: ClientsEvidence['log']): Map<string, number[]> {
  const found = new Map<string, number[]>();
  for (const { revision, changes } of log) {
    for (const change of changes) {
      if (change.type === 'delete') continue;
      const put = `${change.key}=${change.entry.value}`;
      const revisions = found.get(put);
      if (revisions === undefined) found.set(put, [revision]);
      else revisions.push(revision);
    }
  }
  return found;
}

function deletions(log: ClientsEvidence['log']): Map<string, Set<number>> {
  const deleted = new Map<string, Set<number>>();
  for (const { revision, changes } of log) {
    for (const { type, key } of changes) {
      if (type === 'delete') deleted.set(key, (deleted.get(key) ?? new Set()).add(revision));
    }
  }
  return deleted;
}

function print({ puts, deletes, outcome }: SeenWrite): string {
  const what = [...puts.map(({ key, value }) => `put ${key}=${value}`), ...deletes.map((key) => `delete ${key}`)];
  const revision = outcome.kind === 'acked' && outcome.revision !== undefined ? ` at ${outcome.revision}` : '';
  return `${what.join(', ')} (${outcome.kind}${revision})`;
}
