import { chmodSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';

/** The checksums of the program and of the compiled code, behind that code. */
const TRAILER_BYTES = 8;

/**
 * A CommonJS program that starts with the code which V8 compiled for an earlier start: compiling takes longer than all else that a member
 * does before it serves clients.
 *
 * The compiled code stands beside the program, in a file of the same owner, so who can change it can change the program as well. Where
 * another user owns the program, or nothing can be written, each start compiles it.
 */
export class CachedProgram<Exports> {
  readonly exports: Exports;
  readonly #file: string;
  readonly #checksum: number;
  /** Only while its code has to be saved: it holds on to code that has run once. */
  #unsaved: Script | undefined;

  /**
   * Runs the program.
   *
   * @param file - an expression in ASCII: a function of `exports`, `require`, `module`, `importModule` and `moduleUrl`
   * @param importModule - imports modules for the program
   */
  constructor(file: string, importModule: (name: string) => Promise<unknown>) {
    this.#file = file;
    const bytes = readFileSync(file);
    this.#checksum = crc32(bytes);
    // V8 uses such a text in place. Any change to it would be a copy that stays in the heap.
    const source = bytes.toString('latin1');
    const cachedData = this.#readCache();
    const script = new Script(source, { filename: file, ...(cachedData && { cachedData }) });
    // V8 refuses the code of another version or of other flags.
    if (cachedData === undefined || script.cachedDataRejected === true) this.#unsaved = script;
    const module = { exports: {} as Exports };
    const run = script.runInThisContext();
    run(module.exports, createRequire(file), module, importModule, pathToFileURL(file).href);
    this.exports = module.exports;
  }

  /** Keeps what is compiled by now for the next start, if that had to compile it anew. */
  save(): void {
    const script = this.#unsaved;
    if (script === undefined) return;
    this.#unsaved = undefined;
    const temporary = `${this.#cacheFile}.${process.pid}`;
    try {
      if (!this.#isOwnedBy(process.geteuid?.())) return;
      const code = script.createCachedData();
      writeFileSync(temporary, Buffer.concat([code, this.#trailer(code)]), { flag: 'wx' });
      // For all users who can run the program.
      chmodSync(temporary, 0o644);
      renameSync(temporary, this.#cacheFile);
    } catch {
      // The folder is read-only or the disk is full. The program does without.
      rmSync(temporary, { force: true });
    }
  }

  get #cacheFile(): string {
    return join(dirname(this.#file), `.${basename(this.#file)}.cache`);
  }

  #readCache(): Buffer | undefined {
    try {
      if (!this.#isOwnedBy(statSync(this.#cacheFile).uid)) return undefined;
      const content = readFileSync(this.#cacheFile);
      const code = content.subarray(0, -TRAILER_BYTES);
      // V8 trusts the code: part of a file, or code of an earlier release, would end the process.
      return this.#trailer(code).equals(content.subarray(-TRAILER_BYTES)) ? code : undefined;
    } catch {
      return undefined;
    }
  }

  #trailer(code: Buffer): Buffer {
    const trailer = Buffer.alloc(TRAILER_BYTES);
    trailer.writeUInt32LE(this.#checksum);
    trailer.writeUInt32LE(crc32(code), 4);
    return trailer;
  }

  /** Whether a user owns the program. Windows has no numbers of users. */
  #isOwnedBy(user: number | undefined): boolean {
    return user === undefined || statSync(this.#file).uid === user;
  }
}
