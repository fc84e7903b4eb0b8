/** One file of a log. */
export interface Segment {
  /** Consecutive numbers in the order of the files. */
  readonly sequence: number;
  /** The caller's position of its first record (etcd: the raft index). Can be lower than that of the previous segment. */
  readonly position: number;
  readonly name: string;
}

/** The end of the names of segments, unless the options have another. */
export const SUFFIX = '.wal';

const hex = (value: number): string => value.toString(16).padStart(16, '0');

export function makeSegment(sequence: number, position: number, suffix: string = SUFFIX): Segment {
  return { sequence, position, name: `${hex(sequence)}-${hex(position)}${suffix}` };
}

const NAME = /^([0-9a-f]{16})-([0-9a-f]{16})(.*)$/;

/** @returns undefined if it is not the name of a segment with this suffix */
export function parseSegmentWith(suffix: string, name: string): Segment | undefined {
  const match = NAME.exec(name);
  if (match === null || match[3] !== suffix) return undefined;
  const sequence = Number.parseInt(match[1]!, 16);
  const position = Number.parseInt(match[2]!, 16);
  if (!Number.isSafeInteger(sequence) || !Number.isSafeInteger(position)) return undefined;
  return { sequence, position, name };
}

/** Suffix of incomplete files and folders, which are not part of the log. */
export const UNFINISHED = '.tmp';

/**
 * Index of the first segment that is needed to read from `position` on: the last one whose position is not higher. Positions can
 * decrease when a raft log overwrites its tail; records at or after `position` in older segments are then overwritten too.
 *
 * @returns -1 if the oldest segment starts later
 */
export function segmentOf(segments: readonly Segment[], position: number): number {
  return segments.findLastIndex((segment) => segment.position <= position);
}
