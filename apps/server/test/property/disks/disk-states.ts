/** Captures the data of a member: as a snapshot, as files, or as an interruption leaves it. */
import { SeededRandom, toLatin1 } from '@kontiki/std';
import type { MemoryFileSystem, Operation } from '@kontiki/std/testing';
import type { LocalMember } from '../../../src/member/local-member.js';

/** The bytes of a snapshot of a running member. */
export async function exportSnapshot(member: LocalMember): Promise<Uint8Array> {
  const { chunks, release } = await member.snapshots.export();
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks) parts.push(new Uint8Array(chunk));
  await release();
  return new Uint8Array(Buffer.concat(parts));
}

export function photograph(disk: MemoryFileSystem): string[] {
  return disk.paths().map((path) => `${path} ${toLatin1(disk.contents(path))}`);
}

export const INTERRUPTIONS = ['kill', 'power cut'] as const;

/** Between two of these, all operations leave the same names behind. */
const CHANGES: readonly Operation['kind'][] = ['makeDirectory', 'rename', 'remove', 'syncDirectory', 'datasync'];
/** What operators choose, and may make a link or a mount point. */
const CHOSEN = /^\/(data|data\/member|data\/member\/(snap|wal)|log)\/*$/;

/**
 * Runs `work` until the change of the disk with this number, counted from 1.
 * The disk refuses to rename or remove a directory that operators choose.
 * @returns the disk after the interruption; undefined if the work ended before it
 */
export async function interrupt(
  disk: MemoryFileSystem,
  how: (typeof INTERRUPTIONS)[number],
  end: number,
  work: () => Promise<unknown>,
): Promise<MemoryFileSystem | undefined> {
  let left: MemoryFileSystem | undefined;
  let changes = 0;
  disk.before = ({ kind, path }) => {
    if ((kind === 'rename' || kind === 'remove') && CHOSEN.test(path)) {
      throw Object.assign(new Error(`EBUSY: ${kind} '${path}'`), { code: 'EBUSY' });
    }
    if (!CHANGES.includes(kind) || ++changes !== end) return;
    left = how === 'kill' ? disk.restart() : disk.powerCut(new SeededRandom(end), 'any');
  };
  await work().catch((error: unknown) => {
    if (left === undefined) throw error;
  });
  disk.before = () => {};
  return left;
}
