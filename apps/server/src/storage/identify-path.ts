import { stat, statfs } from 'node:fs/promises';
import { isMissing, type NamedFile } from './file-loss.js';

/** Linux's numbers of ext4, xfs, btrfs, zfs, f2fs, tmpfs and overlayfs. Network and FUSE drivers may renumber an open file. */
const STABLE_INODES: ReadonlySet<number> = new Set([
  0xef53, 0x58465342, 0x9123683e, 0x2fc12fc1, 0xf2f52010, 0x01021994, 0x794c7630,
]);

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
