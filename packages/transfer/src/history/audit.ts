/** A call in the audit log. */
export interface AuditLine {
  readonly number: number;
  readonly time: string;
  readonly method?: string;
  readonly user?: string;
  readonly from?: string;
  readonly result?: string;
  readonly outcome?: 'changed' | 'unchanged' | 'unknown';
  readonly succeeded?: boolean;
  readonly revision?: number;
  readonly target?: Readonly<Record<string, unknown>>;
  readonly keys?: readonly string[];
  /** Present if the line counts the repetitions of a refused call. */
  readonly repeats?: number;
}

export const LOGIN_METHOD = 'Auth/Authenticate';

/** The reasons why a searched stretch of a log may lack calls. Each is a count. */
export const GAPS = ['missing', 'lost', 'truncated', 'restarts'] as const;

/** A response of `audit-search.json`, or the sum of several. */
interface AuditPage extends Readonly<Partial<Record<(typeof GAPS)[number], number>>> {
  readonly lines?: readonly AuditLine[];
  readonly next?: string | undefined;
  readonly since?: string;
  /** Only the last page has any. */
  readonly expired?: number;
  readonly keys?: 'plain' | 'hashed' | 'off';
  readonly problem?: 'off' | 'busy' | 'unreadable' | 'unreachable' | 'unsupported' | undefined;
}

/** How far the search of one member has got. It has ended if `next` is undefined. */
export interface MemberSearch extends AuditPage {
  readonly id: string;
  readonly name: string;
  readonly lines: readonly AuditLine[];
}

/** The endpoints of a member below `/console/`. */
export interface ConsoleFiles {
  /** Must return the parsed JSON, and reject unless the member has answered with it. */
  file<Content>(name: string, signal?: AbortSignal): Promise<Content>;
}

type Query = Readonly<Record<'text' | 'since' | 'before' | 'logins', string>> | { readonly revisions: string };

/** One step of a search ends at either limit. */
const MAX_PAGES = 32;
const ENOUGH_LINES = 200;

/** A search for each member, before its first step. */
export async function startSearches(source: ConsoleFiles, signal: AbortSignal): Promise<readonly MemberSearch[]> {
  const members = await source.file<Readonly<Record<string, { readonly name: string }>>>('members.json', signal);
  return Object.entries(members)
    .map(([id, { name }]) => ({ id, name: name || id, lines: [], next: '' }))
    .sort((a, b) => a.name.localeCompare(b.name));
}

/** Searches older lines of a member. After a problem, it tries the same lines again. @throws the errors of the source */
export async function continueSearch(
  source: ConsoleFiles,
  start: MemberSearch,
  query: Query,
  signal: AbortSignal,
): Promise<MemberSearch> {
  let search = start;
  for (let pages = 0; search.next !== undefined && pages < MAX_PAGES; pages++) {
    const params = new URLSearchParams({ ...query, member: search.id, cursor: search.next });
    const page = await source.file<AuditPage>(`audit-search.json?${params}`, signal);
    const { problem, next, lines = [] } = page;
    if (problem !== undefined) return { ...search, problem };
    const gaps = Object.fromEntries(GAPS.map((gap) => [gap, (search[gap] ?? 0) + (page[gap] ?? 0)]));
    search = { ...search, ...page, ...gaps, problem, next, lines: [...search.lines, ...lines] };
    if (search.lines.length - start.lines.length >= ENOUGH_LINES) break;
  }
  return search;
}

export interface Authors {
  /** The calls that made the revisions, as far as exactly one is known. */
  readonly lines: readonly AuditLine[];
  /** Whether a member keeps no audit log. */
  readonly lacksLog: boolean;
}

/** Searches the audit logs of all members for revisions. */
export async function readAuthors(
  source: ConsoleFiles,
  revisions: readonly number[],
  signal: AbortSignal,
): Promise<Authors> {
  const query = { revisions: revisions.join() };
  const started = await startSearches(source, signal);
  const searches = await Promise.all(started.map((each) => continueSearch(source, each, query, signal)));
  const all = searches.flatMap(({ lines }) => lines);
  const lines = all.filter((line) => !all.some((other) => other !== line && other.revision === line.revision));
  return { lines, lacksLog: searches.some(({ problem }) => problem === 'off') };
}
