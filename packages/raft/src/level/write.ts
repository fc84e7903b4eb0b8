/* The commands of a replicated database, and their byte form. */
import { ByteReader, ByteWriter } from '../node/encoding/bytes.js';

/** A key with its value; undefined if the key is absent, or to be deleted. */
export interface Pair {
  readonly key: Uint8Array;
  readonly value: Uint8Array | undefined;
}

/** Requires a key to be absent, to have a value, or with `true` to have any value. */
export interface Requirement {
  readonly key: Uint8Array;
  readonly value: Uint8Array | undefined | true;
}

/** Changes that are made together, if all requirements are met. */
export interface Write {
  readonly requirements: readonly Requirement[];
  readonly changes: readonly Pair[];
}

const FORMAT = 1;
const [ABSENT, VALUE, ANY] = [0, 1, 2];

export function encodeWrite({ requirements, changes }: Write): Uint8Array {
  const capacity = changes.reduce((sum, { key, value }) => sum + key.length + (value?.length ?? 0) + 8, 64);
  const to = new ByteWriter(capacity).byte(FORMAT);
  for (const list of [requirements, changes]) {
    to.number(list.length);
    for (const { key, value } of list) {
      to.bytes(key).byte(value === undefined ? ABSENT : value === true ? ANY : VALUE);
      if (value !== undefined && value !== true) to.bytes(value);
    }
  }
  return to.finish();
}

/** @throws Error if the bytes are no such command. It cannot be skipped: a member of a later release may understand it. */
export function decodeWrite(bytes: Uint8Array): Write {
  // Views of a Buffer cost more than those of a plain array.
  const from = new ByteReader(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length));
  const format = from.byte();
  if (format !== FORMAT) throw new Error(`the command has the format ${format}, which this release does not know`);
  const write = { requirements: readList(from), changes: readList(from) as readonly Pair[] };
  from.end();
  return write;
}

function readList(from: ByteReader): readonly Requirement[] {
  const list: Requirement[] = [];
  for (let count = from.number(); count > 0; count--) {
    const key = from.bytes();
    const kind = from.byte();
    list.push({ key, value: kind === ABSENT ? undefined : kind === ANY ? true : from.bytes() });
  }
  return list;
}
