import { fstatSync, lstatSync, readdirSync, readlinkSync, type Stats } from 'node:fs';

/**
 * The descriptors above 2 that this process got from its parent, such as that of `3>report`. Node closes them when it starts
 * another program. Must be called before this program opens anything: then the only others are those of Node's event loops.
 */
export function inheritedDescriptors(): readonly number[] {
  if (process.platform === 'win32') return [];
  const open = attempt(() => readdirSync(process.platform === 'linux' ? '/proc/self/fd' : '/dev/fd')) ?? [];
  const statsByFd = new Map<number, Stats>();
  for (const fd of open.map(Number)) {
    // The descriptor that read the directory is closed.
    const stats = fd > 2 ? attempt(() => fstatSync(fd)) : undefined;
    if (stats !== undefined) statsByFd.set(fd, stats);
  }
  const isInherited = (fd: number, stats: Stats): boolean => {
    if (!stats.isFIFO()) return stats.isFile() || stats.isDirectory() || stats.isSocket() || isDevice(stats);
    // Elsewhere the two ends of a pipe have nothing in common, so Node's own pipes cannot be told from others.
    if (process.platform !== 'linux') return false;
    // Node has both ends of its own pipes. So has a process below `make -j`, whose parent has them too.
    const hasOtherEnd = [...statsByFd].some(([other, { ino }]) => ino === stats.ino && modeOf(other) !== modeOf(fd));
    return !hasOtherEnd || targetOf(process.ppid, fd) === targetOf('self', fd);
  };
  return [...statsByFd]
    .filter(([fd, stats]) => !targetOf('self', fd)?.startsWith('anon_inode:') && isInherited(fd, stats))
    .map(([fd]) => fd);
}

function isDevice(stats: Stats): boolean {
  return stats.isCharacterDevice() || stats.isBlockDevice();
}

/** Says whether a descriptor is open for reading or for writing. */
function modeOf(fd: number): number | undefined {
  return attempt(() => lstatSync(`/proc/self/fd/${fd}`).mode);
}

function targetOf(pid: number | 'self', fd: number): string | undefined {
  return attempt(() => readlinkSync(`/proc/${pid}/fd/${fd}`));
}

function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
