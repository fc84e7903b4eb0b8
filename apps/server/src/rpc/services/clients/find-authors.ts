import { hexId } from '@kontiki/cluster';
import { RpcError } from '@kontiki/daemon/grpc';
import { errors, type kontiki } from '@kontiki/proto';
import { type AuditLine, timeMsOf } from '../../../audit/line-filters.js';
import type { AuditPage, AuditProblem } from '../../../audit/search.js';

/** Must search the audit log of the query's `member`, and return an `AuditPage` or an `AuditProblem` as JSON. */
export type SearchAudit = (query: URLSearchParams) => Promise<string>;

const MAX_REVISIONS = 200;
/** Of the log of each member. Older calls count as unknown. */
const MAX_PAGES = 32;

/** Searches the audit logs of members for the calls that made revisions. A log that cannot be read adds none. */
export async function findAuthors(
  search: SearchAudit,
  memberIds: readonly bigint[],
  revisions: readonly bigint[],
): Promise<Omit<kontiki.AuthorsResponse, 'header'>> {
  if (revisions.length > MAX_REVISIONS)
    throw new RpcError(errors.GrpcCode.InvalidArgument, `too many revisions: ask for at most ${MAX_REVISIONS} at once`);
  const lines: AuditLine[] = [];
  let lacksLog = false;
  const searchMember = async (id: bigint): Promise<void> => {
    for (let pages = 0, cursor: string | undefined = ''; cursor !== undefined && pages < MAX_PAGES; pages++) {
      const query: URLSearchParams = new URLSearchParams({ member: hexId(id), revisions: revisions.join(), cursor });
      const page = JSON.parse(await search(query)) as Partial<AuditPage & AuditProblem>;
      lacksLog ||= page.problem === 'off';
      lines.push(...(page.lines ?? []));
      cursor = page.next;
    }
  };
  if (revisions.length > 0) await Promise.all(memberIds.map(searchMember));
  const authors = lines
    .filter((line) => !lines.some((other) => other !== line && other.revision === line.revision))
    .map((line) => ({
      revision: line.revision ?? 0,
      user: line.user ?? '',
      address: line.from ?? '',
      timeMs: timeMsOf(line),
    }));
  return { authors, lacksLog };
}
