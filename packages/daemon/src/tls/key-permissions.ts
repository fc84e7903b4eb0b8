import { stat } from 'node:fs/promises';
import { openProblem } from '../flags/open-problem.js';

const OTHERS_READ = 0o004;

/**
 * Rejects a private key that every user of the machine can read, if that is forbidden.
 *
 * @param readableKeys  see `TlsOptions`
 * @throws Error that names the file and the remedy
 */
export async function checkPermissions(
  path: string,
  readableKeys: boolean | undefined,
  platform: NodeJS.Platform = process.platform,
): Promise<void> {
  if (readableKeys !== false) return;
  if (platform === 'win32') {
    throw new Error('--allow-readable-key-files=false is not possible on Windows, where files have no mode to check');
  }
  if (!(await isReadableByAll(path))) return;
  throw new Error(
    `${path} can be read by every user of this machine, and --allow-readable-key-files=false forbids that: ` +
      `run \`chmod o-r ${path}\``,
  );
}

export async function isReadableByAll(path: string): Promise<boolean> {
  const { mode } = await stat(path).catch((error: unknown) => {
    throw new Error(openProblem(error, path), { cause: error });
  });
  return (mode & OTHERS_READ) !== 0;
}
