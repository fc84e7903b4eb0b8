import { BinaryReader } from '@kontiki/proto';
import { RangeResponseTag, ResponseHeaderTag } from '@kontiki/proto/tags';

/** Reads a ResponseHeader. @returns its revision */
export function readRevision(reader: BinaryReader): number {
  const outer = reader.enter(reader.length());
  let revision = 0;
  while (reader.pos < reader.end) {
    const tag = reader.tag();
    if (tag === ResponseHeaderTag.revision) revision = reader.int64Number();
    else reader.skip(tag);
  }
  reader.leave(outer);
  return revision;
}

/** The fields of a ResponseHeader that identify a state. 0 if absent. */
export interface Header {
  readonly clusterId: bigint;
  readonly revision: number;
}

/** The header of an encoded response, which is the same first field in all. */
export function headerOf(message: Uint8Array): Header {
  const reader = new BinaryReader(message);
  let clusterId = 0n;
  let revision = 0;
  if (reader.pos < reader.end && reader.tag() === RangeResponseTag.header) {
    reader.enter(reader.length());
    while (reader.pos < reader.end) {
      const tag = reader.tag();
      if (tag === ResponseHeaderTag.revision) revision = reader.int64Number();
      else if (tag === ResponseHeaderTag.clusterId) clusterId = reader.uint64();
      else reader.skip(tag);
    }
  }
  return { clusterId, revision };
}
