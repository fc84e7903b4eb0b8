/**
 * An exclusive lock on a directory that several hosts can access, based on files only: for file systems on which Unix sockets work
 * within one host only, or not at all.
 *
 *   LOCK.7.beat   changed by its owner every second
 *   LOCK.8.beat   created by the next owner, after LOCK.7.beat had not changed for {@link PATIENCE_MS}
 *
 * The highest number counts. An owner removes its file when it releases the directory, so two claimants may create different
 * numbers. Therefore each reads the directory again after it has created its file, and gives up if there is a higher number, or a
 * lower one whose owner is alive. Of two claimants, at least the later one finds the other.
 *
 * This guarantees a single owner as long as the changes of an owner are visible to others within {@link PATIENCE_MS}. An owner
 * that was suspended for longer, or disconnected from the file system, may have been replaced; it detects that with its next
 * beat and must stop immediately. Writes before that moment can corrupt data, which only fencing in the storage could prevent.
 */

/** Interval at which an owner changes its file. */
export const BEAT_MS = 1000;
/** Time without a change after which an owner is considered dead. */
export const PATIENCE_MS = 5000;

/** `missing`: there is no such file, or not any more. */
export type BeatState = 'alive' | 'dead' | 'missing';

export interface HeartbeatDirectory {
  /** The names in the directory. */
  names(): Promise<readonly string[]>;
  /** Creates a file. @returns false if it exists */
  create(name: string, text: string): Promise<boolean>;
  /** The state of the owner of a file. May take {@link PATIENCE_MS}. */
  watch(name: string): Promise<BeatState>;
  /** No effect if the file does not exist. */
  remove(name: string): Promise<void>;
}

const NUMBER = /^LOCK\.([1-9][0-9]*)\.beat$/;

export function beatName(number: number): string {
  return `LOCK.${number}.beat`;
}

export function highestBeat(names: readonly string[]): number {
  return Math.max(0, ...names.map((name) => Number(NUMBER.exec(name)?.[1] ?? 0)));
}

/**
 * Claims the directory. The owner must then change its file every {@link BEAT_MS}, and remove it on release.
 * @returns the number of the owner; undefined if there is another live owner
 */
export async function claimByHeartbeat(directory: HeartbeatDirectory, text: string): Promise<number | undefined> {
  for (;;) {
    const highest = highestBeat(await directory.names());
    if (highest > 0 && (await directory.watch(beatName(highest))) === 'alive') return undefined;
    const ownNumber = highest + 1;
    if (!(await directory.create(beatName(ownNumber), text))) continue;
    const names = await directory.names();
    const isHighest = highestBeat(names) === ownNumber;
    if (isHighest && (await removeLower(directory, names, ownNumber))) return ownNumber;
    await directory.remove(beatName(ownNumber));
    if (isHighest) return undefined;
  }
}

/** Removes the files with lower numbers. @returns false, and removes nothing, if one of them has a live owner */
async function removeLower(
  directory: HeartbeatDirectory,
  names: readonly string[],
  ownNumber: number,
): Promise<boolean> {
  const dead: string[] = [];
  for (const name of names) {
    const number = highestBeat([name]);
    if (number === 0 || number >= ownNumber) continue;
    const state = await directory.watch(name);
    if (state === 'alive') return false;
    // Another claimant may create a missing one at any time.
    if (state === 'dead') dead.push(name);
  }
  for (const name of dead) await directory.remove(name);
  return true;
}
