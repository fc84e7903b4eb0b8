import { readFile } from 'node:fs/promises';
import type { RemoteShell } from './remote-shell.js';
import { scriptOf } from './script.js';

/** Linux chooses a random one at each boot. */
const BOOT_ID_FILE = '/proc/sys/kernel/random/boot_id';

export async function bootIdOf(shell: RemoteShell): Promise<string> {
  return (await shell.run(scriptOf('', ['cat', BOOT_ID_FILE]))).toString().trim();
}

/** @returns undefined on another system than Linux, which runs no service of a cluster folder */
export function ownBootId(): Promise<string | undefined> {
  return readFile(BOOT_ID_FILE, 'utf8').then(
    (text) => text.trim(),
    () => undefined,
  );
}
