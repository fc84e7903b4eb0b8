/*
 * Segments are numbered in the order of their creation. A rewritten one has the numbers of those it replaces:
 *
 *   00000007.kvs                 the seventh
 *   00000002-00000006.3.kvs      replaces the second to the sixth; the third rewrite of one of them
 *
 * A file gets its name when it is durable. The manifest of the last segment lists the valid ones. Files of releases without manifests: of
 * two with the same number, the one with more rewrites is valid.
 */
const SUFFIX = '.kvs';
const TEMPORARY = '.tmp';
const PATTERN = /^(\d{8,})(?:-(\d{8,})\.(\d+))?\.kvs$/;

export interface SegmentName {
  readonly first: number;
  readonly last: number;
  readonly rewrites: number;
}

export function printSegmentName({ first, last, rewrites }: SegmentName): string {
  const digits = (number: number): string => String(number).padStart(8, '0');
  return rewrites === 0 ? digits(first) + SUFFIX : `${digits(first)}-${digits(last)}.${rewrites}${SUFFIX}`;
}

export function parseSegmentName(name: string): SegmentName | undefined {
  const [, first, last, rewrites] = PATTERN.exec(name) ?? [];
  if (first === undefined) return undefined;
  return { first: Number(first), last: Number(last ?? first), rewrites: Number(rewrites ?? 0) };
}

export function temporaryName(name: string): string {
  return name + TEMPORARY;
}

export function isTemporaryName(name: string): boolean {
  return name.endsWith(SUFFIX + TEMPORARY);
}

/** @returns the segments that no other one replaces, in order */
export function currentSegments(names: readonly string[]): readonly SegmentName[] {
  const found = names.flatMap((name) => parseSegmentName(name) ?? []);
  const replaced = (one: SegmentName): boolean =>
    found.some(({ first, last, rewrites }) => first <= one.first && last >= one.last && rewrites > one.rewrites);
  return found.filter((one) => !replaced(one)).sort((a, b) => a.first - b.first);
}
