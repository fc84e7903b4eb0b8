/* What an operator's tools do to the files of a machine. */
import { isFile } from '@kontiki/datadir';
import { nodeHost, type Host as ToolHost } from '@kontiki/datadir/testing';
import type { Random } from '@kontiki/std';
import type { MemoryFileSystem } from '@kontiki/std/testing';
import { removeTree } from '../cluster/member-ports.js';

/** Contents by the path below a directory. */
export type Files = ReadonlyMap<string, Uint8Array>;

export function readFiles(disk: MemoryFileSystem, directory: string): Files {
  const paths = disk.paths().filter((path) => path.startsWith(`${directory}/`));
  return new Map(paths.map((path) => [path.slice(directory.length), disk.contents(path).slice()]));
}

export function writeFiles(disk: MemoryFileSystem, directory: string, files: Files): void {
  for (const [path, bytes] of files) disk.alter(directory + path, () => bytes.slice());
}

/** The machine as the offline commands see it. */
export function toolHostOf(disk: MemoryFileSystem, random: Random, now: () => number): ToolHost {
  return {
    ...nodeHost,
    fileSystem: disk,
    now,
    uniqueName: () => `${random.bits64()}`,
    lookup: async (address) => ({ address }),
    adoptOwner: async () => {},
    resolvePath: (path) => path,
    realPath: async (path) => path,
    leadsElsewhere: async () => false,
    removeAll: async (path) => ((await isFile(disk, path)) ? disk.remove(path) : removeTree(disk, path, random)),
  };
}
