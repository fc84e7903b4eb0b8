import { resolve, sep } from 'node:path';

/** Whether a path is below a folder. Both may be relative to the working directory. Links are not followed. */
export function isInside(path: string, folder: string): boolean {
  return resolve(path).startsWith(resolve(folder) + sep);
}
