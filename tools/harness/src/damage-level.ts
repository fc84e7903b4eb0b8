import { spawnSync } from 'node:child_process';
import { closeSync, fstatSync, openSync, readdirSync, readSync, statSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Flips a bit, or zeroes a few bytes, in one of LevelDB's tables, logs or manifests. The database may be open. */
export function damageLevelFile(folder: string, random: { int(bound: number): number }): void {
  const paths = readdirSync(folder)
    .filter((name) => /\.(ldb|log)$|^MANIFEST/.test(name))
    .sort()
    .map((name) => join(folder, name))
    .filter((path) => statSync(path).size > 0);
  const file = openSync(paths[random.int(paths.length)]!, 'r+');
  const { size } = fstatSync(file);
  const at = random.int(size);
  const bytes = new Uint8Array(random.int(4) === 0 ? Math.min(64, size - at) : 1);
  if (bytes.length === 1) {
    readSync(file, bytes, 0, 1, at);
    bytes[0]! ^= 1 << random.int(8);
  }
  writeSync(file, bytes, 0, bytes.length, at);
  closeSync(file);
}

/**
 * Runs a program that damages a database and reads it. It gets a new folder and a half-open range of seeds, and must print
 * one word for each seed. An assertion in LevelDB aborts the process at some damage: then the next seed follows.
 *
 * @returns the words, or `aborted`
 */
export function runDamageSeeds(program: URL, folder: string, seeds: number): string[] {
  const outcomes: string[] = [];
  while (outcomes.length < seeds) {
    const first = `${outcomes.length}`;
    const args = [
      '--conditions=@kontiki/source',
      '--import=tsx',
      fileURLToPath(program),
      join(folder, first),
      first,
      `${seeds}`,
    ];
    const { status, signal, stdout, stderr } = spawnSync(process.execPath, args, {
      encoding: 'utf8',
      timeout: 240_000,
    });
    outcomes.push(...(stdout.match(/\w+/g) ?? []));
    if (status === 0) break;
    if (!/leveldb.*Assertion|Assertion.*leveldb/.test(stderr) && signal !== 'SIGSEGV')
      throw new Error(`seed ${outcomes.length} failed with ${signal ?? status}: ${stderr}`);
    outcomes.push('aborted');
  }
  return outcomes;
}
