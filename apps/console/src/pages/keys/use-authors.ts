import { useEffect, useState } from 'preact/hooks';
import { type AuditLine, readAuthors } from '../../api/audit.js';
import { useSession } from '../../session/session.js';

/** A member writes the line of a call a moment after others can see the change. */
const DELAY_MS = 400;

/**
 * Looks up who wrote revisions, if the user may read the audit log.
 * @returns an entry for each revision that was looked up; its value is `undefined` if the author is unknown
 */
export function useAuthors(revisions: readonly number[]): ReadonlyMap<number, AuditLine | undefined> {
  const session = useSession();
  const { gateway, rights } = session;
  const { isRoot } = rights.value;
  const [authors, setAuthors] = useState<ReadonlyMap<number, AuditLine | undefined>>(new Map());
  const isNeeded = isRoot && revisions.some((revision) => !authors.has(revision));
  // Revisions that arrive during a lookup wait for the next one.
  useEffect(() => {
    if (!isNeeded) return;
    const closed = new AbortController();
    const timer = setTimeout(async () => {
      const wanted = revisions.filter((revision) => !authors.has(revision));
      // After an error, the authors are shown as unknown.
      const lines = await readAuthors(gateway, wanted, closed.signal).catch(() => []);
      session.addAuditedTimes(lines.map(({ revision, time }) => [revision!, Date.parse(time)]));
      const authorOf = (revision: number) => authors.get(revision) ?? lines.find((line) => line.revision === revision);
      if (!closed.signal.aborted) setAuthors(new Map(revisions.map((revision) => [revision, authorOf(revision)])));
    }, DELAY_MS);
    return () => {
      clearTimeout(timer);
      closed.abort();
    };
  }, [gateway, isNeeded, authors]);
  return isRoot ? authors : new Map();
}
