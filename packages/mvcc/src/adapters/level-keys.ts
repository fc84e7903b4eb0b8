/* The keys of the records of a store; level-records.ts describes their values. */
import { viewOf } from '@kontiki/std';

/** The first byte of each kind of key. */
export const CHECKSUMS = 0x02;
export const FORMAT = 0x66;
export const NEXT_ORDINAL = 0x6e;
export const VERSION = 0x76;
export const HEADERS = 0x68;
export const BOUNDARY = 0x75;
export const TABLE = 0x65;
export const ROW = 0x74;
export const INDEX = 0x69;

export type HistoryKind = typeof VERSION | typeof HEADERS;

export type LevelOperation =
  | { readonly type: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: Uint8Array };

/** A record costs more time than its bytes do. But a drop rewrites its whole page. */
export const PAGE_ORDINALS = 16;

/** @returns the first ordinal of its page */
export function pageOf(ordinal: number): number {
  return ordinal - (ordinal % PAGE_ORDINALS);
}

/** For the keys below: the buffer of a small array is allocated outside the heap when a view of it is made. */
const ordinalBytes = new Uint8Array(8);
const ordinalView = viewOf(ordinalBytes);

export function ordinalKey(kind: HistoryKind | typeof CHECKSUMS, ordinal: number): Uint8Array {
  const key = new Uint8Array(9);
  key[0] = kind;
  ordinalView.setFloat64(0, ordinal);
  key.set(ordinalBytes, 1);
  return key;
}

/** @returns NaN if the key has none */
export function ordinalOf(key: Uint8Array): number {
  if (key.length !== 9) return Number.NaN;
  for (let i = 0; i < 8; i++) ordinalBytes[i] = key[i + 1]!;
  return ordinalView.getFloat64(0);
}
