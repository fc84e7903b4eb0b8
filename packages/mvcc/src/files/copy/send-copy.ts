import type { Clock, File } from '@kontiki/std';
import { corruptFile } from '../../errors.js';
import { TimeSlicer } from '../../time-slicer.js';
import type { ReadView } from '../reading/read-view.js';
import { type CopiedFile, copiedFiles, copiedNames } from './copied-files.js';
import {
  type CopiedPart,
  type CopyDependencies,
  encodeRecord,
  type FileStart,
  hexDigest,
  LIST,
  READ_BYTES,
  START,
} from './format.js';
import { FrameChecker } from './frame-checker.js';

const NOTHING = new Uint8Array(0);

/** See `streamCopy`. */
export async function* sendCopy(
  view: ReadView,
  parts: readonly CopiedPart[],
  dependencies: CopyDependencies & { readonly clock: Clock },
): AsyncGenerator<Uint8Array, void, undefined> {
  const { fileSystem, checksum, createHash, clock } = dependencies;
  const buffer = new Uint8Array(READ_BYTES);
  const partsByName = new Map(parts.map((part) => [part.name, part]));
  yield encodeRecord(LIST, copiedNames(view), checksum);
  for await (const copied of copiedFiles(view, checksum, new TimeSlicer(clock))) {
    const { name, storedBytes, sizeBytes } = copied;
    const path = `${view.directory}/${name}`;
    const file = storedBytes > 0 ? await fileSystem.open(path, 'read') : undefined;
    try {
      const part = partsByName.get(name);
      let start: FileStart = { sizeBytes };
      if (part !== undefined && part.bytes <= sizeBytes) {
        const hash = createHash();
        for await (const chunk of read(copied, file, buffer, 0, part.bytes)) {
          hash.update(chunk);
          yield NOTHING;
        }
        if (hexDigest(hash) === part.hash) start = { sizeBytes, kept: part };
      }
      yield encodeRecord(START, start, checksum);
      const frames = new FrameChecker(checksum, start.kept?.bytes);
      for await (const chunk of read(copied, file, buffer, frames.validBytes, sizeBytes)) {
        if (!frames.add(chunk)) break;
        yield chunk;
      }
      if (frames.validBytes < sizeBytes) throw corruptFile(path, `is damaged at byte ${frames.validBytes}`);
    } finally {
      await file?.close();
    }
  }
}

/** Reads a range of a copied file. All chunks are in `buffer`. */
async function* read(
  { storedBytes, tail }: CopiedFile,
  file: File | undefined,
  buffer: Uint8Array,
  from: number,
  to: number,
): AsyncGenerator<Uint8Array> {
  for (let position = from; position < to; position += buffer.length) {
    const chunk = buffer.subarray(0, Math.min(buffer.length, to - position));
    const stored = chunk.subarray(0, Math.max(0, storedBytes - position));
    if (stored.length > 0 && (await file!.read(stored, position)) < stored.length) {
      throw corruptFile(file!.path, `has less than ${storedBytes} bytes`);
    }
    let at = storedBytes - position;
    for (const frames of tail) {
      if (at >= chunk.length) break;
      if (at + frames.length > 0) chunk.set(frames.subarray(Math.max(0, -at), chunk.length - at), Math.max(0, at));
      at += frames.length;
    }
    yield chunk;
  }
}
