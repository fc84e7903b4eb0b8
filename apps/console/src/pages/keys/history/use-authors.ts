import { type AuditLine, readAuthors } from '@kontiki/transfer';
import { useEffect, useState } from 'preact/hooks';
import { useSession } from '../../../session/session.js';

/** A member writes the line of a call a moment after others can see the change. */
const DELAY_MS = 400;
/** Of one lookup, which has them in its URL. */
const MAX_REVISIONS = 200;

export interface Authors {
  /** An entry for each revision that was looked up; its value is `undefined` if the author is unknown. */
  readonly calls: ReadonlyMap<number, AuditLine | undefined>;
  /** Whether a member keeps no audit log. */
  readonly lacksLog: boolean;
}

/** Looks up who wrote revisions, if the user may read the audit log. */
export function useAuthors(revisions: readonly number[]): Authors {
  const session = useSession();
  const { gateway, rights } = session;
  const { isRoot } = rights.value;
  const [authors, setAuthors] = useState<ReadonlyMap<number, AuditLine | undefined>>(new Map());
  const [lacksLog, setLacksLog] = useState(false);
  const isNeeded = isRoot && revisions.some((revision) => !authors.has(revision));
  // Revisions that arrive during a lookup wait for the next one.
  useEffect(() => {
    if (!isNeeded) return;
    const closed = new AbortController();
    const timer = setTimeout(async () => {
      const wanted = revisions.filter((revision) => !authors.has(revision)).slice(0, MAX_REVISIONS);
      // After an error, the authors are shown as unknown.
      const found = await readAuthors(gateway, wanted, closed.signal).catch(() => undefined);
      const lines = found?.lines ?? [];
      if (found !== undefined) setLacksLog(found.lacksLog);
      session.addAuditedTimes(lines.map(({ revision, time }) => [revision!, Date.parse(time)]));
      const authorOf = (revision: number) => authors.get(revision) ?? lines.find((line) => line.revision === revision);
      const known = [...revisions.filter((revision) => authors.has(revision)), ...wanted];
      if (!closed.signal.aborted) setAuthors(new Map(known.map((revision) => [revision, authorOf(revision)])));
    }, DELAY_MS);
    return () => {
      clearTimeout(timer);
      closed.abort();
    };
  }, [gateway, isNeeded, authors]);
  return { calls: isRoot ? authors : new Map(), lacksLog };
}
