import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Compared } from './compare.js';
import type { Load } from './load.js';

/** The results of loads, a file for each, so that an interrupted suite can go on. */
export class FinishedLoads {
  readonly #folder: string;

  /** @param conditions  all that results depend on, as JSON: those of other conditions are not read */
  constructor(folder: string, conditions: object) {
    this.#folder = join(folder, createHash('sha256').update(JSON.stringify(conditions)).digest('hex').slice(0, 16));
  }

  read(load: Load): Compared | undefined {
    const file = this.#fileOf(load);
    return existsSync(file) ? { load, runs: new Map(JSON.parse(readFileSync(file, 'utf8'))) } : undefined;
  }

  /** A load with a failed run is not finished. */
  add({ load, runs, failures = [] }: Compared): void {
    if (failures.length > 0) return;
    const file = this.#fileOf(load);
    mkdirSync(this.#folder, { recursive: true });
    writeFileSync(`${file}.part`, JSON.stringify([...runs]), { flush: true });
    renameSync(`${file}.part`, file);
  }

  remove(load: Load): void {
    rmSync(this.#fileOf(load), { force: true });
  }

  #fileOf({ name }: Load): string {
    return join(this.#folder, `${name}.json`);
  }
}
