import { isAbsolute } from 'node:path';
import type { ServerOptions } from '../config/options.js';

/** The names of options that hold a path: `dataDirectory`, `certFile`, `path`. */
const PATH_OPTION = /(Directory|File|[Pp]ath)$/;

/**
 * Makes the root directory the working directory, unless a path of the options is relative to the present one. Node cannot start
 * a thread, for a password or a snapshot, once its working directory is removed, as deployment tools do with theirs.
 */
export function leaveWorkingDirectory(options: ServerOptions): void {
  if (!hasRelativePath(options)) process.chdir('/');
}

export function hasRelativePath(options: object): boolean {
  return Object.entries(options).some(([name, value]) =>
    typeof value === 'string'
      ? PATH_OPTION.test(name) && !isAbsolute(value)
      : typeof value === 'object' && value !== null && hasRelativePath(value),
  );
}
