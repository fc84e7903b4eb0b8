import type { Catalog } from './catalog.js';
import { type Break, findBreaks } from './histories.js';
import { findRecoveryWindows, type RevisionRange, rangesOf } from './restorable.js';

export interface ListedSnapshot {
  readonly name: string;
  readonly chain: number;
  readonly revision: number;
  readonly timeMs: number;
  readonly bytes: number;
}

/** What a backup has, for `backup list`. */
export interface BackupListing {
  /** Of the last chain, hexadecimal. */
  readonly clusterId: string;
  readonly ranges: readonly RevisionRange[];
  /** Revisions whose users are not known. */
  readonly keysOnly: readonly RevisionRange[];
  /** Revisions between two ranges of which nothing can be restored. */
  readonly gaps: readonly RevisionRange[];
  /** Where the cluster was restored or replaced, each from the last revision before to the first one after. */
  readonly newHistories: readonly RevisionRange[];
  readonly fulls: readonly ListedSnapshot[];
  /** Whether the file with the last changes cannot be read. */
  readonly isEndUnknown: boolean;
  /** Of all files. */
  readonly bytes: number;
}

export function listBackup(catalog: Catalog): BackupListing {
  const windows = findRecoveryWindows(catalog);
  const { restorable, keysOnly } = rangesOf(windows);
  const breaks = findBreaks(catalog);
  const ofKind = (wanted: Break['kind']): readonly RevisionRange[] =>
    breaks.flatMap(({ kind, ...range }) => (kind === wanted ? range : []));
  return {
    clusterId: catalog.records.at(-1)?.clusterId ?? '0',
    isEndUnknown: catalog.isEndUnknown,
    ranges: restorable,
    keysOnly,
    gaps: ofKind('gap'),
    newHistories: ofKind('new history'),
    fulls: windows
      .flatMap(({ fulls }) => fulls)
      .map(({ chain, at: { revision, timeMs }, file: { name, bytes } }) => ({ name, chain, revision, timeMs, bytes })),
    bytes: catalog.files.reduce((sum, { bytes }) => sum + bytes, 0),
  };
}

/** A line of a listing. */
export type ListedItem =
  | ({ readonly kind: 'restorable' | 'keys only' | 'gap' } & RevisionRange)
  | ({ readonly kind: 'full snapshot' } & ListedSnapshot);

/** In the order of chains and revisions. */
export function itemsOf({ ranges, keysOnly, gaps, fulls }: BackupListing): readonly ListedItem[] {
  const items: ListedItem[] = [
    ...ranges.map((range) => ({ kind: 'restorable' as const, ...range })),
    ...keysOnly.map((range) => ({ kind: 'keys only' as const, ...range })),
    ...gaps.map((range) => ({ kind: 'gap' as const, ...range })),
    ...fulls.map((full) => ({ kind: 'full snapshot' as const, ...full })),
  ];
  const revisionOf = (item: ListedItem): number => ('revision' in item ? item.revision : item.firstRevision);
  return items.sort((a, b) => a.chain - b.chain || revisionOf(a) - revisionOf(b));
}
