import type { Passwords } from '@kontiki/auth';
import { isFile, removeDatabaseDir, sha256 } from '@kontiki/datadir';
import { type FileSystem, pause, type Random } from '@kontiki/std';
import { type MemberPorts, streamSnapshot } from 'kontiki/internal';
import { busyClock } from '../world/busy-clock.js';
import type { Process } from '../world/host.js';

const HASH_MS = 70;

/** The ports of a member that need nothing but its own machine. */
export function localPortsOf(process: Process): Omit<MemberPorts, 'connect' | 'remote'> {
  const { random, fileSystem, life, host } = process;
  return {
    clock: busyClock(process),
    random,
    fileSystem,
    nextIteration: (callback) => (host.busyMs > 0 ? void life.after(host.busyMs / 10, callback) : life.soon(callback)),
    removeDatabase: (directory) =>
      removeDatabaseDir(fileSystem, directory, (path) => removeTree(fileSystem, path, random)),
    streamSnapshot: (view) => streamSnapshot(fileSystem, view, sha256()),
    openPasswords: () => plainPasswords(process),
    // Used only with a budget. Members differ in their garbage.
    processMemory: {
      ownBytes: () => (30 + random.int(50)) * 2 ** 20,
      allocatedBytes: () => (10 + random.int(50)) * 2 ** 20,
      encourageCollection() {},
      chargeMeter: () => () => ({ fileBytes: 0, kernelBytes: 0 }),
    },
    jwt: undefined,
    resolve: async (urls) => urls,
  };
}

/** They take as long as bcrypt, and no CPU time. */
function plainPasswords({ clock }: Process): Passwords {
  return {
    hash: (password) => pause(clock, HASH_MS).then(() => `$plain$${password}`),
    verify: (password, hash) => pause(clock, HASH_MS).then(() => hash === `$plain$${password}`),
    close: () => pause(clock, HASH_MS),
  };
}

/** File by file in any order, as the system does it. */
export async function removeTree(fileSystem: FileSystem, directory: string, random: Random): Promise<void> {
  if (!(await fileSystem.exists(directory))) return;
  const names = [...(await fileSystem.list(directory))];
  while (names.length > 0) {
    const path = `${directory}/${names.splice(random.int(names.length), 1)[0]}`;
    if (await isFile(fileSystem, path)) await fileSystem.remove(path);
    else await removeTree(fileSystem, path, random);
  }
  // The port removes no directories: an empty one is moved away.
  await fileSystem.makeDirectory('/removed');
  let target = `/removed/${random.bits64()}`;
  while (await fileSystem.exists(target)) target += '+';
  await fileSystem.rename(directory, target);
}
