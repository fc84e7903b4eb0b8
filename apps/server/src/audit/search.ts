import { expiryOf } from './expiry.js';
import { positionOf } from './hash-chain.js';
import type { KeyPolicy } from './keys.js';
import { type AuditLine, authorFilter, type LineFilter, textFilter, withoutLogins } from './line-filters.js';
import { readBackwards } from './read-backwards.js';

/** The result of searching one stretch of a member's log. */
export interface AuditPage {
  /** The matches, newest first. */
  lines: AuditLine[];
  /** The `cursor` for the older lines; absent if there are none. */
  next?: string;
  /** The time of the oldest line that was searched. */
  since?: string;
  /** Lines that were written, but whose file is deleted, moved or damaged. */
  missing: number;
  /** Lines that the member has deleted to keep the log within its total size. */
  expired: number;
  /** Lines that the member could not write. */
  lost: number;
  /** Calls that may have written more keys than they list. */
  truncated: number;
  /** Before each restart, the member may have crashed or run without an audit log. */
  restarts: number;
  keys: KeyPolicy;
}

/** Why a member was not searched. */
export interface AuditProblem {
  readonly problem: 'off' | 'busy' | 'invalid-time' | 'unreadable' | 'unreachable' | 'unsupported';
}

/**
 * Takes `text` or `revisions`, and optionally a `cursor`, the ISO times `since` and `before`, and `logins=false` to leave
 * out successful logins. Never rejects.
 */
export type AuditSearch = (query: URLSearchParams) => Promise<AuditPage | AuditProblem>;

interface SearchedLog {
  readonly path: string;
  readonly keys: KeyPolicy;
  /** Must be true only if the member's present data continues what that run had at that revision. */
  readonly isInHistory: (run: string, revision: number) => boolean;
  /** A file may expire during a search, which has then passed the place of the record. */
  readonly lastExpiredLine?: () => number;
}

interface PageQuery {
  readonly filter: LineFilter;
  readonly cursor: string;
  readonly sinceMs: number;
  readonly beforeMs: number;
}

/** A page ends with the chunk that reaches one of these limits. */
const MAX_SEARCHED_BYTES = 8 * 1024 * 1024;
const MAX_MATCHED_LENGTH = 128 * 1024;
const MAX_SEARCHES = 4;
/** Enough for the number and the hash at the end of a line. */
const SUFFIX_LENGTH = 90;

/** @param log  `undefined` if auditing is disabled */
export function createAuditSearch(log: SearchedLog | undefined): AuditSearch {
  let running = 0;
  return async (query) => {
    if (log === undefined) return { problem: 'off' };
    if (running === MAX_SEARCHES) return { problem: 'busy' };
    const sinceMs = query.get('since') ? Date.parse(query.get('since')!) : Number.NEGATIVE_INFINITY;
    const beforeMs = query.get('before') ? Date.parse(query.get('before')!) : Number.POSITIVE_INFINITY;
    if (Number.isNaN(sinceMs) || Number.isNaN(beforeMs)) return { problem: 'invalid-time' };
    running++;
    try {
      const revisions = query.get('revisions')?.split(',').map(Number);
      const matches = revisions ? authorFilter(revisions, log.isInHistory) : textFilter(query.get('text') ?? '');
      const filter = query.get('logins') === 'false' ? withoutLogins(matches) : matches;
      return await searchPage(log, { filter, cursor: query.get('cursor') ?? '', sinceMs, beforeMs });
    } catch {
      return { problem: 'unreadable' };
    } finally {
      running--;
    }
  };
}

async function searchPage(log: SearchedLog, { filter, cursor, sinceMs, beforeMs }: PageQuery): Promise<AuditPage> {
  const [, file, offset, cursorNumber = 0, cursorExpired = 0] = /^([\w-]+)\.(\d+)\.(\d+)\.(\d+)$/.exec(cursor) ?? [];
  const page: AuditPage = { lines: [], missing: 0, expired: 0, lost: 0, truncated: 0, restarts: 0, keys: log.keys };
  let [lastNumber, lastExpired, searchedBytes, matchedLength] = [Number(cursorNumber), Number(cursorExpired), 0, 0];
  const from = file === undefined ? undefined : { file, offset: Number(offset) };
  const hasRange = Number.isFinite(sinceMs) || Number.isFinite(beforeMs);
  for await (const { lines, bytes, ...place } of readBackwards(log.path, from)) {
    for (const text of lines) {
      const number = positionOf(text.slice(-SUFFIX_LENGTH))?.number;
      if (number === undefined) continue;
      page.missing += Math.max(0, lastNumber - number - 1);
      lastNumber = number;
      lastExpired ||= expiryOf(text)?.number ?? 0;
      try {
        noteCoverage(page, text, number);
        const atMs = hasRange ? Date.parse(page.since ?? '') : 0;
        if (atMs < sinceMs || atMs >= beforeMs) continue;
        const line = filter.select(text);
        if (line === undefined) continue;
        page.lines.push(line);
        matchedLength += text.length;
      } catch {
        // The line is damaged.
        page.missing++;
      }
    }
    if (filter.isDone?.() || Date.parse(page.since ?? '') < sinceMs) return page;
    searchedBytes += bytes;
    if (searchedBytes >= MAX_SEARCHED_BYTES || matchedLength >= MAX_MATCHED_LENGTH)
      return { ...page, next: `${place.file}.${place.offset}.${lastNumber}.${lastExpired}` };
  }
  const absent = Math.max(0, lastNumber - 1);
  const expired = Math.min(absent, log.lastExpiredLine?.() || lastExpired);
  return { ...page, expired, missing: page.missing + absent - expired };
}

/** Quotes within names and keys are escaped, so no client can imitate these patterns. */
function noteCoverage(page: AuditPage, text: string, number: number): void {
  const [, time, event, count] = /^\{"time":"([^"]*)"(?:,"event":"([^"]*)"(?:,"count":(\d+))?)?/.exec(text) ?? [];
  if (time !== undefined) page.since = time;
  if (event === 'lines were lost') page.lost += Number(count);
  if (event === 'begins' && number > 1) page.restarts++;
  // Release 0.2.0 listed only the first 20 ranges of a transaction.
  const isOldAndCut = text.includes(' more"]') && text.includes('"KV/Txn"') && !text.includes('"outcome":');
  if (isOldAndCut || text.includes('"omittedWrites":')) page.truncated++;
}
