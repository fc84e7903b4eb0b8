/**
 * An exclusive lock on a folder among processes of one host, any of which can end at any time.
 *
 *   LOCK.7                   a Unix socket: while its process accepts connections, it owns the folder
 *   LOCK.8                   created by the next owner, after LOCK.7 had stopped accepting connections
 *   LOCK.4be0a1c2d3e4.new    the socket of a claimant, under a unique name
 *
 * The kernel closes the sockets of a process however it ends, so there are no stale locks and no process ids that could be
 * reused. The highest number counts. An owner removes it when it releases the folder; after a crash it remains, and the next
 * owner uses the next number.
 *
 * Two claimants that read the folder before and after a release would create different numbers. So only one process at a time
 * may change the numbers: it announces itself with its own name, then reads the folder, and withdraws if it finds the name of
 * another running process. Of two that overlap, at least the later one finds the other. A name that does not listen yet may be
 * removed as that of a dead process; a number is a hard link to that name, so its claimant then has to start again.
 *
 * Earlier releases announce themselves in the same way, but neither withdraw nor remove the highest number. An owner that
 * releases the folder is announced too, so no number disappears while one of them and a claimant of this kind overlap.
 */
export interface LockDirectoryPort {
  /** The claimant's own name, whose socket is already listening. */
  readonly ownName: string;
  /** The names in the folder. Names that are added or removed during the call may be missing; all others must be included. */
  names(): Promise<readonly string[]>;
  /**
   * Creates `name` atomically as a hard link to {@link ownName}.
   * @returns `taken` if `name` exists, `gone` if the own name does not
   */
  link(name: string): Promise<'linked' | 'taken' | 'gone'>;
  /** No effect if the name does not exist. */
  remove(name: string): Promise<void>;
  /** Whether a running process listens on the socket; false if the name does not exist. */
  answers(name: string): Promise<boolean>;
}

const NUMBER = /^LOCK\.([1-9][0-9]*)$/;
const TEMPORARY_NAME = /^LOCK\.[0-9a-z]+\.new$/;

/**
 * Claims the folder. An owner remains the owner until it calls {@link vacate} or closes its socket. The claimant must remove its
 * own name afterwards.
 *
 * @returns the name of the owner's number; `taken` if the folder has an owner; `again` if another process is claiming or
 *   releasing it: call again with another name, after a random time
 */
export async function claim(directory: LockDirectoryPort): Promise<{ readonly name: string } | 'taken' | 'again'> {
  const isAlone = await hasNoRival(directory);
  const stale = numbers(await directory.names());
  const highest = Math.max(0, ...stale);
  if (highest > 0 && (await directory.answers(`LOCK.${highest}`))) return 'taken';
  const name = `LOCK.${highest + 1}`;
  if (!isAlone || (await directory.link(name)) !== 'linked') return 'again';
  // A claimant of an earlier release that has come since may be about to create one of the lower numbers again.
  if (await hasNoRival(directory)) for (const number of stale) await directory.remove(`LOCK.${number}`);
  return { name };
}

/**
 * Removes all numbers, that of the owner last. The caller must be the owner, with an own name for its socket, and must remove that
 * name and close the socket afterwards.
 *
 * @returns false if another process is claiming the folder; the caller is still the owner then
 */
export async function vacate(directory: LockDirectoryPort): Promise<boolean> {
  if (!(await hasNoRival(directory))) return false;
  for (const number of numbers(await directory.names()).sort((a, b) => a - b)) await directory.remove(`LOCK.${number}`);
  return true;
}

/** Whether the folder has an owner. Changes nothing. */
export async function isOwned(directory: Pick<LockDirectoryPort, 'names' | 'answers'>): Promise<boolean> {
  const highest = Math.max(0, ...numbers(await directory.names()));
  return highest > 0 && directory.answers(`LOCK.${highest}`);
}

/** Whether no other running process has announced itself. Removes the names of dead ones. */
async function hasNoRival(directory: LockDirectoryPort): Promise<boolean> {
  for (const name of await directory.names()) {
    if (!TEMPORARY_NAME.test(name) || name === directory.ownName) continue;
    if (await directory.answers(name)) return false;
    await directory.remove(name);
  }
  return true;
}

function numbers(names: readonly string[]): number[] {
  return names.flatMap((name) => NUMBER.exec(name)?.slice(1).map(Number) ?? []);
}
