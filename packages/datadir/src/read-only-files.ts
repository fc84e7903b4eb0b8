import type { File, FileSystem } from '@kontiki/std';

/** The same files for reading only, also if they are asked for writing. Every read goes through `read`. */
export function withReads(
  fileSystem: FileSystem,
  read: (file: File, buffer: Uint8Array, position: number) => Promise<number>,
): FileSystem {
  const refuse = (): never => {
    throw new Error('these files are open for reading only');
  };
  return {
    async open(path) {
      const file = await fileSystem.open(path, 'read');
      return {
        path,
        size: () => file.size(),
        read: (buffer, position) => read(file, buffer, position),
        readNow: (buffer, position) => file.readNow(buffer, position),
        close: () => file.close(),
        write: refuse,
        truncate: refuse,
        datasync: refuse,
      };
    },
    list: (directory) => fileSystem.list(directory),
    exists: (path) => fileSystem.exists(path),
    ...(fileSystem.times && { times: (path) => fileSystem.times!(path) }),
    makeDirectory: refuse,
    rename: refuse,
    remove: refuse,
    syncDirectory: refuse,
    lock: refuse,
  };
}
