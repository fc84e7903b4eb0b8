import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeFileSystem } from '@kontiki/std/node';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { afterAll, describe, expect, it } from 'vitest';
import { ageDecryptor, ageEncryptor } from '../../src/backup/storage/age.js';
import { DirectoryStorage } from '../../src/backup/storage/directory-storage.js';
import { listAll, readUpTo } from '../../src/backup/storage/storage.js';
import { MemoryBucket } from './memory-bucket.js';
import { itIsAStorage } from './storage-conformance.js';

const ALL = Number.POSITIVE_INFINITY;

describe('a directory', () => {
  const root = mkdtempSync(join(tmpdir(), 'kontiki-storage-'));
  afterAll(() => rmSync(root, { recursive: true }));
  const create = async () => new DirectoryStorage(nodeFileSystem, mkdtempSync(join(root, 'backup-')));
  itIsAStorage(create, { manyFiles: 1005, largeBytes: 700_000 });

  it('has one writer, which removes its own temporary files and no others', async () => {
    const fileSystem = new MemoryFileSystem();
    for (const name of ['full.tmp', 'index-1.json.ab.tmp', 'notes.tmp'])
      fileSystem.alter(`/b/${name}`, () => randomBytes(1));
    await new DirectoryStorage(fileSystem, '/b').lock();
    expect(fileSystem.paths()).toEqual(['/b/notes.tmp']);
    await expect(new DirectoryStorage(fileSystem, '/b').lock()).rejects.toMatchObject({ code: 'IN_USE' });
  });
});

describe('a bucket in memory', () => {
  itIsAStorage(async () => new MemoryBucket().storage(), { manyFiles: 20, largeBytes: 50_000 });

  it.each([10, 32_000, 50_000])(
    'takes its own object of %d bytes for a success when a request was repeated',
    async (bytes) => {
      const bucket = new MemoryBucket();
      const storage = bucket.storage((request) => (/^(?:Put|Complete)/.test(request) ? 'repeated' : undefined));
      await storage.create('name', [randomBytes(bytes)]);
      expect(await listAll(storage)).toEqual([{ name: 'name', bytes }]);
    },
  );

  it('continues a download that was cut, and gives up if nothing arrives', async () => {
    const bucket = new MemoryBucket();
    const bytes = randomBytes(1000);
    bucket.objects.set('name', bytes);
    let cuts = 7;
    expect(await readUpTo(bucket.storage(() => (cuts-- > 0 ? 'cut' : undefined)).read('name'), ALL)).toEqual(bytes);
    await expect(readUpTo(bucket.storage(() => 'cut').read('name'), ALL)).rejects.toMatchObject({ code: 'STORAGE' });
  });

  it('leaves no parts of an upload that has failed', async () => {
    const bucket = new MemoryBucket();
    const storage = bucket.storage((request) => (request === 'UploadPart' ? 'refused' : undefined));
    await expect(storage.create('name', [randomBytes(50_000)])).rejects.toThrow('503');
    expect(bucket.uploads.size).toBe(0);
  });
});

describe('age', async () => {
  const [secret, other] = [await generateX25519Identity(), await generateX25519Identity()];
  const recipient = await identityToRecipient(secret);
  async function* stream(...chunks: readonly (Uint8Array | Error)[]): AsyncGenerator<Uint8Array> {
    for (const chunk of chunks) yield chunk instanceof Error ? Promise.reject(chunk) : chunk;
  }
  const plain = randomBytes(150_000);
  const encrypted = await readUpTo(ageEncryptor([recipient]).encrypt(stream(plain)), ALL);
  const decrypt = async (key: string, ...chunks: readonly (Uint8Array | Error)[]): Promise<Buffer> =>
    readUpTo((await ageDecryptor('key.txt', `# a comment\r\n${key}\r\n`)).decrypt('name', stream(...chunks)), ALL);

  it('tells a wrong key from damage, and both from a storage that fails', async () => {
    expect((await decrypt(secret, encrypted)).equals(plain)).toBe(true);
    await expect(decrypt(other, encrypted)).rejects.toMatchObject({ code: 'KEY' });
    await expect(decrypt(secret, encrypted.subarray(0, -1))).rejects.toMatchObject({ code: 'CORRUPT', file: 'name' });
    const failure = new Error('no connection');
    await expect(decrypt(secret, encrypted.subarray(0, 70_000), failure)).rejects.toBe(failure);
    await expect(readUpTo(ageEncryptor([recipient]).encrypt(stream(plain, failure)), ALL)).rejects.toBe(failure);
  });

  it('refuses what is not the right kind of key, and never prints a secret one', async () => {
    expect(() => ageEncryptor([secret])).toThrow(/^--recipient is a secret key: [^1]*$/);
    expect(() => ageEncryptor([recipient.slice(0, -1)])).toThrow('is not a public key of age');
    await expect(ageDecryptor('key.txt', recipient)).rejects.toThrow('line 1 of key.txt is not a secret key');
    await expect(ageDecryptor('key.txt', '')).rejects.toThrow('has no secret key');
  });
});
