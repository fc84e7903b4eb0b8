import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Corpus } from '../src/corpus.js';
import { targets } from '../src/targets.js';

it('keeps each input once, the empty one too, in an order that does not depend on when it was found', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-corpus-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const corpus = new Corpus('target', folder);
  const file = join(folder, 'target.txt');
  const places = ['b\n', '', 'a', 'b\n'].map((text) => corpus.save(Buffer.from(text)));
  expect(places).toEqual([1, 1, 2, 3].map((line) => `${file}:${line}`));
  expect(readFileSync(file, 'utf8')).toBe('\nYQ==\nYgo=\n');
  expect(corpus.load().map(String)).toEqual(['', 'a', 'b\n']);
});

describe.each(targets)('$name', (target) => {
  it('accepts every input of the corpus', async () => {
    const kept = new Corpus(target.name).load();
    expect(kept.length).toBeGreaterThan(0);
    for (const bytes of [...(await target.seeds()), ...kept]) await target.run(Uint8Array.from(bytes));
  });
});
