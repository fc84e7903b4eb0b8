/*
 * What proves that a file which the member has open is lost to its next start.
 */
import { stat, statfs } from 'node:fs/promises';

export interface FileIdentity {
  readonly device: bigint;
  readonly inode: bigint;
  /** The number of its names. */
  readonly links: number;
}

/** What a path leads to. */
export type NamedFile = 'missing' | (FileIdentity & { readonly hasStableInodes: boolean });

export interface FileEvidence {
  /** Whether the system has reported a name for this file before. Some file systems never do. */
  readonly hadLinks: boolean;
  readonly isWritable: boolean;
  readonly open: FileIdentity;
  readonly named: NamedFile;
}

/** Linux's numbers of ext4, xfs, btrfs, zfs, f2fs, tmpfs and overlayfs. Network and FUSE drivers may renumber an open file. */
const STABLE_INODES: ReadonlySet<number> = new Set([
  0xef53, 0x58465342, 0x9123683e, 0x2fc12fc1, 0xf2f52010, 0x01021994, 0x794c7630,
]);

/** The open file and its path must agree on a loss. @returns `undefined` without proof, as for a file that was only renamed */
export function lossOf({ hadLinks, isWritable, open, named }: FileEvidence): 'deleted' | 'replaced' | undefined {
  const isUnlinked = hadLinks && open.links === 0;
  if (named === 'missing') return isUnlinked ? 'deleted' : undefined;
  if (named.inode === open.inode || named.links === 0) return undefined;
  // An overlay may renumber a file when it is first opened for writing.
  const isDisplaced = isWritable && named.hasStableInodes && named.device === open.device;
  return isUnlinked || isDisplaced ? 'replaced' : undefined;
}

/** Looks a path up on the real disk. @throws if the system does not tell what is there */
export async function identifyPath(path: string): Promise<NamedFile> {
  try {
    const { dev, ino, nlink } = await stat(path, { bigint: true });
    const hasStableInodes = process.platform === 'linux' && STABLE_INODES.has((await statfs(path)).type);
    return { device: dev, inode: ino, links: Number(nlink), hasStableInodes };
  } catch (error) {
    if (isMissing(error)) return 'missing';
    throw error;
  }
}

/** Whether an operation has failed because its path leads nowhere. */
export function isMissing(error: unknown): boolean {
  const { code } = (error ?? {}) as { readonly code?: unknown };
  return code === 'ENOENT' || code === 'ENOTDIR';
}
