/*
 * Describes the files of format 1 as index files would. That format has no polls: revisions stand in for their numbers,
 * and users are in full snapshots only. A file of changes has these frames beside its changes (numbers are big-endian):
 *
 *   header   format, 4 | whether it follows a gap, 1 | cluster id, 8 | first revision, 8
 *   lease    a leasepb.Lease, before the first event of the file that names it; TTL 0: it had ended already
 *   end      events, 8 | last revision, 8 | first and last time, 8 each | SHA-256 of the file up to this frame, 32
 *
 * A file whose name ends with `.open` has no end: its writer is running or was killed.
 */
import { type BackupError, damaged, isDamage, missing } from '../errors.js';
import { Scratch, type ScratchSpace } from '../storage/scratch.js';
import { readUpTo, type Storage, type StoredFile } from '../storage/storage.js';
import { isOpenFile, KIND, readEntries } from './changes-file.js';
import { parseDataName } from './file-names.js';
import { decodeFrame, frameBytes } from './frame.js';
import type { IndexRecord, Segment } from './index-record.js';
import type { Poll } from './poll.js';

export const FORMAT_1_CHAIN = 0;
const HEADER_BYTES = 21;
const END_BYTES = 64;

export interface Format1Files {
  /** In the order of their names. */
  readonly records: readonly IndexRecord[];
  readonly damage: readonly BackupError[];
  /** The last file of changes cannot be read, so nobody knows where the backup ends. */
  readonly isEndUnknown: boolean;
}

interface Summary {
  readonly followsGap: boolean;
  readonly lastRevision: number;
  readonly firstTimeMs: number;
  readonly lastTimeMs: number;
}

export async function readFormat1(
  storage: Storage,
  scratch: ScratchSpace,
  files: readonly StoredFile[],
  clusterId: string,
): Promise<Format1Files> {
  const records: IndexRecord[] = [];
  const damage: BackupError[] = [];
  let previous: Segment | undefined;
  let isEndUnknown = false;
  for (const { name, bytes } of files) {
    const parsed = parseDataName(name);
    if (parsed?.sequence !== 0) continue;
    const common = { sequence: 0, chain: FORMAT_1_CHAIN, clusterId, file: { name, bytes, sha256: '', recipients: [] } };
    if (parsed.kind === 'full') {
      records.push({ ...common, kind: 'full', at: pollAt(parsed.revision, parsed.timeMs) });
      continue;
    }
    try {
      const summary = await summarize(storage, scratch, { name, bytes }, parsed.revision);
      if (summary === undefined) continue;
      const before = previous?.to.revision === parsed.revision - 1 ? previous.to : undefined;
      if (previous !== undefined && before === undefined && !summary.followsGap) {
        damage.push(missing(`changes-${String(previous.to.revision + 1).padStart(16, '0')}`));
      }
      const from = before ?? pollAt(parsed.revision - 1, Math.min(parsed.timeMs, summary.firstTimeMs));
      const to = pollAt(summary.lastRevision, summary.lastTimeMs);
      previous = { ...common, kind: 'changes', from, to, earliestMs: from.timeMs, latestMs: to.timeMs, replaces: [] };
      records.push(previous);
      isEndUnknown = false;
    } catch (error) {
      if (!isDamage(error)) throw error;
      damage.push(error);
      previous = undefined;
      isEndUnknown = true;
    }
  }
  return { records, damage, isEndUnknown };
}

function pollAt(revision: number, timeMs: number): Poll {
  return { number: revision, revision, timeMs, keysHash: '', usersHash: '', raftIndex: 0, processes: [] };
}

/** @returns undefined for an open file without changes */
async function summarize(
  storage: Storage,
  space: ScratchSpace,
  { name, bytes }: StoredFile,
  firstRevision: number,
): Promise<Summary | undefined> {
  const readFrame = async (start: number, kind: number, bodyBytes: number): Promise<Buffer> => {
    const isInside = start >= 0 && start < bytes;
    const frame = isInside ? decodeFrame(await readUpTo(storage.read(name, start), frameBytes(bodyBytes))) : undefined;
    if (frame?.kind === kind && frame.body.length === bodyBytes) return Buffer.from(frame.body);
    throw damaged(name, `its ${kind === KIND.header ? 'header' : 'end'} cannot be read`);
  };
  if (isOpenFile(name) && bytes <= frameBytes(HEADER_BYTES)) return undefined;
  const header = await readFrame(0, KIND.header, HEADER_BYTES);
  if (header.readBigUInt64BE(13) !== BigInt(firstRevision)) throw damaged(name, 'it begins at another revision');
  const followsGap = header[4] === 1;
  if (!isOpenFile(name)) {
    const end = await readFrame(bytes - frameBytes(END_BYTES), KIND.end, END_BYTES);
    const number = (i: number): number => Number(end.readBigUInt64BE(8 * i));
    return { followsGap, lastRevision: number(1), firstTimeMs: number(2), lastTimeMs: number(3) };
  }
  await using scratch = await Scratch.create(space);
  let summary: Summary | undefined;
  for await (const entry of readEntries(name, await scratch.append(storage.read(name)), firstRevision - 1)) {
    if (entry.kind !== 'changes') continue;
    const { revision, timeMs } = entry;
    summary = { followsGap, lastRevision: revision, firstTimeMs: summary?.firstTimeMs ?? timeMs, lastTimeMs: timeMs };
  }
  return summary;
}
