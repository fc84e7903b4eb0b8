import { assert, type FileSystem } from '@kontiki/std';

/** Moves entries of a directory into another one. All is durable afterwards. */
export async function moveAll(
  fileSystem: FileSystem,
  names: readonly string[],
  from: string,
  to: string,
): Promise<void> {
  // An earlier move, perhaps of another process, must be durable before any of these.
  await fileSystem.syncDirectory(to);
  for (const name of names) {
    assert(!name.startsWith('LOCK.'), 'a lock stays in its directory');
    await fileSystem.rename(`${from}/${name}`, `${to}/${name}`);
  }
  await fileSystem.syncDirectory(to);
  await fileSystem.syncDirectory(from);
}

/** The path, or one with a number if it exists. */
export async function freeName(fileSystem: FileSystem, path: string): Promise<string> {
  for (let number = 1; ; number++) {
    const candidate = number === 1 ? path : `${path}-${number}`;
    if (!(await fileSystem.exists(candidate))) return candidate;
  }
}
