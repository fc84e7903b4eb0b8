/*
 * Finds a whole state in files that are from different moments, for a caller whose log has the changes since.
 *
 * - A copy was put back over the directory. Its last segment has no footer, although files with higher numbers remain beside it. Those are of
 *   a later time, or of another history, so that segment is the last one.
 * - A copy was made while the backend was written to. It lacks files that were created after the directory had been listed: the next segment, or
 *   a rewritten one. The last commit that needs none of them counts.
 */
import { toLatin1 } from '@kontiki/std';
import { MvccError } from '../../errors.js';
import { FOOTER, FRAME_HEADER_BYTES } from '../format/frame.js';
import { uint32At, uint64At } from '../format/numbers.js';
import { FOOTER_POINTER_BYTES } from '../format/segment-footer.js';
import { parseSegmentName, printSegmentName, type SegmentName } from '../format/segment-name.js';
import { type BackendLocation, pathIn } from '../location.js';
import { OpenFiles } from './open-files.js';
import { closeInspection, findLeftovers, type Inspection, inspect, openComplete } from './recovery.js';

/** Must say whether the caller has all changes that were made after the commit with these rows. */
export type CanReplay = (rows: { get(table: string, key: Uint8Array): Uint8Array | undefined }) => boolean;

/** Segments that are tried as the last one if files are missing. Each is read completely. */
const MAX_ATTEMPTS = 4;

/** Like `inspect`, but the result may be an earlier state that `canReplay` accepts. */
export async function inspectForReplay(location: BackendLocation, canReplay: CanReplay): Promise<Inspection> {
  const { fileSystem, directory } = location;
  const names = (await fileSystem.exists(directory)) ? await fileSystem.list(directory) : [];
  const segments = names.flatMap((name) => parseSegmentName(name) ?? []).sort((a, b) => a.last - b.last);
  const appended = segments.filter(({ rewrites }) => rewrites === 0);
  for (const name of appended) {
    if (name.last === segments.at(-1)!.last || (await endsWithFooter(location, name))) continue;
    const found = await inspectUpTo(location, names, name, canReplay);
    if (found === undefined) continue;
    // A complete file may have remains behind its footer.
    if (found.history?.last.isComplete === false) return found;
    await closeInspection(found);
  }
  try {
    return await inspect(location, true);
  } catch (error) {
    if (!isCorrupt(error)) throw error;
    for (const name of appended.slice(-MAX_ATTEMPTS).reverse()) {
      const found = await inspectUpTo(location, names, name, canReplay);
      if (found !== undefined) return found;
    }
    throw error;
  }
}

/** @returns undefined if there is no acceptable state with this last segment */
async function inspectUpTo(
  location: BackendLocation,
  names: readonly string[],
  name: SegmentName,
  canReplay: CanReplay,
): Promise<Inspection | undefined> {
  const files = new OpenFiles(location);
  try {
    const last = await files.readLast(name, undefined, (manifest) =>
      manifest.every((entry) => names.includes(printSegmentName(entry.name))),
    );
    if (last !== undefined && canReplay({ get: (table, key) => last.tables.get(table)?.get(toLatin1(key)) })) {
      const complete = await openComplete(location, names, last, files);
      const leftovers = await findLeftovers(location, names, [...complete.map((one) => one.name), name]);
      return { leftovers, history: { complete, last, predecessor: undefined }, isEarlier: true };
    }
  } catch (error) {
    await files.close();
    if (!isCorrupt(error)) throw error;
  }
  await files.close();
  return undefined;
}

/** Reads a few bytes only, and no checksum. */
async function endsWithFooter(location: BackendLocation, name: SegmentName): Promise<boolean> {
  const file = await location.fileSystem.open(pathIn(location, printSegmentName(name)), 'read');
  try {
    const size = await file.size();
    if (size < FOOTER_POINTER_BYTES) return false;
    const bytes = new Uint8Array(FRAME_HEADER_BYTES);
    await file.read(bytes, size - FOOTER_POINTER_BYTES);
    const position = uint64At(bytes, 0);
    if (position + FRAME_HEADER_BYTES > size) return false;
    await file.read(bytes, position);
    return bytes[8] === FOOTER && position + FRAME_HEADER_BYTES + uint32At(bytes, 4) === size;
  } finally {
    await file.close();
  }
}

function isCorrupt(error: unknown): boolean {
  return error instanceof MvccError && error.code === 'CORRUPT';
}
