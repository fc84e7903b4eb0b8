import { generateKeyPairSync } from 'node:crypto';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readTokenKeys } from './token-keys.js';

const isWindows = process.platform === 'win32';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kontiki-token-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const pair = generateKeyPairSync('ec', {
  namedCurve: 'prime256v1',
  publicKeyEncoding: { type: 'spki', format: 'pem' },
  privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
});
const jwt = (): { algorithm: 'ES256'; publicKeyFile: string; privateKeyFile: string; ttlSeconds: number } => ({
  algorithm: 'ES256',
  publicKeyFile: join(folder, 'public'),
  privateKeyFile: join(folder, 'private'),
  ttlSeconds: 1,
});

it('are read in every text encoding that editors use', async () => {
  writeFileSync(jwt().publicKeyFile, `\ufeff${pair.publicKey.replaceAll('\n', '\r\n')}`);
  writeFileSync(jwt().privateKeyFile, Buffer.from(`\ufeff${pair.privateKey}`, 'utf16le'));
  expect(await readTokenKeys(jwt(), undefined)).toEqual(pair);
});

it.skipIf(isWindows)('are rejected with the file name and the remedy', async () => {
  writeFileSync(jwt().publicKeyFile, 'x');
  writeFileSync(jwt().privateKeyFile, pair.privateKey);
  await expect(readTokenKeys(jwt(), undefined)).rejects.toThrow(/public: expected a public key/);
  chmodSync(jwt().privateKeyFile, 0o644);
  await expect(readTokenKeys(jwt(), false)).rejects.toThrow(/run `chmod o-r \S+private`/);
});

it('are used byte by byte if they are a shared secret', async () => {
  writeFileSync(jwt().privateKeyFile, '\ufeffsecret\r\n');
  const { privateKey } = await readTokenKeys({ ...jwt(), algorithm: 'HS256', publicKeyFile: undefined }, undefined);
  expect(String(privateKey)).toBe('\ufeffsecret\r\n');
});
