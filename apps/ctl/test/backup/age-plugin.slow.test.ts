import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { findBackupProgram } from '@kontiki-tools/harness';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { ageDecryptor, ageEncryptor } from '../../src/backup/storage/age.js';
import { readUpTo } from '../../src/backup/storage/storage.js';

const ALL = Number.POSITIVE_INFINITY;
const TOKEN_KEY = '01'.repeat(32);
/** The public key of that one. */
const RECIPIENT = 'age1tag1qfhlqwu5jfquu8dd6s63ne5kpc9gtdq6dxs9cv5pqw4zhns4jn9pvrxye4s';
const IDENTITY = 'AGE-PLUGIN-TOKEN-1WDKX7AQF3L6V4';
const age = findBackupProgram('age');

async function* stream(...chunks: readonly (Uint8Array | Error)[]): AsyncGenerator<Uint8Array> {
  for (const chunk of chunks) yield chunk instanceof Error ? Promise.reject(chunk) : chunk;
}

describe.skipIf(age === undefined)('a file for a hardware key', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-age-'));
  const [path, text] = [join(folder, 'key'), `# Recipient: ${RECIPIENT}\n${IDENTITY}\n`];
  writeFileSync(path, text);
  const plugin = `#!/bin/sh\nexec '${process.execPath}' '${join(import.meta.dirname, 'age-plugin.mjs')}'\n`;
  writeFileSync(join(folder, 'age-plugin-token'), plugin, { mode: 0o755 });
  beforeEach(() => void vi.stubEnv('PATH', [folder, dirname(age!)].join(delimiter)).stubEnv('TOKEN_KEY', TOKEN_KEY));
  afterAll(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  const plain = randomBytes(1_000_000);
  const encrypted = await readUpTo(ageEncryptor([RECIPIENT]).encrypt(stream(plain)), ALL);
  const decrypt = async (chunks: readonly (Uint8Array | Error)[], maxBytes = ALL): Promise<Buffer> =>
    readUpTo((await ageDecryptor(path, text)).decrypt('name', stream(...chunks)), maxBytes);

  it('is decrypted by age and the plugin, also in part', async () => {
    expect((await ageDecryptor(path, text)).recipients).toEqual([RECIPIENT]);
    expect((await decrypt([encrypted])).equals(plain)).toBe(true);
    expect(await decrypt([encrypted], 10)).toEqual(plain.subarray(0, 10));
  });

  it('is called damaged only if it is', async () => {
    for (const end of [30, -1]) {
      await expect(decrypt([encrypted.subarray(0, end)])).rejects.toMatchObject({ code: 'CORRUPT', file: 'name' });
    }
    const failure = new Error('no connection');
    await expect(decrypt([encrypted.subarray(0, 70_000), failure])).rejects.toBe(failure);
    const needs = (remedy: string): object => ({ code: 'KEY', message: expect.stringContaining(remedy) });
    vi.stubEnv('TOKEN_KEY', '');
    await expect(decrypt([encrypted])).rejects.toMatchObject(needs('insert the token'));
    vi.stubEnv('PATH', dirname(age!));
    await expect(decrypt([encrypted])).rejects.toMatchObject(needs('age-plugin-token'));
    vi.stubEnv('PATH', folder);
    await expect(decrypt([encrypted])).rejects.toMatchObject(needs('install age'));
  });
});

it('says what to give for a plugin whose public key is missing, or cannot be used without it', async () => {
  await expect(ageDecryptor('key', IDENTITY)).rejects.toThrow('add the line `# public key:');
  expect(() => ageEncryptor(['age1yubikey1qqqqqq'])).toThrow('give the form age1tag1');
});
