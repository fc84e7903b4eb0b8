import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';

/** The folder of a run on LevelDB, which is removed at the exit, and its output. */
export function prepareLevelRun(name: string): { readonly folder: string; print(line: string): void } {
  const folder = mkdtempSync(join(tmpdir(), `${name}-`));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  // Other work on the machine shows in all times.
  return { folder, print: (line) => console.log(`${line} (load average ${loadavg()[0]!.toFixed(1)})`) };
}
