import type { StatsFs } from 'node:fs';
import { readFile, stat, statfs } from 'node:fs/promises';

/** What Linux says in `/proc/self` about the process; empty if a file cannot be read. */
export interface ProcessFiles {
  readonly status: string;
  readonly uidMap: string;
  readonly mountinfo: string;
}

/** Linux's numbers of file systems. */
const EXT4 = 0xef53;
const F2FS = 0xf2f52010;
const OVERLAY = 0x794c7630;
/** Those that keep blocks for privileged processes. An overlay reports the blocks of the file system below it. */
const WITH_RESERVE: readonly number[] = [EXT4, F2FS, OVERLAY];

/** ext4 keeps a fiftieth of its blocks for itself, but not more than so many. */
const MAX_INTERNAL_BLOCKS = 4096;
const CAP_SYS_RESOURCE = 1n << 24n;

/** By device. */
const reserveAccess = new Map<bigint, boolean>();

/** See `FileSystem.availableBytes`. */
export async function availableBytes(directory: string): Promise<number> {
  const statistics = await statfs(directory);
  if (process.platform !== 'linux') return usableBytes(statistics, process.geteuid?.() === 0);
  if (!WITH_RESERVE.includes(statistics.type)) return usableBytes(statistics, false);
  const { dev } = await stat(directory, { bigint: true });
  if (!reserveAccess.has(dev)) {
    const read = (name: string): Promise<string> => readFile(`/proc/self/${name}`, 'utf8').catch(() => '');
    const [status, uidMap, mountinfo] = await Promise.all([read('status'), read('uid_map'), read('mountinfo')]);
    reserveAccess.set(dev, mayUseReserve({ status, uidMap, mountinfo }, dev));
  }
  return usableBytes(statistics, reserveAccess.get(dev)!);
}

/** Infinite if that cannot be told, because too low a number makes a member refuse writes that would succeed. */
export function usableBytes(
  statistics: Pick<StatsFs, 'frsize' | 'blocks' | 'bfree' | 'bavail'>,
  hasReserve: boolean,
): number {
  // With FUSE, `bsize` is only the preferred size of a write.
  const { frsize: blockBytes, blocks, bfree, bavail } = statistics;
  // Some virtual file systems report no size.
  if (blocks === 0 || blockBytes === 0) return Number.POSITIVE_INFINITY;
  const withReserve = bfree - Math.min(Math.ceil(blocks / 50), MAX_INTERNAL_BLOCKS);
  return (hasReserve ? Math.max(bavail, withReserve) : bavail) * blockBytes;
}

/**
 * Whether the process may use the reserved blocks of a device: as the user or group for which they are reserved, by default root, or with
 * `CAP_SYS_RESOURCE`. True if that cannot be told.
 */
export function mayUseReserve({ status, uidMap, mountinfo }: ProcessFiles, device: bigint): boolean {
  const field = (name: string): string[] | undefined =>
    new RegExp(`^${name}:(.*)`, 'm').exec(status)?.[1]?.trim().split(/\s+/);
  // The last of four ids is the one for files.
  const [uid, gid, capabilities] = [field('Uid')?.[3], field('Gid')?.[3], field('CapEff')?.[0]];
  if (uid === undefined || gid === undefined || capabilities === undefined) return true;
  const name = `${(device >> 8n) & 0xfffn}:${(device & 0xffn) | ((device >> 12n) & 0xfff00n)}`;
  const mount = mountinfo.split('\n').find((line) => line.split(' ')[2] === name) ?? '';
  const option = (key: string): number => Number(new RegExp(`[ ,]${key}=(\\d+)`).exec(mount)?.[1] ?? 0);
  // Without user namespaces there is no map.
  const ranges = (uidMap.trim() || '0 0 4294967295').split('\n').map((line) => line.trim().split(/\s+/).map(Number));
  const [inside = 0, outside = 0, count = 0] =
    ranges.find(([first, , length]) => first! <= Number(uid) && Number(uid) < first! + length!) ?? [];
  if (Number(uid) - inside + outside === option('resuid')) return true;
  // Groups and capabilities of a user namespace mean nothing to a disk.
  if (count < 2 ** 32 - 1) return false;
  const groups = [gid, ...(field('Groups') ?? [])].map(Number);
  if (option('resgid') !== 0 && groups.includes(option('resgid'))) return true;
  return (BigInt(`0x${capabilities}`) & CAP_SYS_RESOURCE) !== 0n;
}
