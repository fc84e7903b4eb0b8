import type { Flags } from '../../command-line/flag.js';
import { prefixEnd } from '../../formats/prefix-end.js';
import { toBytes } from '../../formats/text.js';
import { badArguments } from '../../process/exit.js';

export interface KeyRange {
  readonly key: Uint8Array;
  /** Empty: the key alone; `\0`: everything from it on. */
  readonly rangeEnd: Uint8Array;
}

const NUL = Uint8Array.of(0);
const NONE = new Uint8Array();

/** @throws Exit when the flags contradict each other */
export function checkRangeFlags(flags: Flags): void {
  if (flags.isOn('prefix') && flags.isOn('from-key')) {
    throw badArguments('`--prefix` and `--from-key` cannot be set at the same time, choose one');
  }
}

/** The keys of `<key> [range_end]` with `--prefix` and `--from-key`. @throws Exit when both say where the range ends */
export function keyRange([key = '', rangeEnd]: readonly string[], flags: Flags): KeyRange {
  const isPrefix = flags.isOn('prefix');
  const isFromKey = flags.isOn('from-key');
  if (rangeEnd !== undefined && (isPrefix || isFromKey)) {
    throw badArguments('too many arguments, only accept one argument when `--prefix` or `--from-key` is set');
  }
  const first = toBytes(key);
  if (!isPrefix && !isFromKey) return { key: first, rangeEnd: rangeEnd === undefined ? NONE : toBytes(rangeEnd) };
  if (first.length === 0) return { key: NUL, rangeEnd: NUL };
  return { key: first, rangeEnd: isPrefix ? prefixEnd(first) : NUL };
}
