import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** The size of the databases in a data directory; 0 if there is none, or it cannot be read. */
export function storedBytes(dataDirectory: string): number {
  const folder = join(dataDirectory, 'member', 'snap');
  try {
    const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    return names.reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);
  } catch {
    // Opening the database reports what is wrong with it.
    return 0;
  }
}
