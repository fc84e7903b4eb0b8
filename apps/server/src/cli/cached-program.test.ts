import { chmodSync, chownSync, existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CachedProgram } from './cached-program.js';

let folder = '';
let file = '';
let cache = '';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kontiki-program-'));
  file = join(folder, 'program.cjs');
  cache = join(folder, '.program.cjs.cache');
  write('one');
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));

const load = (): CachedProgram<{ readonly say: () => Promise<string> }> =>
  new CachedProgram(file, (name) => import(name));

/** A program that says a word of three letters and its own name. */
function write(word: string): void {
  const body = `exports.say = async () => (await importModule('node:path')).join('${word}', require('node:path').basename(moduleUrl));`;
  writeFileSync(file, `(function (exports, require, module, importModule, moduleUrl) { 'use strict'; ${body} })`);
}

/** What a start says, and whether it compiled the program. */
async function start(): Promise<{ readonly said: string; readonly compiled: boolean }> {
  const before = existsSync(cache) ? statSync(cache).ino : 0;
  const program = load();
  const said = await program.exports.say();
  program.save();
  return { said, compiled: !existsSync(cache) || statSync(cache).ino !== before };
}

describe('a program with a cache', () => {
  it('is compiled once', async () => {
    expect(await start()).toEqual({ said: 'one/program.cjs', compiled: true });
    expect(await start()).toEqual({ said: 'one/program.cjs', compiled: false });
  });

  it('is compiled anew after it changed, also to one of the same length', async () => {
    await start();
    write('two');
    expect(await start()).toEqual({ said: 'two/program.cjs', compiled: true });
    expect(await start()).toEqual({ said: 'two/program.cjs', compiled: false });
  });

  it.each([
    ['empty', () => Buffer.alloc(0)],
    ['cut', (content: Buffer) => content.subarray(0, content.length / 2)],
    ['altered', (content: Buffer) => content.fill(0, content.length / 2, content.length / 2 + 16)],
  ])('runs with a cache that is %s, and replaces it', async (_, damage) => {
    await start();
    writeFileSync(cache, damage(readFileSync(cache)));
    expect(await start()).toEqual({ said: 'one/program.cjs', compiled: true });
    expect(await start()).toEqual({ said: 'one/program.cjs', compiled: false });
  });

  it.runIf(process.geteuid?.() === 0)(
    'neither trusts nor leaves files where another user owns the program',
    async () => {
      await start();
      chownSync(file, 1, 1);
      expect(await load().exports.say()).toBe('one/program.cjs');
      rmSync(cache);
      await start();
      expect(existsSync(cache)).toBe(false);
    },
  );

  it.runIf(process.geteuid?.() !== 0)('runs from a folder that cannot be written', async () => {
    chmodSync(folder, 0o500);
    expect(await start()).toEqual({ said: 'one/program.cjs', compiled: true });
    chmodSync(folder, 0o700);
    expect(existsSync(cache)).toBe(false);
  });
});
