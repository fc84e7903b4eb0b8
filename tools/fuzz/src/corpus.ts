import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const COMMITTED = fileURLToPath(new URL('../corpus', import.meta.url));

/** The inputs worth keeping, in one text file: each is a line of base64, and the lines are sorted. */
export class Corpus {
  readonly #path: string;

  constructor(target: string, folder: string = COMMITTED) {
    this.#path = join(folder, `${target}.txt`);
  }

  load(): readonly Uint8Array[] {
    return this.#lines().map((line) => Buffer.from(line, 'base64'));
  }

  /** @returns the place of the input, as `path:line` */
  save(bytes: Uint8Array): string {
    const line = Buffer.from(bytes).toString('base64');
    const lines = [...new Set([...this.#lines(), line])].sort();
    // Fuzzers are ended with Ctrl-C, which must not leave half a corpus.
    writeFileSync(`${this.#path}.tmp`, `${lines.join('\n')}\n`);
    renameSync(`${this.#path}.tmp`, this.#path);
    return `${this.#path}:${lines.indexOf(line) + 1}`;
  }

  #lines(): readonly string[] {
    return existsSync(this.#path) ? readFileSync(this.#path, 'utf8').split('\n').slice(0, -1) : [];
  }
}
