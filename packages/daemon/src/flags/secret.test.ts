import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { decodeSecret, readPasswordFile } from './secret.js';

const SECRET = ' two  wörds\t';
const folder = mkdtempSync(join(tmpdir(), 'kontiki-secret-'));
afterAll(() => rmSync(folder, { recursive: true }));

it.each(['', '\n', '\r\n', '\n\n'])('a secret that ends in %j keeps its spaces in every encoding', (end) => {
  const [text, marked] = [`${SECRET}${end}`, `\ufeff${SECRET}${end}`];
  const wide = (): Buffer => Buffer.from(marked, 'utf16le');
  for (const form of [text, marked, Buffer.from(text), Buffer.from(marked), wide(), wide().swap16()])
    expect(decodeSecret(form)).toBe(SECRET);
});

it.each([
  ['', 'is empty'],
  [' \r\n', 'is empty'],
  ['hunter2\nhunter2\n', 'has more than one line'],
  ['hunter2\x1b', 'contains control characters'],
  ['hunter2\0', 'contains a NUL character'],
  [Buffer.from('hunter2', 'utf16le').toString('latin1'), 'contains a NUL character'],
  ['hunter2\xe9', 'is neither UTF-8 nor UTF-16'],
])('a password file with %j is refused without showing its content', async (content, cause) => {
  const path = join(folder, 'password');
  writeFileSync(path, content, 'latin1');
  const message = await readPasswordFile(path).catch((error: Error) => error.message);
  expect(message).toContain(`${path} ${cause}`);
  expect(message).not.toContain('hunter2');
});
