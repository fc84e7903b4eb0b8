import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readSmallFile, readSmallFileSync } from './read-small-file.js';

describe.each([
  ['readSmallFile', readSmallFile],
  ['readSmallFileSync', async (path: string, maxBytes: number) => readSmallFileSync(path, maxBytes)],
])('%s', (_, read) => {
  it('reads a file up to the limit, and not a byte more', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'kontiki-small-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const content = randomBytes(200_000);
    writeFileSync(join(folder, 'file'), content);
    expect((await read(join(folder, 'file'), content.length)).equals(content)).toBe(true);
    await expect(read(join(folder, 'file'), content.length - 1)).rejects.toMatchObject({ code: 'EFBIG' });
  });

  it.runIf(existsSync('/dev/zero'))('stops reading a device without an end', async () => {
    await expect(read('/dev/zero', 1000)).rejects.toThrow('/dev/zero has more than 1000 bytes');
  });
});
