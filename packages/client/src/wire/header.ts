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

/** The revision of an encoded response; 0 without a header, which is the same first field in all. */
export function revisionOf(message: Uint8Array): number {
  const reader = new BinaryReader(message);
  return reader.pos < reader.end && reader.tag() === RangeResponseTag.header ? readRevision(reader) : 0;
}
