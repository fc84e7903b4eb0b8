import { access, constants, stat } from 'node:fs/promises';
import { isReadableByAll } from '@kontiki/daemon/tls';

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/** Whether the file exists, and its mode lets every user read it. */
export async function isExposed(path: string): Promise<boolean> {
  return process.platform !== 'win32' && isReadableByAll(path).catch(() => false);
}

/** Who is to own what root creates in a folder, as under sudo. `undefined` for other users, who cannot give files away. */
export async function ownerFor(folder: string): Promise<Owner | undefined> {
  if (process.geteuid?.() !== 0) return undefined;
  const { uid, gid } = await stat(folder);
  return uid === 0 ? undefined : { uid, gid };
}

/** Whether the folder exists, and this user may not read it. */
export function isForbidden(folder: string): Promise<boolean> {
  return access(folder, constants.R_OK | constants.X_OK).then(
    () => false,
    ({ code }: NodeJS.ErrnoException) => code === 'EACCES',
  );
}
