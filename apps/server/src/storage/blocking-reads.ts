import type { File, FileSystem } from '@kontiki/std';

/**
 * Makes `read` block the thread. For a thread with nothing else to do that is faster: no other one has to wake up, and the bytes arrive in
 * the cache of its own processor.
 */
export function withBlockingReads(fileSystem: FileSystem): FileSystem {
  return { ...fileSystem, open: async (path, mode) => blocking(await fileSystem.open(path, mode)) };
}

function blocking(file: File): File {
  return {
    path: file.path,
    size: () => file.size(),
    read: async (buffer, position) => file.readNow(buffer, position),
    readNow: (buffer, position) => file.readNow(buffer, position),
    write: (chunks, position) => file.write(chunks, position),
    truncate: (length) => file.truncate(length),
    datasync: (here) => file.datasync(here),
    close: () => file.close(),
  };
}
